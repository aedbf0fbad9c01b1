package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.threadlocals.FieldPropagator;
import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.internal.bridge.TenantText;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Which context of one supervisor is the tenant. */
final class TenantChoice {

    static final String PROPERTY = "distributed-supervisor.tenant-key";

    private static final String NONE = "none";

    /** These name the tenant without a setting. */
    private static final List<String> USUAL = List.of("tenant", "tenantId");

    private final @Nullable String setting;

    /** The travelling accessors and propagators of the application. */
    private final List<CarriedContext> own;

    private final @Nullable WithoutDefault tenant;
    private final @Nullable ContextPropagator carrier;

    /** @param setting the value of the property */
    TenantChoice(@Nullable String setting, List<CarriedContext> all, List<CarriedContext> own) {
        this.setting = setting;
        this.own = own;
        List<CarriedContext> named = all.stream()
                .filter(each -> each.travel() != Travel.NEVER)
                .filter(each -> names(each.name()))
                .toList();
        if (named.size() > 1) {
            throw question(
                    "The application has both the contexts " + USUAL + ", and only one can be the tenant.", USUAL);
        }
        this.carrier = named.isEmpty() ? null : named.get(0).carrier();
        this.tenant = carrier == null ? null : withoutDefault(carrier);
    }

    static boolean isNone(@Nullable String setting) {
        return NONE.equalsIgnoreCase(setting);
    }

    /** Whether a context of this name is the tenant if it travels. */
    boolean names(String context) {
        return setting == null ? USUAL.contains(context) : !isNone(setting) && setting.equals(context);
    }

    /** Replaces the contexts whose roles follow from the choice. */
    void applyTo(DistributedSupervisorBuilder builder) {
        for (CarriedContext each : own) {
            if (isOpen()) {
                builder.propagate(new CarriedContext(each, each.travel(), Role.UNDECIDED));
            } else if (each.role() == Role.TENANT) { // as the builder takes any propagator named 'tenant'
                builder.propagate(new CarriedContext(each.carrier(), each.travel(), Role.CALLER));
            }
        }
        if (tenant != null) {
            builder.propagate(new CarriedContext(tenant, Travel.ALWAYS, Role.TENANT));
        }
    }

    /** Null if no context carries the tenant. */
    @Nullable
    WithoutDefault tenant() {
        return tenant;
    }

    /** Whether the application has said neither what its tenant is, nor that it has none. */
    boolean isOpen() {
        return setting == null && tenant == null;
    }

    /** The keys of the contexts that could be the tenant. Called when all beans exist. */
    List<String> candidates() {
        return own.stream()
                .map(each ->
                        each.carrier() instanceof AccessorPropagator accessor ? accessor.keyOfAccessor() : each.name())
                .distinct()
                .sorted()
                .toList();
    }

    /**
     * Refuses an application that may have a tenant which the library does not know or cannot name. Called when all beans exist.
     *
     * @param shared what all tenants would share
     */
    void requireAnswer(String shared) {
        if (carrier != null) {
            requireId(carrier);
            return;
        }
        if (isNone(setting)) {
            return;
        }
        String harm = " All tenants would share " + shared + ".";
        if (setting != null) {
            throw new InvalidSupervisorSetupException(
                    PROPERTY + " is '" + setting + "', but propagate-except keeps that value with the caller." + harm,
                    "Remove it from distributed-supervisor.propagate-except. If that is 'all', add it to"
                            + " distributed-supervisor.propagate.");
        }
        List<String> keys = candidates();
        Optional<String> late = keys.stream().filter(USUAL::contains).findFirst();
        if (late.isPresent()) {
            throw new InvalidSupervisorSetupException(
                    "The ThreadLocalAccessor '" + late.get()
                            + "' needs the supervisor, so its key was unknown when that was built." + harm,
                    "Set " + PROPERTY + "=" + late.get() + ".");
        }
        if (!keys.isEmpty()) {
            throw question(
                    "The application has the contexts " + keys + ", and does not say whether one is the tenant." + harm,
                    keys);
        }
    }

    private static WithoutDefault withoutDefault(ContextPropagator carrier) {
        return new WithoutDefault(carrier, () -> valueTypeOf(carrier));
    }

    private static Class<?> valueTypeOf(ContextPropagator carrier) {
        return carrier instanceof FieldPropagator field
                ? field.valueType().toClass()
                : carrier instanceof AccessorPropagator accessor ? accessor.valueType() : Object.class;
    }

    private static void requireId(ContextPropagator carrier) {
        Class<?> type = valueTypeOf(carrier);
        if (!TenantText.canName(type)) {
            throw new InvalidSupervisorSetupException(
                    "The tenant '" + carrier.name() + "' is a " + type.getName()
                            + ", which is no id. The tenant is a part of stored names, so it must never change.",
                    "Keep only the id there: a String, a number, a UUID, an enum, or a record with one such component. If the"
                            + " application needs the whole object, define a ThreadLocalAccessor bean with the key 'tenant'"
                            + " that returns the id, and looks the object up in setValue.");
        }
    }

    private static InvalidSupervisorSetupException question(String problem, List<String> keys) {
        return new InvalidSupervisorSetupException(
                Stream.concat(keys.stream(), Stream.of(NONE))
                        .map(key -> "%n    %s=%s".formatted(PROPERTY, key))
                        .collect(Collectors.joining("", problem + " Say which is the tenant, or that none is:", "")),
                "Add one of these lines to application.properties.");
    }
}
