package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TypedTenant;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.delivery.DefaultMessages;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.util.Optional;

/** Gives an entity that was saved without a tenant to one. Runs on the thread of the caller. */
public record TenantAssignment(DefaultSupervisor.Parts parts, String name, Object value) {

    /** Returns the tenant as in a header. Refuses what no supervisor could assign. */
    public static String tenantOf(TenantScope scope, String name, Object value) {
        if (!scope.tenants().exist()) {
            throw new IllegalStateException("this application has no tenants; see distributed-supervisor.tenant-key");
        }
        if (TenantNames.hasTenant(name)) {
            throw new IllegalArgumentException(
                    "'" + EntityName.readable(name) + "' has a tenant already. Give only the type and the id");
        }
        if (scope.carrier() instanceof TypedTenant typed) {
            typed.requireTenant(value); // the entity runs with this value for good
        }
        String tenant = scope.tenants().of(value);
        String current = scope.current();
        if (current != null && !scope.tenants().areEqual(current, tenant)) {
            throw new OtherTenantException("this thread works for a tenant, so it cannot assign an entity to another");
        }
        var unused =
                scope.addressOf(name, tenant); // it refuses a value that is no id, and another than the derived one
        return tenant;
    }

    boolean run() {
        String tenant = tenantOf(parts.scope(), name, value);
        CurrentChild.requireNoTransaction(name, false);
        EntityRenamer renamer = parts.renamer();
        if (renamer == null) {
            return false;
        }
        DirectChange change = new DirectChange(parts, name, "the assignment");
        while (true) {
            boolean keepsName = parts.scope().tenants().upgrade.isPendingNow();
            ChildRecord entity = renamer.readLive(name);
            if (entity == null) {
                return !keepsName && renamer.forwardMessages(name, () -> tenant);
            }
            requireFree(renamer, entity, tenant);
            if (keepsName ? renamer.write(entity, name, tenant) : renamer.rename(entity, tenant)) {
                String receiver = keepsName ? name : renamer.nameOf(name, tenant);
                Optional.ofNullable(parts.messages())
                        .map(DefaultMessages::new)
                        .ifPresent(messages -> messages.retryOf(receiver));
                return true;
            }
            change.pause(
                    keepsName
                            ? "it is awake, and a node or client of an earlier release is still running"
                            : "it is still awake");
        }
    }

    private void requireFree(EntityRenamer renamer, ChildRecord entity, String tenant) {
        String subject = "child '" + EntityName.readable(name) + "' stays as it is, because ";
        if (entity.unreadable()) {
            throw new ChildUnavailableException(subject + "its record cannot be read");
        }
        if (!parts.scope().separates(entity.spec().type())) {
            throw new IllegalArgumentException(subject + "it is no entity, or one that all tenants share");
        }
        String owner = renamer.ownerOf(entity);
        if (owner != null && !parts.scope().tenants().areEqual(owner, tenant)) {
            throw new OtherTenantException(subject + "it belongs to another tenant");
        }
        String renamed = renamer.nameOf(name, tenant);
        if (!renamed.equals(name) && renamer.readLive(renamed) != null) {
            throw new NodeUnavailableException(subject + "the tenant has '" + EntityName.readable(renamed)
                    + "' too. Compare their states in the console, and purge one");
        }
    }
}
