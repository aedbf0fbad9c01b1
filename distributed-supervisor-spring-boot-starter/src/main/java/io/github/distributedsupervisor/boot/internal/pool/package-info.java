/**
 * Handles the silent and read-only connections that a failover of the database leaves in the application's pool.
 *
 * <p>A time limit cannot tell a dead connection from a long query. So {@code SilentConnections} judges only turns and
 * attempts during which the store has lost a connection, and whose thread stands still in a JDBC driver. It asks the server
 * whether it runs their statements, and {@code Silence} decides. It aborts a connection only if its session is gone.
 *
 * <p>MariaDB's {@code abort} could kill another session, and Spring shows no connection before or outside a
 * transaction. Such work only gives up its places, and the pool grows by one until it ends. Its entity or event stays
 * taken, so nothing runs twice at once.
 *
 * <p>PostgreSQL has one error for a read-only server and a read-only transaction. So {@code ReadOnlyConnections} asks a
 * pooled connection after the rollback.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.pool;

import org.jspecify.annotations.NullMarked;
