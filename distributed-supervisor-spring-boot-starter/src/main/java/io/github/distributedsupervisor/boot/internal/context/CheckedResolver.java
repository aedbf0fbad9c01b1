package io.github.distributedsupervisor.boot.internal.context;

import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;

/** Stands between Hibernate and the application's resolver, for the {@link TenantCheck}. Loaded only with Hibernate. */
public final class CheckedResolver implements CurrentTenantIdentifierResolver<Object>, TenantCheck.Resolver {

    /** Set while the library asks. A resolver may call a child, and that call must not ask it again. */
    private static final ThreadLocal<@Nullable Boolean> ASKING = new ThreadLocal<>();

    private final CurrentTenantIdentifierResolver<Object> resolver;

    CheckedResolver(CurrentTenantIdentifierResolver<Object> resolver) {
        this.resolver = resolver;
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
