package io.github.distributedsupervisor.multijvm.bookings;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The pool of the application. It tells when a transaction reaches a {@link Point}, so the library needs no hooks. */
final class WatchedPool extends HikariDataSource {

    private static final String OWNERSHIP = "incarnation = ? AND revision = ?";
    private static final ThreadLocal<Map<Point, Runnable>> WATCHED = ThreadLocal.withInitial(Map::of);

    private final boolean ignoresOwnership = Boolean.getBoolean(BookingApplication.WITHOUT_OWNERSHIP);

    private final boolean ignoresDeletion = Boolean.getBoolean(BookingApplication.WITHOUT_DELETION);

    static void watch(Point point, Runnable action) {
        WATCHED.set(Map.of(point, action));
    }

    static void unwatch() {
        WATCHED.remove();
    }

    private static void reach(Point point) {
        WATCHED.get().getOrDefault(point, () -> {}).run();
    }

    @Override
    public Connection getConnection() throws SQLException {
        Connection connection = super.getConnection();
        return (Connection) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {Connection.class},
                (proxy, method, arguments) -> method.getName().equals("equals")
                        ? proxy == arguments[0]
                        : call(connection, method, arguments));
    }

    private @Nullable Object call(Connection connection, Method method, Object[] arguments) throws Throwable {
        if (method.getName().equals("commit")) {
            reach(Point.BEFORE_COMMIT);
            connection.commit();
            reach(Point.AFTER_COMMIT);
            return null;
        }
        if (method.getName().equals("prepareStatement")
                && arguments[0] instanceof String sql
                && sql.contains(OWNERSHIP)) {
            reach(Point.BEFORE_ROW);
            arguments[0] = ignoresOwnership ? sql.replace(OWNERSHIP, "(" + OWNERSHIP + " OR TRUE)") : sql;
        }
        if (method.getName().equals("prepareStatement")
                && arguments[0] instanceof String sql
                && sql.contains("DELETE")
                && sql.endsWith("due_at = 0")) {
            reach(Point.BEFORE_ROW); // a listener has only the row of its event
            if (Boolean.getBoolean(BookingApplication.WITHOUT_DELETION_CHECK)) {
                arguments[0] = sql.replace("DELETE", "WITH gone AS (DELETE") + ") INSERT INTO job_run VALUES (0)";
            }
        }
        if (ignoresDeletion && method.getName().equals("prepareStatement") && arguments[0] instanceof String sql) {
            arguments[0] = sql.replaceAll("DELETE FROM (\\S*supervised_message)", "UPDATE $1 SET attempts = 0");
        }
        try {
            return method.invoke(connection, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
