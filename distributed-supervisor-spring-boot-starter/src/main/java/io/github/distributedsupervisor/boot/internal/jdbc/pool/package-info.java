/**
 * Handles the silent and read-only connections that a failover of the database leaves in the application's pool.
 *
 * <p>A time limit cannot tell a dead connection from a long query, and neither can the state of a thread or a session.
 * So {@code SilentConnections} closes a connection only when its session is gone: its server no longer has it, or the
 * same address now leads to another primary. For that, it asks once about each new connection, and again after the store
 * has lost a connection. {@code KnownSessions} decides. The work then fails as after any broken connection, and keeps
 * all its places until it has returned.
 *
 * <p>A server may keep a session that its client cannot reach. It ends that of a turn or a transactional listener after
 * their limit for idle transactions. Other work waits for the timeout of the driver, as it does without the library.
 *
 * <p>PostgreSQL has one error for a read-only server and a read-only transaction. So {@code ReadOnlyConnections} asks a
 * pooled connection after the rollback.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import org.jspecify.annotations.NullMarked;
