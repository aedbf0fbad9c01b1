package io.github.distributedsupervisor.boot.internal.jdbc.pool;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Hikari;
import io.github.distributedsupervisor.internal.bridge.PoolGate;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Objects;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.jdbc.datasource.DelegatingDataSource;

/** Finds the one gate of a pool, whichever wrapper, transaction manager or application context leads to it. Any thread. */
public final class PoolGates {

    /** A gate refers to its pool, so only the contexts that use it may keep it alive. */
    private static final Map<DataSource, WeakReference<PoolGate>> OF_PROCESS = new WeakHashMap<>();

    private final BeanFactory beanFactory;
    private final Map<DataSource, PoolGate> used = new ConcurrentHashMap<>();

    public PoolGates(BeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    public PoolGate of(DataSource source) {
        PoolGate known = used.get(source);
        if (known != null) {
            return known;
        }
        DataSource pool = poolBehind(source);
        PoolGate gate = shared(pool, create(pool));
        used.put(source, gate);
        return gate;
    }

    private static DataSource poolBehind(DataSource source) {
        DataSource target = source instanceof DelegatingDataSource wrapper ? wrapper.getTargetDataSource() : null;
        return target != null
                ? poolBehind(target)
                : Hikari.behind(source).map(Hikari::source).orElse(source);
    }

    private static synchronized PoolGate shared(DataSource pool, PoolGate created) {
        WeakReference<PoolGate> earlier = OF_PROCESS.get(pool);
        PoolGate gate = Objects.requireNonNullElse(earlier == null ? null : earlier.get(), created);
        OF_PROCESS.put(pool, new WeakReference<>(gate));
        return gate;
    }

    private PoolGate create(DataSource source) {
        DataSourcePoolMetadata pool = new CompositeDataSourcePoolMetadataProvider(beanFactory
                        .getBeanProvider(DataSourcePoolMetadataProvider.class)
                        .orderedStream()
                        .toList())
                .getDataSourcePoolMetadata(source);
        Integer most = pool == null ? null : pool.getMax();
        return pool == null || most == null || most < 1
                ? PoolGate.ofUnknownPool()
                : new PoolGate(most, () -> Objects.requireNonNullElse(pool.getActive(), 0));
    }
}
