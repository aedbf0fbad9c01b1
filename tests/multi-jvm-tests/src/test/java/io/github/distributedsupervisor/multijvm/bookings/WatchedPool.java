package io.github.distributedsupervisor.multijvm.bookings;

import com.zaxxer.hikari.HikariDataSource;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessException;

/** The pool of the application. It tells when a transaction reaches a {@link Point}, so the library needs no hooks. */
final class WatchedPool extends HikariDataSource {

    private static final String OWNERSHIP = "incarnation = ? AND revision = ?";
    private static final ThreadLocal<Map<Point, Runnable>> WATCHED = ThreadLocal.withInitial(Map::of);

    private final boolean ignoresOwnership = Boolean.getBoolean(BookingApplication.WITHOUT_OWNERSHIP);

    private final boolean ignoresDeletion = Boolean.getBoolean(BookingApplication.WITHOUT_DELETION);

    /** Without the label of its lease, the transaction of a paused node survives the failover, and reaches its last check. */
    private final boolean hidesLabel =
            ignoresOwnership || Boolean.getBoolean(BookingApplication.WITHOUT_DELETION_CHECK);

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
            try {
                reach(Point.BEFORE_COMMIT);
            } catch (DataAccessException e) {
                throw Objects.requireNonNull(e.getCause()); // a slow commit fails like any other
            }
            connection.commit();
            reach(Point.AFTER_COMMIT);
            return null;
        }
        if (hidesLabel && method.getName().equals("prepareStatement") && arguments[0] instanceof String sql) {
            arguments[0] = withoutLabel(sql);
        }
        if (hidesLabel && method.getName().equals("createStatement")) {
            return withoutLabel((Statement) Objects.requireNonNull(invoke(connection, method, arguments)));
        }
        if (method.getName().equals("setNetworkTimeout")) {
            reach(Point.BEFORE_LIMIT);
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
                && sql.contains("receiver = ? AND due_since = ?")
                && Boolean.getBoolean(BookingApplication.WITH_LISTENERS)
                && Boolean.getBoolean(BookingApplication.WITHOUT_DELETION_CHECK)) {
            return alwaysCountingOne(connection.prepareStatement(sql));
        }
        if (ignoresDeletion && method.getName().equals("prepareStatement") && arguments[0] instanceof String sql) {
            arguments[0] = sql.replaceAll(
                    "DELETE (?:\\S+ )?FROM (\\S*supervised_message)(?: FORCE INDEX \\S+)?",
                    "UPDATE $1 SET attempts = 0");
        }
        return invoke(connection, method, arguments);
    }

    private static String withoutLabel(String sql) {
        return sql.replace("~lease-", "~other-");
    }

    private Object withoutLabel(Statement statement) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Statement.class}, (proxy, method, arguments) -> {
                    if (arguments != null && arguments[0] instanceof String sql) {
                        arguments[0] = withoutLabel(sql);
                    }
                    return invoke(statement, method, arguments);
                });
    }

    private Object alwaysCountingOne(PreparedStatement statement) {
        return Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {PreparedStatement.class}, (proxy, method, arguments) -> {
                    Object result = invoke(statement, method, arguments);
                    return method.getName().matches("executeUpdate|getUpdateCount") ? 1 : result;
                });
    }

    private static @Nullable Object invoke(Object target, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
