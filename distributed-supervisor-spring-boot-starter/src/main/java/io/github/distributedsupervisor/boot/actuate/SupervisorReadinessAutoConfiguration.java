package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Configures the health contributor that says why a node is not ready, in both set-ups, so that a group can always name it. */
@AutoConfiguration(
        after = SupervisorAvailabilityAutoConfiguration.class,
        afterName = "io.github.distributedsupervisor.boot.autoconfigure.SupervisorAutoConfiguration")
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean({DistributedSupervisor.class, NodeProbe.class})
@ConditionalOnEnabledHealthIndicator("supervisor-readiness")
class SupervisorReadinessAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = {"supervisorReadinessHealthIndicator", "supervisorReadinessHealthContributor"})
    HealthIndicator supervisorReadinessHealthIndicator(NodeProbe probe) {
        return new SupervisorReadiness(probe);
    }
}
