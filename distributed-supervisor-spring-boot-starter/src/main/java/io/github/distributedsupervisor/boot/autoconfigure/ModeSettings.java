package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.settings.ClusterType;
import io.github.distributedsupervisor.boot.internal.settings.EmptyValues;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.settings.ProcessRole;
import io.github.distributedsupervisor.boot.internal.settings.PropertyNames;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties.StoreType;
import java.time.Duration;
import java.util.List;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.Environment;

/** Stops the start when settings contradict the type of the cluster, before anything connects. */
final class ModeSettings {

    private static final String PREFIX = PropertyNames.PREFIX + ".";
    private static final String OR_OFF = ", or remove distributed-supervisor.cluster.type.";
    private static final int LEASES = 3;
    /** The column has 255 characters, also for the name with its suffix. */
    private static final int LONGEST_NAME = 200;

    private final Environment environment;

    private ModeSettings(Environment environment) {
        this.environment = environment;
    }

    static void check(Environment environment) {
        ModeSettings settings = new ModeSettings(environment);
        if (settings.isSet("cluster.type") || settings.isSet("cluster.records")) {
            SupervisorProperties properties = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
            if (properties.cluster().type() == ClusterType.DATABASE) {
                settings.checkDatabaseMode(properties);
                return;
            }
            if (properties.cluster().records() == RecordPlace.DATABASE) {
                throw new InvalidSupervisorSetupException(
                        RecordPlace.IS_DATABASE + ", but distributed-supervisor.cluster.type is not 'database'.",
                        "Set distributed-supervisor.cluster.type=database, or remove distributed-supervisor.cluster.records.");
            }
        }
        for (String name : List.of("cluster.outage-tolerance", "cluster.lock-directory")) {
            if (settings.isSet(name)) {
                throw new InvalidSupervisorSetupException(
                        PREFIX + name + " is set, but distributed-supervisor.cluster.type is not 'database', so the"
                                + " database does not decide which nodes run children.",
                        "Set distributed-supervisor.cluster.type=database, or remove " + PREFIX + name + ".");
            }
        }
    }

    /** Comes before any member starts, because that member would get partitions. */
    static void checkRole(Environment environment, boolean ownMember) {
        if (!new ModeSettings(environment).isSet("role")) {
            return;
        }
        SupervisorProperties properties = SupervisorProperties.bind(environment, BindHandler.DEFAULT);
        if (properties.role() == ProcessRole.CLIENT && properties.cluster().type() != ClusterType.DATABASE) {
            throw new InvalidSupervisorSetupException(
                    ProcessRole.IS_CLIENT + ", but distributed-supervisor.cluster.type is not 'database'.",
                    "Set distributed-supervisor.cluster.type=database in all processes. Without a database, list the nodes that may run children in distributed-supervisor.nodes instead.");
        }
        if (properties.role() == ProcessRole.CLIENT && !ownMember) {
            throw new InvalidSupervisorSetupException(
                    ProcessRole.IS_CLIENT
                            + ", but the application configures Hazelcast itself, so its member would own partitions.",
                    "Replace that configuration with a HazelcastConfigCustomizer bean, or remove distributed-supervisor.role.");
        }
    }

    private void checkDatabaseMode(SupervisorProperties properties) {
        if (properties.store().type() != StoreType.JDBC) {
            UnknownProperties.warn(environment);
            throw new InvalidSupervisorSetupException(
                    ClusterType.IS_DATABASE + ", but distributed-supervisor.store.type is not 'jdbc'.",
                    "Set distributed-supervisor.store.type=jdbc, or leave it out" + OR_OFF);
        }
        String name = properties.cluster().name();
        if (name == null || name.length() > LONGEST_NAME) {
            throw refusalOfName(name == null ? "not set" : "longer than " + LONGEST_NAME + " characters", properties);
        }
        refuse("cluster.members", "the nodes find each other through the database");
        refuse("cluster.kubernetes.service-dns", "the nodes find each other through the database");
        String tolerance = properties.cluster().outageTolerance();
        checkSupervisor("", properties.lease(), tolerance);
        for (String further : properties.supervisors().keySet()) {
            Duration lease =
                    FurtherSupervisors.propertiesOf(further, environment).lease();
            checkSupervisor("supervisors." + further + ".", lease, tolerance);
        }
    }

    static InvalidSupervisorSetupException refusalOfName(String fault, SupervisorProperties properties) {
        return new InvalidSupervisorSetupException(
                ClusterType.IS_DATABASE + ", but distributed-supervisor.cluster.name is " + fault
                        + ". Nodes with the same database and the same name share their children.",
                "Set distributed-supervisor.cluster.name, such as 'shop', on all nodes. If children are stored"
                        + " already, use the cluster_name of their rows in '"
                        + properties.store().table() + "'.");
    }

    private void checkSupervisor(String prefix, Duration lease, String tolerance) {
        refuse(prefix + "min-nodes", "the database decides which nodes run children, however few they are");
        if (Duration.ofMillis(OutageTolerance.millis(tolerance) / LEASES).compareTo(lease) < 0) {
            throw new InvalidSupervisorSetupException(
                    PREFIX + "cluster.outage-tolerance is '" + tolerance + "', which is less than three times " + PREFIX
                            + prefix + "lease. A standby could replace nodes that are healthy.",
                    "Set the tolerance, with its unit, to at least " + (lease.toSeconds() * LEASES + roundedUp(lease))
                            + "s or to 'forever', or shorten the lease.");
        }
    }

    /** The seconds that the fractions of three leases add. */
    private static long roundedUp(Duration lease) {
        return ((long) lease.toMillisPart() * LEASES + 999) / 1_000;
    }

    private void refuse(String name, String why) {
        if (isSet(name)) {
            throw new InvalidSupervisorSetupException(
                    PREFIX + name + " is set, but " + ClusterType.IS_DATABASE + ": " + why + ".",
                    "Remove " + PREFIX + name + OR_OFF);
        }
    }

    /** An empty value counts as not set. */
    private boolean isSet(String name) {
        return Binder.get(environment)
                .bind(
                        PREFIX + name,
                        Bindable.listOf(String.class),
                        new EmptyValues(BindHandler.DEFAULT, PropertyNames.ROOT, environment))
                .isBound();
    }

    /** Refuses a supervisor that would run its children whatever the database says. */
    static void requireDatabaseMode(DistributedSupervisor supervisor) {
        // a mock in the tests of an application has no name, and runs nothing
        if (supervisor.name() != null && SupervisorFactory.roleOf(supervisor).isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    ClusterType.IS_DATABASE + ", but the supervisor '" + supervisor.name()
                            + "' does not use the starter's store: a"
                            + " DistributedSupervisorCustomizer has replaced it, or the application builds the"
                            + " supervisor itself. It would run its children on standbys too.",
                    "Remove the call of store(...) from the customizer, and declare further supervisors under"
                            + " distributed-supervisor.supervisors" + OR_OFF);
        }
    }
}
