package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.jdbc.connections.Hikari;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.sql.DataSource;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.jdbc.metadata.CompositeDataSourcePoolMetadataProvider;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadata;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.core.Ordered;

/** Lets a timeout name a connection pool of the application that has no connection left for a child. */
final class ExhaustedPools implements DistributedSupervisorCustomizer, SmartInitializingSingleton, Ordered {

    private final ConfigurableListableBeanFactory beanFactory;
    private volatile List<Pool> pools = List.of();

    private record Pool(String bean, DataSource source, DataSourcePoolMetadata metadata) {

        boolean isExhausted() {
            Integer active = metadata.getActive();
            Integer most = metadata.getMax();
            return active != null && most != null && most > 0 && active >= most;
        }

        String describe() {
            return "the connection pool " + nameOfPool() + "of the bean '" + bean + "' is exhausted: all "
                    + metadata.getMax()
                    + " connections are in use. Look for slow transactions or too much load, and for"
                    + " callers that hold a connection while they wait for a child."
                    + " Call children outside transactions, because a larger pool may not help against that";
        }

        private String nameOfPool() {
            return Hikari.behind(source).map(pool -> "'" + pool.name() + "' ").orElse("");
        }
    }

    ExhaustedPools(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public void customize(DistributedSupervisorBuilder builder) {
        builder.bottleneck(this::find);
    }

    /** So that a customizer of the application can replace it. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void afterSingletonsInstantiated() {
        DataSourcePoolMetadataProvider provider = new CompositeDataSourcePoolMetadataProvider(beanFactory
                .getBeanProvider(DataSourcePoolMetadataProvider.class)
                .orderedStream()
                .toList());
        List<Pool> found = new ArrayList<>();
        for (String bean : beanFactory.getBeanNamesForType(DataSource.class, false, false)) {
            if (beanFactory.containsSingleton(bean)) { // a lazy one is not created for this
                DataSource source = beanFactory.getBean(bean, DataSource.class);
                DataSourcePoolMetadata metadata = provider.getDataSourcePoolMetadata(source);
                if (metadata != null) {
                    found.add(new Pool(bean, source, metadata));
                }
            }
        }
        pools = List.copyOf(found);
    }

    private Optional<String> find() {
        return pools.stream().filter(Pool::isExhausted).findFirst().map(Pool::describe);
    }
}
