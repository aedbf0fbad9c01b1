package io.github.distributedsupervisor.boot.internal.store;

import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.PropertyAccessorFactory;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * A second HikariCP pool with the settings of the application's pool. Uses reflection, because the library does not
 * depend on HikariCP.
 */
public final class OwnPool implements AutoCloseable {

    private static final String HIKARI = "com.zaxxer.hikari.";
    /** The supervisor saves eight records at once, and reads meanwhile. */
    private static final int MOST_CONNECTIONS = 10;

    private static final long IDLE_MILLIS = 60_000;
    /** After a failover, each idle connection may have to be given up after this time. */
    private static final long VALIDATION_MILLIS = 1_000;

    private final DataSource pool;

    private OwnPool(DataSource pool) {
        this.pool = pool;
    }

    /**
     * Creates the pool, without a connection yet.
     *
     * @return null unless the application's data source always leads to the same HikariCP pool
     */
    static @Nullable OwnPool like(DataSource application) throws ReflectiveOperationException, SQLException {
        ClassLoader loader = OwnPool.class.getClassLoader();
        if (!ClassUtils.isPresent(HIKARI + "HikariDataSource", loader)
                || application.isWrapperFor(AbstractRoutingDataSource.class)) {
            return null;
        }
        Class<?> type = ClassUtils.forName(HIKARI + "HikariDataSource", loader);
        Object original =
                DataSourceUnwrapper.unwrap(application, ClassUtils.forName(HIKARI + "HikariConfigMXBean", loader));
        if (original == null || !type.isInstance(original)) {
            return null;
        }
        DataSource copy = (DataSource) BeanUtils.instantiateClass(type);
        type.getMethod("copyStateTo", type.getSuperclass()).invoke(original, copy);
        BeanWrapper settings = PropertyAccessorFactory.forBeanPropertyAccess(copy);
        int size = (Integer) Objects.requireNonNull(settings.getPropertyValue("maximumPoolSize"));
        settings.setPropertyValue("poolName", settings.getPropertyValue("poolName") + "-supervisor");
        settings.setPropertyValue("maximumPoolSize", Math.min(size, MOST_CONNECTIONS));
        settings.setPropertyValue("minimumIdle", 1);
        settings.setPropertyValue("idleTimeout", IDLE_MILLIS);
        settings.setPropertyValue("validationTimeout", VALIDATION_MILLIS);
        settings.setPropertyValue("autoCommit", true); // saves a round trip
        settings.setPropertyValue("readOnly", false);
        // the meters of the application's pool stay the only ones
        String meters =
                settings.getPropertyValue("metricRegistry") == null ? "metricsTrackerFactory" : "metricRegistry";
        settings.setPropertyValue(meters, null);
        if (settings.getPropertyValue("credentialsProvider") == null) {
            settings.setPropertyValue("credentialsProvider", currentCredentialsOf(original));
        }
        return new OwnPool(copy);
    }

    /** Asks the original pool for each new connection, because applications change their passwords while they run. */
    private static Object currentCredentialsOf(Object original) throws ClassNotFoundException {
        Class<?> provider = ClassUtils.forName(HIKARI + "HikariCredentialsProvider", OwnPool.class.getClassLoader());
        return Proxy.newProxyInstance(
                provider.getClassLoader(),
                new Class<?>[] {provider},
                (proxy, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? method.invoke(original, arguments)
                        : call(original, method.getName()));
    }

    DataSource dataSource() {
        return pool;
    }

    /** Closes the idle connections now, and the others when they are given back. */
    void replaceConnections() {
        Object running = call(pool, "getHikariPoolMXBean");
        if (running != null) {
            call(running, "softEvictConnections");
        }
    }

    @Override
    public void close() {
        call(pool, "close");
    }

    private static @Nullable Object call(Object target, String method) {
        Class<?> type = target.getClass();
        return ReflectionUtils.invokeMethod(
                ClassUtils.getPubliclyAccessibleMethodIfPossible(ClassUtils.getMethod(type, method), type), target);
    }
}
