package io.github.distributedsupervisor.boot.internal.store;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Identifies the session of a connection without a round trip, through the public interface of its driver.
 *
 * @param scope equal for sessions that see each other: the server, and on MySQL also the user
 * @param abortable the physical connection, or null if another thread cannot end it safely
 */
public record DriverSession(long id, String scope, @Nullable Connection abortable) {

    private record Driver(
            Class<?> type, Method id, @Nullable Method user, boolean aborts) {}

    /** MariaDB's {@code abort} kills the session with that id on the new server, and does not end a blocked read. */
    private static final List<Driver> DRIVERS = Stream.of(
                    driver("org.postgresql.PGConnection", "getBackendPID", true),
                    driver("com.mysql.cj.MysqlConnection", "getId", true),
                    driver("org.mariadb.jdbc.Connection", "getThreadId", false))
            .flatMap(Optional::stream)
            .toList();

    private static Optional<Driver> driver(String name, String getter, boolean aborts) {
        ClassLoader loader = DriverSession.class.getClassLoader();
        if (!ClassUtils.isPresent(name, loader)) {
            return Optional.empty();
        }
        Class<?> type = ClassUtils.resolveClassName(name, loader);
        return Optional.ofNullable(ClassUtils.getMethodIfAvailable(type, getter))
                .map(session -> new Driver(type, session, ClassUtils.getMethodIfAvailable(type, "getUser"), aborts));
    }

    /** Returns null for another driver. Called on the thread that uses the connection. */
    public static @Nullable DriverSession of(Connection connection) throws SQLException {
        for (Driver driver : DRIVERS) {
            if (connection.isWrapperFor(driver.type())
                    && connection.unwrap(driver.type()) instanceof Connection physical
                    && ReflectionUtils.invokeMethod(driver.id(), physical) instanceof Number session) {
                Method user = driver.user();
                String scope = serverIn(physical.getMetaData().getURL())
                        + (user == null ? "" : " " + ReflectionUtils.invokeMethod(user, physical));
                return new DriverSession(session.longValue(), scope, driver.aborts() ? physical : null);
            }
        }
        return null;
    }

    /** Drops the parameters, unless they may choose among several hosts, or name the only one. */
    private static String serverIn(String url) {
        int parameters = url.indexOf('?');
        return parameters < 0 || url.lastIndexOf(',', parameters) >= 0 || url.lastIndexOf(":///", parameters) >= 0
                ? url
                : url.substring(0, parameters);
    }
}
