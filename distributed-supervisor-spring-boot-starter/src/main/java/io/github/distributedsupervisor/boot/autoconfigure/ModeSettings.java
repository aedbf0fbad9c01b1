package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.GivenProperties;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.OutageTolerance;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.cluster.database.FailoverTime;
import java.time.Duration;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.core.env.Environment;

/** Stops the start when settings contradict the set-up, before anything connects. */
final class ModeSettings {

    private static final String PREFIX = PropertyNames.PREFIX + ".";
    /** The column has 255 characters, also for the name with its suffix. */
    private static final int LONGEST_NAME = 200;

    private final SupervisorProperties properties;
    private final Environment environment;
    private final GivenProperties given;

    ModeSettings(SupervisorProperties properties, Environment environment) {
        this.properties = properties;
        this.environment = environment;
        this.given = new GivenProperties(environment);
    }

    void check(SetUp setUp) {
        if (setUp.isDatabase()) {
            checkDatabase();
        } else if (properties.role() == ProcessRole.CLIENT) {
            throw new InvalidSupervisorSetupException(
                    ProcessRole.IS_CLIENT + ", but the set-up is " + setUp + ".",
                    "Use the database set-up in all processes. Without a database, list the nodes that may run children in distributed-supervisor.nodes instead.");
        } else if (given.has("cluster.outage-tolerance")) {
            throw new InvalidSupervisorSetupException(
                    PREFIX + "cluster.outage-tolerance is set, but the set-up is " + setUp
                            + ". So no database decides which nodes run children.",
                    "Remove " + PREFIX + "cluster.outage-tolerance, or use the database set-up.");
        }
    }

    /** Comes before the member of the application starts, because that member would get partitions. */
    static void refuseClientOnMemberOfApplication(Environment environment) {
        if (new GivenProperties(environment).has("role")
                && SupervisorProperties.bind(environment, BindHandler.DEFAULT).role() == ProcessRole.CLIENT) {
            throw new InvalidSupervisorSetupException(
                    ProcessRole.IS_CLIENT
                            + ", but the application configures Hazelcast itself, so its member would own partitions.",
                    "Replace that configuration with a HazelcastConfigCustomizer bean, or remove distributed-supervisor.role.");
        }
    }

    private void checkDatabase() {
        String name = SetUp.nameInDatabase(properties.cluster(), environment.getProperty("spring.application.name"));
        if (name.length() > LONGEST_NAME) {
            throw new InvalidSupervisorSetupException(
                    "The name of the cluster is longer than " + LONGEST_NAME + " characters.",
                    "Set distributed-supervisor.cluster.name, such as 'shop', on all nodes.");
        }
        checkSupervisor("", properties.lease());
        for (String further : properties.supervisors().keySet()) {
            checkSupervisor(
                    "supervisors." + further + ".",
                    FurtherSupervisors.propertiesOf(further, environment).lease());
        }
    }

    private void checkSupervisor(String prefix, Duration lease) {
        if (given.has(prefix + "min-nodes")) {
            throw new InvalidSupervisorSetupException(
                    PREFIX + prefix + "min-nodes is set, but " + ClusterType.IS_DATABASE
                            + ": the database decides which nodes run children, however few they are.",
                    "Remove " + PREFIX + prefix + "min-nodes.");
        }
        String tolerance = properties.cluster().outageTolerance();
        if (FailoverTime.isTooShort(OutageTolerance.millis(tolerance), lease)) {
            long seconds = FailoverTime.shortestTolerance(lease).plusMillis(999).toSeconds();
            throw new InvalidSupervisorSetupException(
                    PREFIX + "cluster.outage-tolerance is '" + tolerance + "', which is less than three times " + PREFIX
                            + prefix + "lease. A standby could replace nodes that are healthy.",
                    "Set the tolerance, with its unit, to at least " + seconds
                            + "s or to 'forever', or shorten the lease.");
        }
    }

    /** Refuses a supervisor that would run its children whatever the database says. */
    static void requireDatabaseMode(DistributedSupervisor supervisor) {
        // a mock in the tests of an application has no name, and runs nothing
        if (supervisor.name() != null && NodeRoles.of(supervisor).isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "The set-up is database, but the supervisor '" + supervisor.name()
                            + "' does not use the starter's database, because"
                            + " the application builds the supervisor itself. It would run its children on standbys too.",
                    "Declare further supervisors under distributed-supervisor.supervisors." + SetUpRules.OR_MEMORY);
        }
    }
}
