package io.github.distributedsupervisor.boot.internal.context;

import org.hibernate.boot.SessionFactoryBuilder;
import org.hibernate.boot.spi.MetadataImplementor;
import org.hibernate.boot.spi.SessionFactoryBuilderFactory;
import org.hibernate.boot.spi.SessionFactoryBuilderImplementor;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Puts the {@link TenantCheck} into each session factory. Hibernate finds this class through {@code META-INF/services}, so it
 * sees the resolver and the data source however they were configured.
 */
public final class HibernateChecks implements SessionFactoryBuilderFactory {

    /** Returns null, which leaves the choice of a builder to other libraries. */
    @Override
    public @Nullable SessionFactoryBuilder getSessionFactoryBuilder(
            MetadataImplementor metadata, SessionFactoryBuilderImplementor builder) {
        SessionFactoryOptions options = builder.buildSessionFactoryOptions();
        if (ClassUtils.isPresent(Routers.CLASS_NAME, HibernateChecks.class.getClassLoader())) {
            RoutedQueries.guard(builder, options);
        }
        CurrentTenantIdentifierResolver<Object> resolver = options.getCurrentTenantIdentifierResolver();
        if (resolver != null) {
            builder.applyCurrentTenantIdentifierResolver(new CheckedResolver(resolver));
        }
        return null;
    }
}
