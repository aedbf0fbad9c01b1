package io.github.distributedsupervisor.boot.internal.pool;

import java.io.IOException;
import java.net.Socket;
import java.util.Collection;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * A physical connection, as seen by another thread than its user.
 *
 * @param session the id that the server has reported at the login
 * @param activity the driver's lock, or its queue of unanswered statements
 */
record DriverConnection(long session, Socket socket, Object activity) {

    private record Paths(String session, String socket, String activity) {}

    /** PostgreSQL's lock would not do, because a wait for notifications holds it too. */
    private static final Map<String, Paths> DRIVERS = Map.of(
            "org.postgresql.jdbc.PgConnection",
            new Paths(
                    "queryExecutor.cancelPid",
                    "queryExecutor.pgStream.connection",
                    "queryExecutor.pendingExecuteQueue"),
            "org.mariadb.jdbc.Connection",
            new Paths("client.context.threadId", "client.socket", "lock"),
            "com.mysql.cj.jdbc.ConnectionImpl",
            new Paths(
                    "session.protocol.serverSession.capabilities.threadId",
                    "session.protocol.socketConnection.mysqlSocket",
                    "lock"));

    /** Returns null for an unknown driver, and for a wrapper, which may switch between servers. */
    static @Nullable DriverConnection of(@Nullable Object connection) {
        Paths paths =
                connection == null ? null : DRIVERS.get(connection.getClass().getName());
        if (paths == null) {
            return null;
        }
        Object activity = Fields.read(connection, paths.activity());
        return activity != null
                        && Fields.read(connection, paths.session()) instanceof Number session
                        && Fields.read(connection, paths.socket()) instanceof Socket socket
                ? new DriverConnection(session.longValue(), socket, activity)
                : null;
    }

    /** Returns the id of a connection's session, or -1. */
    static long sessionOf(Object connection) {
        DriverConnection known = of(connection);
        return known == null ? -1 : known.session();
    }

    boolean awaitsAnswer() {
        return !socket.isClosed()
                && ((activity instanceof ReentrantLock lock && lock.isLocked())
                        || (activity instanceof Collection<?> unanswered && !unanswered.isEmpty()));
    }

    /**
     * Closes the socket, so that the waiting thread sees a broken connection. MariaDB's {@code abort} would
     * kill the session with the same id on the new server, and then wait behind that thread.
     */
    void cut() throws IOException {
        socket.setSoLinger(true, 0); // or TLS would wait for a thread that is blocked while it sends
        socket.close();
    }
}
