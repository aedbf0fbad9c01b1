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

    private static final String TYPE = "com.zaxxer.hikari.HikariConfigMXBean";

    static Optional<Hikari> behind(DataSource given) {
        ClassLoader loader = Hikari.class.getClassLoader();
        return ClassUtils.isPresent(TYPE, loader)
                        && DataSourceUnwrapper.unwrap(given, ClassUtils.resolveClassName(TYPE, loader))
                                instanceof DataSource source
                ? Optional.of(new Hikari(source))
                : Optional.empty();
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
