package io.github.distributedsupervisor.boot.internal.pool;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A pool of HikariCP, on which the library does not depend. Any thread. */
record Hikari(DataSource source) {

    private static final String TYPE = "com.zaxxer.hikari.HikariConfigMXBean";

    static Optional<Hikari> behind(DataSource given) {
        ClassLoader loader = Hikari.class.getClassLoader();
        return ClassUtils.isPresent(TYPE, loader)
                        && DataSourceUnwrapper.unwrap(given, ClassUtils.resolveClassName(TYPE, loader))
                                instanceof DataSource source
                ? Optional.of(new Hikari(source))
                : Optional.empty();
    }

    /** Whether both certainly connect to one server. Among several hosts, the parameters of the URL choose. */
    boolean hasServerOf(Hikari other) {
        return equals(other)
                || (Fields.read(source, "jdbcUrl") instanceof String own
                        && Fields.read(other.source, "jdbcUrl") instanceof String url
                        && serverIn(own).equals(serverIn(url)));
    }

    private static String serverIn(String url) {
        return url.contains(",") ? url : url.replaceFirst("[?].*", "");
    }

    /** Returns the connections of known drivers, each with a number that changes whenever it returns to the pool. */
    Map<DriverConnection, Long> connections() {
        Map<DriverConnection, Long> all = new HashMap<>();
        if (Fields.read(source, "pool.connectionBag.sharedList") instanceof List<?> entries) {
            for (Object entry : entries) {
                DriverConnection connection = DriverConnection.of(Fields.read(entry, "connection"));
                if (connection != null && Fields.read(entry, "lastAccessed") instanceof Long loan) {
                    all.put(connection, loan);
                }
            }
        }
        return all;
    }

    /** Replaces the idle connections now, and the others when they return. */
    void renew() {
        Object pool = Fields.read(source, "pool");
        if (pool != null) {
            ReflectionUtils.invokeMethod(
                    Objects.requireNonNull(ReflectionUtils.findMethod(pool.getClass(), "softEvictConnections")), pool);
        }
    }
}
