/**
 * Removes the silent and read-only connections that a failover of the database leaves in the application's pool.
 *
 * <p>A time limit cannot tell a dead connection from a long query. So {@code SilentConnections} asks the server about
 * each pooled connection that has waited for three seconds, and {@code Silence} decides. It judges only sessions that
 * it has seen before. It watches the pool instead of the turns, because a thread can hang before its transaction has
 * begun. A commit that it cuts off has an unknown outcome like any other.
 *
 * <p>JDBC can neither list a pool nor say whether a connection waits, and MariaDB's {@code abort} waits behind the
 * hanging thread. So the watch reads private fields, and closes the socket. It ignores a pool or driver that lacks
 * these fields, which {@code ServerPoolFailoverIT} notices after an update.
 *
 * <p>PostgreSQL has one error for a read-only server and a read-only transaction. So {@code ReadOnlyConnections} asks a
 * pooled connection after the rollback.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.pool;

import org.jspecify.annotations.NullMarked;
