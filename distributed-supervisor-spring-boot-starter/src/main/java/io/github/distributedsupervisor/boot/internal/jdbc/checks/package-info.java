/**
 * Finds out at the start whether the database is fit for the store, and whether it is the one that has the children.
 *
 * <h2>The check of commits</h2>
 *
 * <p>A driver can believe that auto-commit is on while the server has it off, and every save then seems to succeed. So
 * on MariaDB and MySQL, {@code Link} switches it off and on again, which no driver can skip. For causes that are not
 * known, {@code CommitCheck} reads a new row through the application's pool. If the store itself borrows from that
 * pool, the reader may be the writer, so two connections that are open together must both see the row.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.checks;

import org.jspecify.annotations.NullMarked;
