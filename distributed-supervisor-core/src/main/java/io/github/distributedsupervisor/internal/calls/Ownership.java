package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Applies the tenant of a caller to the requests that do not pass through an entity's mailbox. */
public record Ownership(ChildTypes types, CallerContexts contexts) {

    /** The spec of a child that this tenant creates. Runs no user code. */
    public static StoredSpec createdBy(@Nullable String tenant, StoredSpec spec, ChildTypes types) {
        return tenant != null && types.classOf(spec.type()).filter(Tenants::own).isPresent()
                ? spec.ownedBy(tenant)
                : spec;
    }

    /** The tenant of the current thread, if it would own one of these named children; otherwise null. */
    public @Nullable String creatorOf(List<ChildSpec> specs) {
        return specs.stream()
                .filter(spec -> types.classOf(spec.type()).filter(Tenants::own).isPresent())
                .findFirst()
                .map(spec -> contexts.currentTenant(spec.name().orElseThrow()))
                .orElse(null);
    }

    /**
     * Throws an exception if the child belongs to a tenant, and the current thread works for another one or an outsider.
     *
     * @param record is read only for a thread with a tenant or an outsider
     */
    public void requireAccess(String name, Supplier<Optional<ChildRecord>> record) {
        String caller = contexts.currentTenant(name);
        boolean outsider = caller == null && contexts.worksForOutsider();
        StoredSpec spec =
                caller != null || outsider ? record.get().map(ChildRecord::spec).orElse(null) : null;
        String owner = spec == null ? null : spec.notes().owner();
        if (spec == null
                || owner == null
                || !types.classOf(spec.type()).map(Tenants::own).orElse(true)
                || !contexts.forChild(spec.type(), name).takesTenantOfCaller()) {
            return;
        }
        String refusal = contexts.tenants().refusal(owner, caller, outsider);
        if (refusal != null) {
            throw new OtherTenantException("child '" + name + "' " + refusal);
        }
    }
}
