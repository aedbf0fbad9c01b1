package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.InvalidNameException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantRules;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which child a name means for a tenant, and who may reach it. Calls, durable messages, starts and operations all pass
 * here, on a node and in the test kit. Runs user code.
 *
 * @param ofOtherNodes whether another node keeps the entities of a type apart, which this one lacks
 */
public record TenantScope(ChildTypes types, CallerContexts contexts, Predicate<String> ofOtherNodes)
        implements TenantRules {

    /**
     * A child as a caller means it.
     *
     * @param owner null unless the name has a tenant, and the caller has it too
     */
    public record Address(String name, @Nullable OwnerNote owner) {

        /** Whether it is one of these running children. Such a child may not have its tenant in its name yet. */
        public boolean isAmong(List<String> running) {
            return running.contains(name) || running.contains(plain());
        }

        /** The name without the tenant. */
        public String plain() {
            return owner == null ? TenantNames.plainOf(name) : owner.plain();
        }
    }

    public TenantScope(ChildTypes types, CallerContexts contexts) {
        this(types, contexts, type -> false);
    }

    public Tenants tenants() {
        return contexts.tenants();
    }

    @Override
    public @Nullable ContextPropagator carrier() {
        return tenants().context() instanceof CarriedContext context ? context.carrier() : null;
    }

    @Override
    public @Nullable String currentText() {
        String current = current();
        return current == null ? null : tenants().textOf(current);
    }

    @Override
    public boolean separates(String type) {
        return tenants().exist() && !type.isEmpty() && (types.knows(type) ? hasOwner(type) : ofOtherNodes.test(type));
    }

    /** Whether the class of a type is that of an entity that tenants do not share. */
    public boolean hasOwner(String type) {
        return types.classOf(type).filter(Tenants::own).isPresent();
    }

    /** The types of this node that {@link #separates} selects. */
    public List<String> separatedTypes() {
        return types.known().stream().filter(this::separates).toList();
    }

    /** The receiver of a call, a message or a start. Throws an exception if this tenant, or nobody's code, may not reach it. */
    public Address addressOf(String name, @Nullable String tenant) {
        boolean named = TenantNames.hasTenant(name);
        if (!named && !tenants().exist()) {
            return new Address(name, null);
        }
        String type = MessageTable.typeOf(name);
        if (named && (types.knows(type) ? !separates(type) : !tenants().exist())) {
            throw new InvalidNameException(
                    "'" + EntityName.readable(name) + "' names a tenant, but the children of its type have none."
                            + " If that is a part of the id, use supervisor.entity(type, id) or EntityName.of");
        }
        if (!named && !separates(type)) {
            return new Address(name, null);
        }
        if (tenant == null) {
            throw refusal(name, Tenants.NO_TENANT);
        }
        String text = tenants().textOf(tenant);
        if (named && !TenantNames.isOf(text, name)) {
            throw refusal(name, Tenants.OTHER_TENANT);
        }
        if (TenantNames.isShortened(name)) {
            return new Address(name, null);
        }
        String plain = TenantNames.plainOf(name);
        requireSame(plain, contexts.derivedTenant(type, plain), tenant);
        return new Address(TenantNames.of(text, plain), new OwnerNote(tenant, plain));
    }

    private void requireSame(String name, @Nullable String owner, @Nullable String caller) {
        if (owner != null && (caller == null || !tenants().areEqual(owner, caller))) {
            throw refusal(name, caller == null ? Tenants.NO_TENANT : Tenants.OTHER_TENANT);
        }
    }

    private static OtherTenantException refusal(String name, String why) {
        return new OtherTenantException("child '" + EntityName.readable(name) + "' " + why);
    }

    /** The context of the current thread, for a message through a reference that may be bound to its child's tenant. */
    public Map<String, String> contextFor(String name, @Nullable String bound) {
        Map<String, String> context = contexts.capture(name);
        String tenant = tenants().in(context);
        if (bound == null) {
            return context;
        }
        requireSame(name, bound, Objects.requireNonNullElse(tenant, bound));
        if (tenant != null) {
            return context;
        }
        Runnable leave =
                contexts.ownedBy(bound).enterDerived(); // other contexts follow the tenant, such as Hibernate's
        try {
            return tenants().addTo(contexts.capture(name), bound);
        } finally {
            leave.run();
        }
    }

    /** The tenant of the current thread; null for none, and for an operator. */
    public @Nullable String current() {
        return OperatorAccess.isGranted() ? null : contexts.currentTenant("");
    }

    /** The child that an operation of the current thread means. Without a tenant, it can put one into the name. */
    public Address addressOfOperation(String name) {
        String tenant = current();
        if (tenant == null && (OperatorAccess.isGranted() || TenantNames.hasTenant(name))) {
            return new Address(name, null);
        }
        if (tenant == null && separates(MessageTable.typeOf(name))) {
            throw refusal(name, Tenants.NO_TENANT + ". An operation also takes EntityName.ofTenant(tenant, name)");
        }
        return addressOf(name, tenant);
    }

    /** Throws an exception if a child has a tenant that is not in its name, and the current thread may not reach it. */
    public void requireAccess(Address child, Supplier<Optional<ChildRecord>> record) {
        if (!tenants().exist() || OperatorAccess.isGranted() || TenantNames.hasTenant(child.name())) {
            return;
        }
        StoredSpec spec = record.get().map(ChildRecord::spec).orElse(null);
        if (spec == null || spec.type().equals(ChildRecord.UNKNOWN_TYPE)) {
            return;
        }
        String owner = tenantOf(spec);
        if (owner == null && hasOwner(spec.type())) {
            throw refusal(spec.name(), Tenants.withoutOwner(spec.name()));
        }
        requireSame(spec.name(), owner, current());
    }

    /** Whether a name with a tenant means this child, which still has the plain name. Refuses one without an owner. */
    public boolean mayMean(Address child, StoredSpec stored) {
        String owner = tenantOf(stored);
        String text = owner == null ? null : tenants().findText(owner);
        if (text == null) {
            throw refusal(stored.name(), Tenants.withoutOwner(stored.name()));
        }
        return TenantNames.isOf(text, child.name());
    }

    /** The tenant of a child with a plain name; null for none. */
    public @Nullable String tenantOf(StoredSpec spec) {
        String derived = contexts.derivedTenant(spec.type(), spec.name());
        boolean isShared = types.knows(spec.type()) && !hasOwner(spec.type());
        return derived != null || (isShared && !separates(MessageTable.typeOf(spec.name())))
                ? derived
                : spec.notes().owner();
    }

    /** Refuses the start of another tenant's child, and of an entity without a tenant. A job may start each tenant's workers. */
    public void requireStart(@Nullable String tenant, Address child, String type) {
        if (!tenants().exist() || child.owner() != null) {
            return;
        }
        if (TenantNames.hasTenant(child.name())) {
            throw new InvalidNameException("child '" + child.name() + "' cannot start, because its name lacks a part of"
                    + " its id. Give only the type and the id");
        }
        if (tenant != null) {
            requireSame(child.name(), contexts.derivedTenant(type, child.name()), tenant);
        } else if (hasOwner(type)) {
            throw refusal(child.name(), Tenants.NO_TENANT);
        }
    }

    /** Refuses a worker unless it has the tenant of the current thread, or both have none. Only then may the thread also end it. */
    public void requireTenantOf(String name, String type) {
        if (!tenants().exist()) {
            return;
        }
        String owner = contexts.derivedTenant(type, name);
        String tenant = current();
        if (owner == null && tenant != null) {
            throw refusal(
                    name,
                    "would be shared by all tenants. Put the tenant into its id and declare that with deriveContext, or"
                            + " call ensureAll without a tenant");
        }
        requireSame(name, owner, tenant);
    }

    /** The spec of a child that a tenant starts, under the name that it is stored with. Runs no user code. */
    public StoredSpec startedBy(@Nullable String tenant, Address child, StoredSpec spec) {
        OwnerNote owner = child.owner();
        return owner != null
                ? spec.ownedBy(owner.textFor(spec.name()))
                : hasOwner(spec.type()) ? spec.ownedBy(tenant) : spec;
    }
}
