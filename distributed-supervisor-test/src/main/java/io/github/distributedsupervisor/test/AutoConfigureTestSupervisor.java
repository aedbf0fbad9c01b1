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
 */
@Documented
@Inherited
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@ResourceLock("io.github.distributedsupervisor.test.TestSupervisor")
@ImportAutoConfiguration
@Import(LocalSupervisors.class)
public @interface AutoConfigureTestSupervisor {}
