package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.boot.internal.context.TenantCheck;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;

/**
 * Refuses an application that has or may have tenants if the library does not know them. They would share its entities and keys,
 * and reminders would run for none.
 */
final class UnknownTenant {

    private static final String REMEDY =
            "Set distributed-supervisor.tenant-key to the static ThreadLocal that the resolver or router reads, as in"
                    + " com.example.TenantContext.CURRENT, or to the key of its ThreadLocalAccessor. Keep that out of"
                    + " propagate-except. If all tenants may use the same entities, set"
                    + " @SupervisedEntity(sharedByTenants = true).";

    /** One for each supervisor. A customizer may be meant for only one. */
    private final List<TenantChoice> choices = new CopyOnWriteArrayList<>();

    private final Set<String> entities = new ConcurrentSkipListSet<>();
    private final Set<String> ownedTypes = new ConcurrentSkipListSet<>();
    private final Set<String> withRequestKeys = new ConcurrentSkipListSet<>();

    void add(Tenancy supervisor, TenantChoice choice) {
        choices.add(choice);
        entities.addAll(supervisor.entities().keySet());
        ownedTypes.addAll(supervisor.ownedTypes());
        supervisor.classes().forEach((type, child) -> {
            if (hasRequestKey(child)) {
                withRequestKeys.add(type);
            }
        });
    }

    private static boolean hasRequestKey(Class<?> child) {
        return Stream.concat(Stream.of(child), ClassUtils.getAllInterfacesForClassAsSet(child).stream())
                .flatMap(type -> Stream.of(type.getMethods()))
                .flatMap(method -> Stream.of(method.getParameters()))
                .anyMatch(parameter -> parameter.isAnnotationPresent(RequestKey.class));
    }

    /** Null if no context carries the tenant. */
    @Nullable
    WithoutDefault tenant() {
        return choices.stream()
                .map(TenantChoice::tenant)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Asks which context is the tenant, if the answer matters. Called when all beans exist. */
    void requireAnswer(List<String> listenersWithKeys) {
        if (!entities.isEmpty()) {
            choices.forEach(each -> each.requireAnswer("the entities " + entities + " and their request keys"));
        } else if (!listenersWithKeys.isEmpty()) {
            choices.forEach(each -> each.requireAnswer("the keys of the durable listeners " + listenersWithKeys));
        } else if (!withRequestKeys.isEmpty()) {
            choices.forEach(each -> each.requireAnswer("the request keys of " + withRequestKeys));
        }
    }

    /**
     * The answer 'none' does not count here, because the database would still have a tenant that a reminder lacks.
     *
     * @param router gives a routing data source that may choose by tenant
     */
    void requireTenantOfDatabase(BooleanSupplier hibernateHasTenants, Supplier<Optional<String>> router) {
        if (ownedTypes.isEmpty() || tenant() != null) {
            return;
        }
        Set<String> keys = new TreeSet<>();
        choices.forEach(each -> keys.addAll(each.candidates()));
        String unknown = ", but no context is known to carry the tenant. The keys of those that travel are " + keys
                + ". So any tenant would reach the entities " + ownedTypes
                + ", and their reminders and onStart would run without their tenant.";
        if (hibernateHasTenants.getAsBoolean()) {
            throw new InvalidSupervisorSetupException(
                    "Hibernate has a CurrentTenantIdentifierResolver" + unknown, REMEDY);
        }
        router.get().ifPresent(bean -> {
            throw new InvalidSupervisorSetupException(
                    "The routing DataSource '" + bean + "' may choose by tenant" + unknown,
                    REMEDY + " If the router's key is no tenant, add '" + TenantCheck.NAME
                            + "' to distributed-supervisor.propagate-except.");
        });
    }
}
