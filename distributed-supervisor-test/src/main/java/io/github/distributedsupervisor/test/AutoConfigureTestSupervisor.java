package io.github.distributedsupervisor.test;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.annotation.Import;

/**
 * Runs the children of a {@code @SpringBootTest}, or of a slice such as {@code @DataJpaTest}, without Hazelcast and without
 * the tables of the library. They are the real beans of the context, run while the caller waits, and join the
 * transaction of the test. Inject a {@link TestSupervisor} to deliver messages and to let time pass.
 *
 * <p>JUnit runs the tests with this annotation one at a time, because the tests of a context share its children.
 *
 * <p>Each call or message, a <em>turn</em>, follows the rules of a node:
 *
 * <ul>
 *   <li>It runs on another thread while its caller waits. It sees the propagated values, but no other thread-local
 *       value and no static mock.
 *   <li>An entity is restored from its saved state before each call, message and delayed reminder, so {@code onStop}
 *       and {@code onStart} run each time. An entity with a stream, a timer or a {@code @Scheduled} method keeps its
 *       instance.
 *   <li>The log warns when a service calls an entity from a writing transaction, also inside the transaction of the
 *       test. There, each {@code TransactionTemplate} counts as writing.
 * </ul>
 *
 * <p>In a {@code @Transactional} test, each transaction of a turn is a savepoint. So the child sees your test data, and
 * a rollback in the child keeps that data. The child's rows are rolled back at the end of the test. The test's JPA
 * entities are flushed before a turn, and refreshed after it. As with any bean, a call from another thread does not
 * join that transaction. The log warns of it.
 *
 * <p>Jobs and beans with {@code @OncePerCluster} never start by themselves, and a declared child starts when it is
 * first used or time passes. The {@code @Scheduled} methods of a child follow the real clock, outside the test's
 * transaction. {@code operations()} works as on a single node, but there is no history. Its {@code restart(name)} shows
 * whether a state survives a move.
 *
 * <p>Each test begins with the children and messages that {@code @BeforeAll} and
 * {@code @BeforeTransaction} have left, and without those of the application's start. A module test of Spring Modulith
 * has the children and listeners of its module. A child cannot be called synchronously by its own subscriber, or by a
 * child that it has called asynchronously.
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("io.github.distributedsupervisor.test.TestSupervisor")
@ImportAutoConfiguration
@Import(LocalSupervisors.class)
public @interface AutoConfigureTestSupervisor {}
