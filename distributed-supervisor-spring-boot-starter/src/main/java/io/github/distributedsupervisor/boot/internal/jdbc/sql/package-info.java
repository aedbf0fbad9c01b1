/**
 * Texts of statements, names of tables, kinds of errors, and what differs between the databases. Nothing here opens a
 * connection. Another database begins with {@code Dialect} and {@code TransactionDialect}.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import org.jspecify.annotations.NullMarked;
