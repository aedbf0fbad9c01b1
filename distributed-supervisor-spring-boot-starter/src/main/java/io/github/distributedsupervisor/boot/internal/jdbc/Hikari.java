package io.github.distributedsupervisor.boot.internal.jdbc;

import java.sql.Connection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.DirectFieldAccessor;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls a HikariCP pool by reflection, because the library does not depend on it. Any thread. */
public record Hikari(DataSource source) {

    private static final String TYPE = "com.zaxxer.hikari.HikariDataSource";
    private static final String INTERFACE = "com.zaxxer.hikari.HikariConfigMXBean";

    public static Optional<Hikari> behind(DataSource given) {
        ClassLoader loader = Hikari.class.getClassLoader();
        return ClassUtils.isPresent(TYPE, loader)
                        && unwrap(given, ClassUtils.resolveClassName(INTERFACE, loader), loader)
                                instanceof DataSource source
                ? Optional.of(new Hikari(source))
                : Optional.empty();
    }

    /** Asks for the class too, because a proxy of its interfaces lacks some methods. */
    private static <I> @Nullable I unwrap(DataSource given, Class<I> mxBean, ClassLoader loader) {
        return DataSourceUnwrapper.unwrap(
                given, mxBean, ClassUtils.resolveClassName(TYPE, loader).asSubclass(mxBean));
    }

    /** Replaces the idle connections now, and the others when they return. */
    public void renew() {
        callPool("softEvictConnections");
    }

    public boolean isExhausted() {
        return callPool("getActiveConnections") instanceof Integer active && active >= size();
    }

    /** The physical connections, also the borrowed ones. The pool has no method for that. Empty if it cannot be read. */
    public List<Connection> connections() {
        try {
            Object pool = call(source, "getHikariPoolMXBean");
            if (pool == null) {
                return List.of();
            }
            Object bag = Objects.requireNonNull(new DirectFieldAccessor(pool).getPropertyValue("connectionBag"));
            return ((List<?>) Objects.requireNonNull(call(bag, "values")))
                    .stream()
                            .map(entry -> new DirectFieldAccessor(entry).getPropertyValue("connection"))
                            .filter(Connection.class::isInstance)
                            .map(Connection.class::cast)
                            .toList();
        } catch (RuntimeException e) {
            return List.of();
        }
    }

    private int size() {
        return (Integer) Objects.requireNonNull(call(source, "getMaximumPoolSize"));
    }

    private @Nullable Object callPool(String method) {
        Object pool = call(source, "getHikariPoolMXBean");
        return pool == null ? null : call(pool, method);
    }

    private static @Nullable Object call(Object target, String method, Object... arguments) {
        return ReflectionUtils.invokeMethod(
                Objects.requireNonNull(BeanUtils.findMethodWithMinimalParameters(
                        target.getClass().getMethods(), method)),
                target,
                arguments);
    }
}
