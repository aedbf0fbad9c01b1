package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Outcome;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/** Reads what an operator has typed. The id of an entity may be written as it is, or escaped as in its stored name. */
final class TypedNames {

    private TypedNames() {}

    static boolean isName(String text) {
        try {
            return !EntityName.stored(text).isEmpty();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    /** Returns the name that a path gives together with the parameters {@code id} and {@code tenant}. */
    static String nameOf(String inPath, @Nullable String id, @Nullable String tenant) {
        try {
            String name = id == null ? inPath : withId(inPath, id);
            return id == null && tenant == null
                    ? name
                    : EntityName.readable(tenant == null ? name : EntityName.ofTenant(tenant, name));
        } catch (IllegalArgumentException e) {
            throw SupervisorEndpoint.invalid(e);
        }
    }

    /** The type may have a tenant behind it, as in {@code cart:~(acme)}. */
    private static String withId(String type, String id) {
        return TenantNames.hasTenant(type) && TenantNames.prefixIn(type).equals(type)
                ? TenantNames.joined(type, EntityName.of(MessageTable.typeOf(type), id))
                : EntityName.of(type, id);
    }

    /** The answer for a name that finds no child because it lacks its tenant; null if that is not the reason. */
    static @Nullable WebEndpointResponse<Outcome> needsTenant(
            DistributedSupervisor supervisor, String action, String name) {
        String type = MessageTable.typeOf(name);
        return isName(name)
                        && !TenantNames.hasTenant(name)
                        && supervisor.operations() instanceof Inventory inventory
                        && inventory.tenants().separates(type)
                ? Outcome.unknown(
                        action,
                        name,
                        "each tenant has its own entities of this type. Name the tenant, as in '" + type + ":~(acme)"
                                + EntityName.readable(name).substring(type.length() + 1) + "' for the tenant acme")
                : null;
    }
}
