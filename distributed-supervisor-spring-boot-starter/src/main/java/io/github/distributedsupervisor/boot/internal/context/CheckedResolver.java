package io.github.distributedsupervisor.boot.internal.context;

import org.hibernate.boot.SessionFactoryBuilder;
import org.hibernate.boot.spi.MetadataImplementor;
import org.hibernate.boot.spi.SessionFactoryBuilderFactory;
import org.hibernate.boot.spi.SessionFactoryBuilderImplementor;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/** Stands between Hibernate and the application's resolver, for the {@link TenantCheck}. Loaded only with Hibernate. */
public final class CheckedResolver implements CurrentTenantIdentifierResolver<Object>, TenantCheck.Resolver {

    /** Set while the library asks. A resolver may call a child, and that call must not ask it again. */
    private static final ThreadLocal<@Nullable Boolean> ASKING = new ThreadLocal<>();

    private final CurrentTenantIdentifierResolver<Object> resolver;

    private CheckedResolver(CurrentTenantIdentifierResolver<Object> resolver) {
        this.resolver = resolver;
    }

    /** Hibernate finds it through {@code META-INF/services}, so it sees the resolver however that was configured. */
    public static final class Installer implements SessionFactoryBuilderFactory {

        private static final String ROUTER = "org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource";

        /** Returns null, which leaves the choice of a builder to other libraries. */
        @Override
        public @Nullable SessionFactoryBuilder getSessionFactoryBuilder(
                MetadataImplementor metadata, SessionFactoryBuilderImplementor builder) {
            SessionFactoryOptions options = builder.buildSessionFactoryOptions();
            if (ClassUtils.isPresent(ROUTER, Installer.class.getClassLoader())) {
                RoutedQueries.guard(builder, options);
            }
            CurrentTenantIdentifierResolver<Object> resolver = options.getCurrentTenantIdentifierResolver();
            if (resolver != null) {
                builder.applyCurrentTenantIdentifierResolver(new CheckedResolver(resolver));
            }
            return null;
        }
    }

    @Override
    public @Nullable Object resolveCurrentTenantIdentifier() {
        Object tenant = resolver.resolveCurrentTenantIdentifier();
        if (ASKING.get() == null) {
            TenantCheck.require(this, TenantCheck.textOf(tenant));
        }
        return tenant;
    }

    @Override
    public @Nullable String answer() {
        if (ASKING.get() != null) {
            return null;
        }
        ASKING.set(true);
        try {
            return TenantCheck.textOf(resolver.resolveCurrentTenantIdentifier());
        } catch (RuntimeException e) {
            return null; // Hibernate would get the same exception
        } finally {
            ASKING.remove();
        }
    }

    @Override
    public String subject() {
        return "Hibernate's tenant";
    }

    @Override
    public boolean validateExistingCurrentSessions() {
        return resolver.validateExistingCurrentSessions();
    }

    @Override
    public boolean isRoot(Object tenant) {
        return resolver.isRoot(tenant);
    }
}
