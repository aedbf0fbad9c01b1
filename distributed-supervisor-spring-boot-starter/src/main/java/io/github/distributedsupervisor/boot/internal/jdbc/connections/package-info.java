/**
 * The store's own connections. {@code Statements} runs each statement on them, {@code StoreConnections} limits them,
 * and {@code Connector} opens them like the application's data source.
 *
 * <p>Beside the application's pool, <b>a node has at most {@code store.max-connections} connections on the server</b>,
 * for all its supervisors together. An idle node keeps two, one of them for the short leases alone. It opens another when
 * a statement has to wait, and closes it after five idle seconds. Three connections are reserved for reads, heartbeats
 * and those leases, and saves use the rest. With a limit below four, saves still get one connection. A heartbeat may then
 * have to wait for a slow save, which can count as an outage. Raise the limit if many children have states above 64 KB,
 * because these are not saved in batches.
 *
 * <p>A statement can stay on the server after the node has given it up. Its connection then still counts towards the
 * limit, until the node no longer finds it in {@code pg_stat_activity} or the process list. Asking for it can take
 * up to two further connections. You can find it there too: each statement begins with the comment
 * {@code /* distributed-supervisor}. Keep {@code track_activities} on.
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
 */
@NullMarked
package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import org.jspecify.annotations.NullMarked;
