package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.Outsiders;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Reads and compares tenants. A tenant is given as the text of its header, which is also how a record stores the owner
 * of an entity.
 */
public final class Tenants {

    /** The header of a message that is sent for a web request or a user without a tenant. */
    public static final String OF_OUTSIDER = CallerContexts.HEADER + Outsiders.NAME;

    /** Follows the name of the entity. It does not name the owner. */
    private static final String OTHER_TENANT = "belongs to another tenant; nothing was executed. Put the tenant into"
            + " the id, as in 'acme/4711'. If all tenants use the same entities, set"
            + " @SupervisedEntity(sharedByTenants = true). If the caller has no tenant, its ThreadLocalAccessor must"
            + " return null, and not a default";

    private static final String NO_TENANT = "belongs to a tenant, but this web request or user has none; nothing was"
            + " executed. Set the tenant before the call. A webhook that cannot know it publishes an event, and a"
            + " @DurableEventListener calls the entity";

    private final @Nullable ContextPropagator context;
    private final @Nullable TenantHeader header;
    private final MessageCodec codec;

    Tenants(List<CarriedContext> contexts, MessageCodec codec) {
        this.context = contextAmong(contexts);
        this.header = context == null
                ? null
                : new TenantHeader(
                        context.name(),
                        contexts.stream().map(CarriedContext::name).collect(Collectors.toSet()));
        this.codec = codec;
    }

    private static @Nullable ContextPropagator contextAmong(List<? extends ContextPropagator> contexts) {
        return contexts.stream()
                .map(CarriedContext::of)
                .filter(each -> each.role() == CarriedContext.Role.TENANT)
                .findFirst()
                .orElse(null);
    }

    /** Carries the tenant; null in an application without tenants. */
    public @Nullable ContextPropagator context() {
        return context;
    }

    @Nullable
    TenantHeader header() {
        return header;
    }

    /** Whether each child of this class belongs to one tenant. */
    public static boolean own(Class<?> type) {
        SupervisedEntity entity = entityOf(type);
        return entity != null && !entity.sharedByTenants();
    }

    /** Whether the children of this class are entities that all tenants use. */
    public static boolean share(Class<?> type) {
        SupervisedEntity entity = entityOf(type);
        return entity != null && entity.sharedByTenants();
    }

    private static @Nullable SupervisedEntity entityOf(Class<?> type) {
        SupervisedEntity entity = type.getAnnotation(SupervisedEntity.class);
        return entity != null || type.getSuperclass() == null ? entity : entityOf(type.getSuperclass());
    }

    /** The tenant of a message; null when it has none. */
    public @Nullable String in(Map<String, String> headers) {
        return header == null ? null : header.in(headers);
    }

    /** Why a caller may not reach the entity of this owner; null when it may. Runs user code. */
    public @Nullable String refusal(String owner, @Nullable String caller, boolean outsider) {
        if (caller == null) {
            return outsider ? NO_TENANT : null;
        }
        return areEqual(owner, caller) ? null : OTHER_TENANT;
    }

    /** Equal tenants can have different bytes. */
    private boolean areEqual(String owner, String caller) {
        if (owner.equals(caller)) {
            return true;
        }
        Object first = identityOf(owner);
        Object second = identityOf(caller);
        return Objects.equals(first, second) || new ValueHash(codec).of(first) == new ValueHash(codec).of(second);
    }

    /** The same for equal tenants, on all nodes. Runs user code. */
    public long hashOf(String tenant) {
        return new ValueHash(codec).of(identityOf(tenant));
    }

    private @Nullable Object identityOf(String tenant) {
        return Objects.requireNonNull(context).identityOf(valueOf(tenant));
    }

    Object valueOf(String tenant) {
        return Objects.requireNonNull(codec.decode(Base64.getDecoder().decode(tenant)));
    }
}
