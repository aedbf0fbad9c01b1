package io.github.distributedsupervisor.boot.internal.pool;

import java.util.Objects;
import java.util.Optional;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls the MXBeans of a HikariCP pool by name, because the library does not depend on it. Any thread. */
record Hikari(DataSource source) {

    private static final String TYPE = "com.zaxxer.hikari.HikariDataSource";
    private static final String INTERFACE = "com.zaxxer.hikari.HikariConfigMXBean";

    static Optional<Hikari> behind(DataSource given) {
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
    void renew() {
        callPool("softEvictConnections");
    }

    boolean isExhausted() {
        return callPool("getActiveConnections") instanceof Integer active && active >= size();
    }

    void resizeBy(int connections) {
        call(source, "setMaximumPoolSize", size() + connections);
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
