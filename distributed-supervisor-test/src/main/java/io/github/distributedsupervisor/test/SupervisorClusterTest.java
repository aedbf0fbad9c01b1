package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.Child;
import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Gives each test method a new cluster of real nodes in this JVM. The cluster is injected into parameters and fields of
 * type {@link SupervisorCluster}.
 *
 * <p>After each test, the test kit checks what ran. The test fails when two instances of a child ran at the same time,
 * or when a new instance did not have a higher incarnation than those before it. If the test method itself succeeded,
 * the test kit also ends all partitions and pauses, and checks that no child is lost.
 *
 * <p>With {@link #childTypes}, the nodes run without Spring: each is a Hazelcast member with a supervisor. Otherwise
 * each node is an application context. It is made of the {@link #classes}, or of the {@code @SpringBootApplication} in
 * the package of the test class or above it. The members listen only on the loopback address, on free ports, and form a
 * cluster with a random name.
 *
 * <h2>The database of the kit</h2>
 *
 * <p>An application with a {@code DataSource} gets a new database in memory for each test, and keeps its own
 * outage tolerance. To use the application's database instead, set {@code supervisor-test.database=application} in
 * the test's {@code properties}. Nodes without Spring need {@code database = true}, or {@code database(tolerance)} on
 * the builder, and have a tolerance of {@code outageToleranceSeconds} (30 by default). A call waits up to 15 s, unless
 * you set {@code call-timeout}.
 *
 * <p>Spring nodes run the transactions of your own {@code DataSource}, also when the children's rows are in the kit's
 * database. Give all nodes the same one, such as {@code spring.datasource.url=jdbc:h2:mem:shop}. Unlike a broken
 * connection, the faults of commits let your {@code @TransactionalEventListener} hear the outcome.
 *
 * <h2>Without a database</h2>
 *
 * <p>A majority of the nodes runs the children, so neither of two nodes does during a partition. The nodes are like
 * processes of one machine: the others can prove that a {@linkplain SupervisorCluster#kill killed} one has died, and no
 * longer count it. To test the loss of a machine, let a {@link #configurer} give each node a {@code lockDirectory} of its
 * own.
 */
@Documented
@Inherited
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@ExtendWith(SupervisorClusterExtension.class)
public @interface SupervisorClusterTest {

    /**
     * The number of nodes that run when the test begins.
     *
     * @return 1 to 9
     */
    int nodes() default 3;

    /**
     * The classes of the children, for nodes without Spring.
     *
     * @return the classes; empty if the nodes are Spring Boot applications
     */
    Class<? extends Child>[] childTypes() default {};

    /**
     * The configuration classes of the application contexts.
     *
     * @return the classes; by default the {@code @SpringBootApplication} that is found
     */
    Class<?>[] classes() default {};

    /**
     * Properties of the application contexts.
     *
     * @return each of the form {@code key=value}
     */
    String[] properties() default {};

    /**
     * Changes members and supervisors before they start.
     *
     * @return a class with a constructor without parameters
     */
    Class<? extends ClusterConfigurer> configurer() default ClusterConfigurer.class;

    /**
     * Whether a database in memory decides which nodes run children, as in the database set-up. It also stores the
     * children, and {@link SupervisorCluster#database} makes it unavailable. An application with a {@code DataSource}
     * gets this database without asking, unless the {@link #properties} set
     * {@code supervisor-test.database=application}.
     *
     * @return false by default
     */
    boolean database() default false;

    /**
     * With {@link #database}: how long workers run on without the database. After the loss of all active nodes, they
     * wait just as long for a successor.
     *
     * @return at least three leases
     */
    int outageToleranceSeconds() default 30;
}
