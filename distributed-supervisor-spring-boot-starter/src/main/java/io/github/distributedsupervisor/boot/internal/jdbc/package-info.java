/**
 * The JDBC store, its connections and its tables. Not API.
 *
 * <h2>Rows</h2>
 *
 * <p>A row has the child's spec, arguments, saved state, schedules, reminders and incarnation, and whether it sleeps or
 * is quarantined. You can read its name, type, phase and incarnation with SQL. The row of a terminated child is deleted
 * after an hour. Waiting calls, casts and timers are not kept. A {@code TEMPORARY} child ends if it runs on the last
 * node that stops. It comes back if it sleeps, or if it was on its way to another node, as happens when all nodes stop
 * together. H2 also works in its modes for PostgreSQL, MySQL, Oracle and SQL Server.
 *
 * <h2>The start</h2>
 *
 * <p>Three steps come after the application's migrations and before the member joins. {@code StoreSchema} completes the
 * tables, {@code HiddenChildren} checks a name that nobody has chosen, and {@code OldData} opens what nodes with their
 * records in memory have left.
 *
 * <p>Before them, {@code TableSearch} chooses the schemas of the tables, and all statements name these. It asks a new
 * connection, because a pooled one may still have the schema of a tenant. Behind a router, or a wrapper that seems to
 * change the schema, the connections of HikariCP are replaced for that. With another pool, a node on PostgreSQL creates
 * no tables in a search path that a session has set, unless {@code store.table} names the schema.
 *
 * <h2>Connections</h2>
 *
 * <p>Beside the application's pool, <b>a node has at most {@code store.max-connections} connections on the server</b>,
 * for all its supervisors together. An idle node keeps one. It opens another when a statement has to wait, and closes
 * it after five idle seconds. Three connections are reserved for reads, heartbeats and the check for abandoned
 * statements, and saves use the rest. With a limit below four, saves still get one connection. A heartbeat may then
 * have to wait for a slow save, which can count as an outage. Raise the limit if many children have states above 64 KB,
 * because these are not saved in batches.
 *
 * <p>A statement can stay on the server after the node has given it up. Its connection then still counts towards the
 * limit, until the node no longer finds it in {@code pg_stat_activity} or the process list. You can find it there too:
 * each statement begins with the comment {@code /* distributed-supervisor}. Keep {@code track_activities} on.
 *
 * <p>The node logs in with the URL, the current credentials and the {@code connection-init-sql} of the application's
 * HikariCP pool, and follows its {@code max-lifetime}. A login may take ten seconds. Of several PostgreSQL hosts in a
 * URL, it tries one after the other until it finds the primary.
 *
 * <p>On MariaDB and MySQL, the node turns auto-commit on for its connections, whatever {@code autocommit},
 * {@code init_connect} or the URL say. It sets {@code lock_wait_timeout} and {@code innodb_lock_wait_timeout} for its
 * own sessions, and resets them on a borrowed connection.
 *
 * <p>Behind a pooler for PostgreSQL, each statement is a whole transaction with its own isolation level and time
 * limits. Without one, the node sets them once for each session, which makes saves faster. A change of
 * {@code synchronous_commit} to {@code remote_write} or {@code remote_apply} then applies to its next connections.
 *
 * <p>Within seconds after the credentials of that pool have changed, the node replaces its own connections. It also
 * replaces them when a statement is refused for lack of a right, which covers a {@code HikariCredentialsProvider}. If
 * the right is still missing then, it does so only every five seconds, and retries a refused login every two.
 *
 * <p>On PostgreSQL, a lock on the row of a passivated child delays only the callers of that child, whose exceptions
 * name it. On other databases, each such caller also occupies a connection of the store.
 *
 * <h2>Batches</h2>
 *
 * <p>On PostgreSQL, MariaDB and MySQL, small records wait up to 50 ms for the statement that is under way, and are then
 * saved as one batch. A batch commits by itself and locks its rows in the order of their names, so that two nodes
 * cannot deadlock.
 *
 * <p>Each row gets its own result: it was saved, a newer row was there already, or it was refused because the node is
 * no longer active. Only the first result releases the answer of a durable child. If the statement fails, all results
 * are unknown, and each record is saved again alone. On MariaDB, the {@code INSERT} that follows an {@code UPDATE}
 * without a match has a transaction of its own, because the gap locks of that {@code UPDATE} could cause a deadlock.
 *
 * <p>The store has its own small pool. HikariCP would replace a connection whose statement still waits on the server,
 * keep idle connections for tens of seconds, and set the isolation level for the whole session.
 *
 * <h2>Backlogs</h2>
 *
 * <p>Reads and writes get their connections in the order of their arrival. The statements of deliveries, counts and
 * searches are background work. With the default limit, they use at most two of the three connections for children, and
 * one of the two for writes. Only one background read and one background write stand in the queue, so the wait of a
 * claim does not grow with the number of listeners. With {@code max-connections} below four, children have one
 * connection, and a claim may wait for the running statement and for those two.
 *
 * <p>A listener reads the events for about 0.4 s of its recent throughput, because it must read an event again that has
 * waited for a second.
 *
 * <p>{@code ReadyHeads} chooses how a sweep finds the receivers that have work, and {@code ReceiverWalk} jumps over the
 * types that are paused or unknown. Their rows stay as they are, so a resume on any node changes only the row of the
 * pause. A message that waits for its retry keeps {@code due_at = 0}, because it must hold back the later ones.
 * {@code BacklogCounts} reuses the count of what stands still, and {@code EventBookmarks} lets a listener skip deleted
 * events.
 *
 * <p>On MySQL, queries name their index, because the statistics of a queue are always out of date. {@code IndexHints}
 * finds it by its columns, each minute and when the server refuses a name.
 *
 * <h2>The check of commits</h2>
 *
 * <p>A driver can believe that auto-commit is on while the server has it off, and every save then seems to succeed. So
 * on MariaDB and MySQL, {@code Link} switches it off and on again, which no driver can skip. For causes that are not
 * known, {@code CommitCheck} reads a new row through the application's pool. If the store itself borrows from that
 * pool, the reader may be the writer, so two connections that are open together must both see the row.
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc;

import org.jspecify.annotations.NullMarked;
