package io.github.distributedsupervisor.boot.actuate;

import java.util.Optional;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.availability.ApplicationAvailabilityAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.availability.ApplicationAvailability;
import org.springframework.boot.availability.ApplicationAvailabilityBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;

/** Lets Spring's liveness and readiness follow the supervisor, with or without the actuator. */
@AutoConfiguration(before = ApplicationAvailabilityAutoConfiguration.class)
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@ImportRuntimeHints(OperatorProxy.Hints.class)
class SupervisorAvailabilityAutoConfiguration {

    @Bean
    NodeProbe supervisorNodeProbe(ApplicationContext context) {
        return new NodeProbe(context);
    }

    @Bean
    @ConditionalOnMissingBean(ApplicationAvailability.class)
    ApplicationAvailabilityBean applicationAvailability(NodeProbe probe, Environment environment) {
        boolean refusesTraffic =
                environment.getProperty("management.health.supervisor-readiness.enabled", Boolean.class, true);
        return new SupervisorAvailability(probe::whyNotLive, refusesTraffic ? probe::whyNotReady : Optional::empty);
    }

    @Bean
    AvailabilityAnnouncer supervisorAvailabilityAnnouncer(ConfigurableApplicationContext context) {
        return new AvailabilityAnnouncer(context);
    }
}
