package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.test.internal.node.NodeLauncher;
import io.github.distributedsupervisor.test.internal.node.PlainNodeLauncher;
import io.github.distributedsupervisor.test.internal.node.SpringNodeLauncher;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts a {@link SupervisorCluster} without {@link SupervisorClusterTest}. At the end of the test, call
 * {@link SupervisorCluster#verify} and then close the cluster. The methods of this class correspond to the attributes
 * of the annotation. Not for use by several threads.
 */
public final class SupervisorClusterBuilder {

    private static final int MOST_NODES = 9;
    private static final String SPRING_BOOT_TEST = "org.springframework.boot.test.context.AnnotatedClassFinder";

    private int nodes = 3;
    private @Nullable Class<?> testClass;
    private List<Class<? extends Child>> childTypes = List.of();
    private List<Class<?>> classes = List.of();
    private List<String> properties = List.of();
    private ClusterConfigurer configurer = new ClusterConfigurer() {};
    private @Nullable Duration outageTolerance;

    SupervisorClusterBuilder() {}

    /**
     * Sets the number of nodes that start.
     *
     * @param count 1 to 9
     * @return this
     */
    public SupervisorClusterBuilder nodes(int count) {
        if (count < 1 || count > MOST_NODES) {
            throw new IllegalArgumentException("nodes must be 1 to " + MOST_NODES + ", but is " + count);
        }
        this.nodes = count;
        return this;
    }

    /**
     * Sets the class from which the search for the {@code @SpringBootApplication} begins, usually the test class.
     *
     * @param type a class in the package of the application or below it
     * @return this
     */
    public SupervisorClusterBuilder testClass(Class<?> type) {
        this.testClass = type;
        return this;
    }

    /**
     * Sets the classes of the children, for nodes without Spring.
     *
     * @param types the classes
     * @return this
     */
    public SupervisorClusterBuilder childTypes(List<Class<? extends Child>> types) {
        this.childTypes = List.copyOf(types);
        return this;
    }

    /**
     * Sets the configuration classes of the application contexts.
     *
     * @param types the classes
     * @return this
     */
    public SupervisorClusterBuilder classes(Class<?>... types) {
        this.classes = List.of(types);
        return this;
    }

    /**
     * Sets properties of the application contexts.
     *
     * @param pairs each of the form {@code key=value}
     * @return this
     */
    public SupervisorClusterBuilder properties(String... pairs) {
        this.properties = List.of(pairs);
        return this;
    }

    /**
     * Sets an object that changes members and supervisors before they start.
     *
     * @param newConfigurer the object
     * @return this
     */
    public SupervisorClusterBuilder configurer(ClusterConfigurer newConfigurer) {
        this.configurer = newConfigurer;
        return this;
    }

    /**
     * Lets a database in memory decide which nodes run children.
     *
     * @param tolerance how long workers run on without the database; at least three leases
     * @return this
     * @see SupervisorClusterTest#database
     */
    public SupervisorClusterBuilder database(Duration tolerance) {
        if (tolerance.isNegative() || tolerance.isZero()) {
            throw new IllegalArgumentException("the outage tolerance must be positive, but is " + tolerance);
        }
        this.outageTolerance = tolerance;
        return this;
    }

    /**
     * Starts the nodes, one after the other.
     *
     * @return the cluster, which has settled
     */
    public SupervisorCluster start() {
        SupervisorCluster cluster = new SupervisorCluster(launcher(), configurer, outageTolerance);

        try {
            for (int i = 0; i < nodes; i++) {
                cluster.start();
            }
            cluster.awaitSettled();
            return cluster;
        } catch (Throwable e) {
            cluster.close();
            throw e;
        }
    }

    private NodeLauncher launcher() {
        if (!childTypes.isEmpty()) {
            return new PlainNodeLauncher(childTypes);
        }
        if (isPresent()) {
            List<Class<?>> sources = classes;
            if (sources.isEmpty() && testClass != null) {
                sources = SpringNodeLauncher.applicationOf(testClass).stream().toList();
            }
            if (!sources.isEmpty()) {
                return new SpringNodeLauncher(sources, properties);
            }
        }
        throw new IllegalStateException(
                "cannot start nodes, because neither child types nor an application are configured: set childTypes for nodes without Spring; or"
                        + " classes, or a @SpringBootApplication in the package of the test or above it, with spring-boot-test on"
                        + " the class path");
    }

    private static boolean isPresent() {
        try {
            Class.forName(SPRING_BOOT_TEST, false, SupervisorClusterBuilder.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException e) {
            return false;
        }
    }
}
