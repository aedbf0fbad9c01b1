package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.web.ReactiveProblems;
import io.github.distributedsupervisor.boot.internal.web.ServletProblems;
import io.github.distributedsupervisor.boot.internal.web.StatusForm;
import java.util.Objects;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnWebApplication;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Condition;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.HandlerExceptionResolver;

/** Answers failed calls with a fitting status, if {@code web.problem-details} or the defaults say so. */
@AutoConfiguration(beforeName = "org.springframework.boot.webflux.autoconfigure.error.ErrorWebFluxAutoConfiguration")
@ConditionalOnClass(ResponseStatusException.class)
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@Conditional(ProblemDetailsAutoConfiguration.IsOn.class)
class ProblemDetailsAutoConfiguration {

    /** Also without a web server, because the caller may be on another node. */
    @Bean
    DistributedSupervisorCustomizer supervisorStatusForms() {
        return StatusForm::registerWith;
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.SERVLET)
    @ConditionalOnClass(HandlerExceptionResolver.class)
    static class OnServlets {

        @Bean
        ServletProblems supervisorProblems(Environment environment) {
            return new ServletProblems(defaultsOf(environment));
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnWebApplication(type = ConditionalOnWebApplication.Type.REACTIVE)
    static class OnWebFlux {

        @Bean
        ReactiveProblems supervisorProblems(Environment environment) {
            return new ReactiveProblems(defaultsOf(environment));
        }
    }

    private static Defaults defaultsOf(Environment environment) {
        return Defaults.parse(
                SupervisorProperties.bind(environment, BindHandler.DEFAULT).defaults());
    }

    static final class IsOn implements Condition {

        @Override
        public boolean matches(ConditionContext context, AnnotatedTypeMetadata metadata) {
            SupervisorProperties properties = SupervisorProperties.bind(context.getEnvironment(), BindHandler.DEFAULT);
            return Objects.requireNonNullElse(
                    properties.web().problemDetails(), Defaults.parse(properties.defaults()) != Defaults.V0_2);
        }
    }
}
