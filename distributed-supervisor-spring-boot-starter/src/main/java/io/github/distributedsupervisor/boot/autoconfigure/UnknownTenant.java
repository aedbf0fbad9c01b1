package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.context.TenantCheck;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Refuses an application that has tenants if the library does not know them. Its entities would have no owner, so each tenant
 * would reach them, and their reminders would run for none.
 */
final class UnknownTenant {

    private static final String REMEDY =
            "Set distributed-supervisor.tenant-key to the key of the tenant's accessor, and keep that out of"
                    + " propagate-except. If there is none, define a ThreadLocalAccessor bean with the key"
                    + " 'tenant', whose value the resolver or router reads: see docs/reference/tenants.md. If the ids"
                    + " contain the tenant, deriveContext works too. If all tenants may use the same"
                    + " entities, set @SupervisedEntity(sharedByTenants = true).";

    /** One for each supervisor. All have the same types, but a customizer may be meant for only one. */
    private final List<Tenancy> supervisors = new CopyOnWriteArrayList<>();

    private final List<AccessorPropagator> accessors = new CopyOnWriteArrayList<>();

    private volatile @Nullable String router;

    /** @param bean a routing data source that may choose by tenant */
    void noteRouter(String bean) {
        router = bean;
    }

    void add(Tenancy supervisor) {
        supervisors.add(supervisor);
    }

    /** @param accessor one whose value travels */
    void add(AccessorPropagator accessor) {
        accessors.add(accessor);
    }

    /** The name of the context that carries the tenant; null if none does. */
    @Nullable
    String context() {
        return supervisors.stream()
                .map(Tenancy::context)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    /** Called when all beans exist. */
    void check(BooleanSupplier hibernateHasTenants) {
        Set<String> types = new TreeSet<>();
        supervisors.forEach(each -> types.addAll(each.ownedTypes()));
        if (types.isEmpty() || context() != null || supervisors.stream().anyMatch(Tenancy::derives)) {
            return;
        }
        Set<String> keys = new TreeSet<>();
        accessors.forEach(each -> keys.add(each.keyOfAccessor()));
        String late = CarriedContext.tenantAmong(keys);
        String harm = " So any tenant would reach the entities " + types
                + ", and their reminders and onStart would run without their tenant.";
        if (late != null) {
            throw new InvalidSupervisorSetupException(
                    "The ThreadLocalAccessor '" + late
                            + "' needs the supervisor, so its key was unknown when that was built." + harm,
                    "Set distributed-supervisor.tenant-key=" + late + ".");
        }
        String unknown = ", but no ThreadLocalAccessor is known to carry the tenant. The keys of those that travel are "
                + keys + "." + harm;
        if (hibernateHasTenants.getAsBoolean()) {
            throw new InvalidSupervisorSetupException(
                    "Hibernate has a CurrentTenantIdentifierResolver" + unknown, REMEDY);
        }
        if (router != null) {
            throw new InvalidSupervisorSetupException(
                    "The routing DataSource '" + router + "' may choose by tenant" + unknown,
                    REMEDY + " If the router's key is no tenant, add '" + TenantCheck.NAME
                            + "' to distributed-supervisor.propagate-except.");
        }
    }
}
