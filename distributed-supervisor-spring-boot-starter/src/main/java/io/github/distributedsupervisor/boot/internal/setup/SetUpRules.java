package io.github.distributedsupervisor.boot.internal.setup;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Chooses between the database and the network set-up. The first row that fits applies:
 *
 * <ol>
 *   <li>{@code cluster.type} names the set-up.
 *   <li>{@code cluster.members}, {@code cluster.kubernetes.service-dns} and {@code min-nodes} mean memory, so that
 *       adding JPA to such a cluster does not begin a second one beside it.
 *   <li>One {@code DataSource} means database. The first connection refuses an unsupported product.
 *   <li>Several candidates fail the start, as does a configured database that has no {@code DataSource}.
 *   <li>On a cloud platform the start fails, because each replica would form its own cluster and run each job.
 *   <li>Anything else is memory, on this machine.
 * </ol>
 */
public final class SetUpRules {

    /** The last choice in each refusal of a database. */
    public static final String OR_MEMORY = " To run workers and jobs without a database, list the nodes in"
            + " distributed-supervisor.cluster.members, or set distributed-supervisor.cluster.type=network for a single"
            + " machine.";

    private static final String ADD_JDBC =
            "Add spring-boot-starter-jdbc and the driver of PostgreSQL, MySQL, MariaDB or, for development, H2.";
    private static final String IN_A_TEST =
            " In a test, add @AutoConfigureTestSupervisor, or set distributed-supervisor.enabled=false.";

    private static final String KEEP_STORED =
            "To keep the children, stop all nodes, set distributed-supervisor.cluster.type=database, remove"
                    + " distributed-supervisor.store.type and distributed-supervisor.min-nodes, and start the nodes"
                    + " (docs/operations/upgrading.md).";

    private SetUpRules() {}

    /**
     * What the choice depends on. None of it needs a connection.
     *
     * @param type the value of {@code cluster.type}
     * @param memoryProperty the first property that is set and describes a cluster in memory
     * @param hadStore whether the removed property {@code store.type} says that children are stored
     * @param ownNetwork whether the application configures or customizes Hazelcast
     * @param database what the application has of a database
     * @param platform the cloud platform on which the process runs
     */
    public record Facts(
            @Nullable ClusterType type,
            @Nullable String memoryProperty,
            boolean hadStore,
            boolean ownNetwork,
            Database database,
            @Nullable String platform) {}

    /**
     * What an application has of a database.
     *
     * @param candidates the names of the {@code DataSource} beans among which nothing decides
     * @param hasUrl whether {@code spring.datasource.url} is set
     * @param hasModule whether Spring Boot's JDBC module is on the class path
     */
    public record Database(List<String> candidates, boolean hasUrl, boolean hasModule) {

        public Database {
            candidates = List.copyOf(candidates);
        }

        /** Without the module, or beside R2DBC, Spring Boot silently ignores the URL. */
        private boolean isMeant() {
            return !candidates.isEmpty() || hasUrl;
        }
    }

    /**
     * Chooses the set-up.
     *
     * @throws InvalidSupervisorSetupException if no set-up is safe
     */
    public static SetUp choose(Facts facts) {
        if (facts.type() == ClusterType.DATABASE) {
            requireDataSource(facts.database(), ClusterType.IS_DATABASE);
            return new SetUp(ClusterType.DATABASE, ClusterType.IS_DATABASE);
        }
        if (facts.type() == ClusterType.NETWORK) {
            return memory(facts, "distributed-supervisor.cluster.type is 'network'");
        }
        if (facts.memoryProperty() != null) {
            return memory(facts, facts.memoryProperty() + " is set");
        }
        if (facts.database().isMeant() || facts.hadStore()) {
            String bean = requireDataSource(facts.database(), "The supervisor keeps its children in the database");
            if (facts.hadStore() && facts.ownNetwork()) {
                throw new InvalidSupervisorSetupException(
                        "distributed-supervisor.store.type is 'jdbc', and the application configures Hazelcast itself. So"
                                + " this node cannot see whether nodes with that store still run, and might run their"
                                + " children a second time.",
                        KEEP_STORED);
            }
            return new SetUp(ClusterType.DATABASE, "the application has the DataSource '" + bean + "'");
        }
        if (facts.platform() != null) {
            throw new InvalidSupervisorSetupException(
                    "The application runs on " + facts.platform() + " and has no DataSource, so its replicas cannot"
                            + " find each other. Each of them would run all children and jobs.",
                    "Give it a database, with spring-boot-starter-jdbc and spring.datasource.url. Or name the nodes in"
                            + " distributed-supervisor.cluster.members or"
                            + " distributed-supervisor.cluster.kubernetes.service-dns. With only one replica, or your own"
                            + " Hazelcast configuration, set distributed-supervisor.cluster.type=network.");
        }
        return memory(facts, "the application has no DataSource");
    }

    private static SetUp memory(Facts facts, String reason) {
        if (facts.hadStore()) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.store.type is 'jdbc', but " + reason + ". That is the network set-up, which"
                            + " has no store, so it would not see the stored children.",
                    KEEP_STORED + " To begin without them, remove"
                            + " distributed-supervisor.store.type, and set distributed-supervisor.cluster.type=network.");
        }
        return new SetUp(ClusterType.NETWORK, reason);
    }

    /** Returns the name of the bean. */
    private static String requireDataSource(Database database, String need) {
        if (!database.hasModule()) {
            throw new InvalidSupervisorSetupException(
                    need + ", but the application lacks spring-boot-starter-jdbc.", ADD_JDBC + OR_MEMORY + IN_A_TEST);
        }
        if (database.candidates().isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    need + ", but the application has no DataSource.",
                    ADD_JDBC + " If Spring Boot creates no DataSource, as beside R2DBC, declare one with the name"
                            + " supervisorStoreDataSource." + OR_MEMORY + IN_A_TEST);
        }
        if (database.candidates().size() > 1) {
            throw new InvalidSupervisorSetupException(
                    need + ", but the application has several DataSource beans: " + database.candidates() + ".",
                    "Mark one with @Primary, or name the one for the supervisor supervisorStoreDataSource."
                            + OR_MEMORY);
        }
        return database.candidates().get(0);
    }
}
