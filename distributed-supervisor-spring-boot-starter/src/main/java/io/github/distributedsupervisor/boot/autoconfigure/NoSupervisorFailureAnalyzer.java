package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;
import org.springframework.core.env.Environment;

/** Explains why the application has no supervisor when a bean needs one. */
@Order(Ordered.HIGHEST_PRECEDENCE) // before Spring Boot's analyzer, which only says that there is no such bean
final class NoSupervisorFailureAnalyzer extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

    private static final String ENABLED = "distributed-supervisor.enabled";

    private final @Nullable Environment environment;

    NoSupervisorFailureAnalyzer(@Nullable Environment environment) {

        this.environment = environment;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(
            Throwable rootFailure, NoSuchBeanDefinitionException cause, @Nullable String description) {
        if (cause.getBeanType() != DistributedSupervisor.class || cause.getNumberOfBeansFound() > 0) {
            return null;
        }
        String who = (description == null ? "A bean" : description) + " needs the DistributedSupervisor, but ";
        if (environment != null && "false".equalsIgnoreCase(environment.getProperty(ENABLED))) {
            return new FailureAnalysis(
                    who + ENABLED + " is false.",
                    "Remove the property. If the application must also work without a supervisor, inject"
                            + " ObjectProvider<DistributedSupervisor>.",
                    cause);
        }
        if (environment != null && TestContexts.isTest(environment)) {
            return new FailureAnalysis(
                    who + "the context of this test has none. A slice such as @WebMvcTest leaves it out.",
                    "Add @AutoConfigureTestSupervisor from distributed-supervisor-test to the test, which runs the"
                            + " children without a cluster. Or declare a @MockitoBean of the type DistributedSupervisor.",
                    cause);
        }
        return null;
    }
}
