package io.github.distributedsupervisor.internal.presence;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.NameTakenException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a name means for the tenant of the current thread, and refuses those that cannot be registered or watched.
 * Runs user code.
 */
record PresenceNames(CallerContexts contexts, Presences.Types types) {

    /** The tenant of the current thread; null for none, and for an operator. */
    @Nullable
    String tenant() {
        return OperatorAccess.isGranted() ? null : contexts.currentTenant("");
    }

    private String scopeOf(String tenant) {
        return NameParts.scopeFor(contexts.tenants().textOf(tenant));
    }

    /** The name under which a registration is stored. */
    String toRegister(String given, @Nullable String tenant) {
        String name = EntityName.stored(given);
        String stored = contexts.tenants().exist() ? withTenant(name, tenant) : name;
        requireFitting(given, NameParts.scopeOf(stored), tenant);
        if (TenantNames.isShortened(stored)) {
            throw new InvalidNameException(
                    "'" + given + "' is too long to be registered together with its tenant; use a shorter id");
        }
        String why = types.whyOfChildren(TenantNames.plainOf(stored));
        if (why != null) {
            throw new NameTakenException(
                    "'" + given + "' cannot be registered, because " + why + ". Choose another name");
        }
        return stored;
    }

    private String withTenant(String name, @Nullable String tenant) {
        if (TenantNames.hasTenant(name)) {
            return name;
        }
        if (name.indexOf(':') < 1) {
            throw new InvalidNameException(
                    "'" + name + "' cannot be registered for a tenant. Put a kind and a colon before"
                            + " the id, as in 'charger:17'");
        }
        if (tenant == null) {
            throw new OtherTenantException(
                    "'" + EntityName.readable(name) + "' was not registered, because each registration"
                            + " belongs to a tenant, and this thread has none. Set the tenant first, or register"
                            + " EntityName.ofTenant(tenant, name)");
        }
        return TenantNames.of(contexts.tenants().textOf(tenant), name);
    }

    private void requireFitting(String given, String named, @Nullable String tenant) {
        if (!named.isEmpty() && !contexts.tenants().exist()) {
            throw new InvalidNameException("'" + given + "' names a tenant, but the application has none."
                    + " If that is a part of the id, use EntityName.of");
        }
        if (!named.isEmpty() && tenant != null && !named.equals(scopeOf(tenant))) {
            throw new OtherTenantException(
                    "'" + given + "' belongs to another tenant. Use it from a thread of its own tenant");
        }
    }

    /** What the current thread sees of a name or a prefix. */
    Selection select(String given, boolean exact, @Nullable String tenant) {
        String name = exact ? EntityName.stored(given) : given;
        String named = NameParts.scopeOf(name);
        requireFitting(given, named, tenant);
        int id = name.indexOf(':') + 1;
        String text = exact ? NameParts.textOf(name) : name.substring(0, id) + name.substring(id + named.length());
        if (tenant == null) {
            return new Selection(named.isEmpty() ? null : named, false, false, text, exact);
        }
        // like whereis, a name reaches a shared worker; like lists, a prefix shows only the tenant's own
        return new Selection(scopeOf(tenant), true, exact || contexts.derivesTenants(), text, exact);
    }

    /** Refuses a watch that would never hear of what it means. */
    void requireNoEntities(Selection selection) {
        String kind = NameParts.kindOf(selection.text());
        if (!kind.equals(selection.text()) && types.isEntity(kind)) {
            throw new IllegalArgumentException(
                    "the entities of the type '" + kind + "' cannot be watched, because each is"
                            + " there whenever it is called. Let them publish events instead");
        }
    }

    /** Whether a tenant may hear of a worker, whose tenant may follow from its id. */
    boolean shows(String name, Claim worker, String tenant, boolean exact) {
        String owner = contexts.derivedTenant(worker.type(), name);
        return owner == null ? exact : contexts.tenants().areEqual(owner, tenant);
    }
}
