package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.internal.bridge.TenantText;
import io.github.distributedsupervisor.internal.bridge.TenantUpgrade;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and compares tenants. A tenant is given as the text of its header, which is also how a record stores it. */
public final class Tenants {

    /** The header of a message that was sent without a tenant. One from a job of release 0.7.0 lacks it, and is let in. */
    public static final String MISSING = CallerContexts.HEADER + ".outsider";

    /** Follows the name of a child. It does not name the owner. */
    public static final String OTHER_TENANT =
            "belongs to another tenant; nothing was executed. Work on it from a thread"
                    + " of its own tenant. Only if all tenants may use the same entities, set @SupervisedEntity(sharedByTenants = true), and derive no tenant for them";

    public static final String SET_TENANT = "Set the tenant first, as for JPA: in a job or a runner, and on each thread"
            + " that continues a request, such as with @Async or supplyAsync";

    public static final String NO_TENANT = "belongs to a tenant, but this thread has none; nothing was executed. "
            + SET_TENANT + ". If all tenants use the same entities, set @SupervisedEntity(sharedByTenants = true)";

    private static final int MOST_TEXTS = 10_000;

    /** Set when the node is put together. */
    public volatile TenantUpgrade upgrade = TenantUpgrade.DONE;

    private final @Nullable ContextPropagator context;
    private final @Nullable TenantHeader header;
    private final MessageCodec codec;
    private final Map<String, String> texts = new ConcurrentHashMap<>();

    Tenants(List<CarriedContext> contexts, MessageCodec codec) {
        this.context = contexts.stream()
                .filter(each -> each.role() == CarriedContext.Role.TENANT)
                .findFirst()
                .orElse(null);
        this.header = context == null
                ? null
                : new TenantHeader(
                        context.name(),
                        contexts.stream().map(CarriedContext::name).collect(Collectors.toSet()));
        this.codec = codec;
    }

    /** Whether the application has tenants. */
    public boolean exist() {
        return context != null;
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
        SupervisedEntity entity = Tenancy.entityOf(type);
        return entity != null && !entity.sharedByTenants();
    }

    /** Whether the children of this class are entities that all tenants use. */
    public static boolean share(Class<?> type) {
        SupervisedEntity entity = Tenancy.entityOf(type);
        return entity != null && entity.sharedByTenants();
    }

    /** Follows the name of an entity that was stored without a tenant. */
    public static String withoutOwner(String plain) {
        return "was saved without a tenant, so no tenant reaches it; nothing was executed. Give it to its tenant with"
                + " supervisor.operations().assignTenant(\"" + EntityName.readable(plain)
                + "\", tenant), or with the action 'assign-tenant' of the endpoint";
    }

    /** The tenant of a message; null when it has none. */
    public @Nullable String in(Map<String, String> headers) {
        return header == null ? null : header.in(headers);
    }

    /** The same headers for a tenant. */
    public Map<String, String> addTo(Map<String, String> headers, String tenant) {
        String name = Objects.requireNonNull(context).name();
        Map<String, String> all = new HashMap<>(headers);
        all.remove(MISSING);
        all.remove(CallerContexts.WITHOUT + name);
        all.put(CallerContexts.HEADER + name, tenant);
        Objects.requireNonNull(header).mark(all);
        return all;
    }

    /** Equal tenants can have different bytes. Runs user code. */
    public boolean areEqual(String one, String other) {
        if (one.equals(other)) {
            return true;
        }
        String text = findText(one);
        return text != null && text.equals(findText(other));
    }

    /** What identifies a tenant in names and keys. Runs user code. */
    public String textOf(String tenant) {
        String text = findText(tenant);
        if (text == null) {
            throw new InvalidMessageException(
                    "the tenant is a " + valueOf(tenant).getClass().getName()
                            + ", which cannot identify it for good. Keep only its id in the context '"
                            + Objects.requireNonNull(context).name()
                            + "': a String, a number, a UUID, an enum, or an object with one such field",
                    null);
        }
        return text;
    }

    /** Null for a value that is no id. Runs user code. */
    public @Nullable String findText(String tenant) {
        String text = texts.get(tenant);
        if (text == null) {
            text = TenantText.of(Objects.requireNonNullElseGet(identityOf(tenant), () -> valueOf(tenant)));
            if (texts.size() >= MOST_TEXTS) {
                texts.clear();
            }
            if (text != null) {
                texts.put(tenant, text);
            }
        }
        return text;
    }

    /** The same for equal tenants, on all nodes. Runs user code. */
    public long hashOf(String tenant) {
        return new ValueHash(codec).of(identityOf(tenant));
    }

    private @Nullable Object identityOf(String tenant) {
        return Objects.requireNonNull(context).identityOf(valueOf(tenant));
    }

    /** The tenant with this value. Runs user code. */
    public String of(Object value) {
        return Base64.getEncoder().encodeToString(codec.encode(value));
    }

    Object valueOf(String tenant) {
        return Objects.requireNonNull(codec.decode(Base64.getDecoder().decode(tenant)));
    }
}
