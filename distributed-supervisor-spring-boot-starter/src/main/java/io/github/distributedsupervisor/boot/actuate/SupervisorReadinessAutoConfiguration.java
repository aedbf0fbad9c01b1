package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.discovery.CompatibleMembers;
import java.util.List;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Configures the health contributor for the readiness probe, in all modes, so that a health group can always name it. */
@AutoConfiguration(afterName = "io.github.distributedsupervisor.boot.autoconfigure.SupervisorAutoConfiguration")
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(DistributedSupervisor.class)
@ConditionalOnEnabledHealthIndicator("supervisor-readiness")
class SupervisorReadinessAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = {"supervisorReadinessHealthIndicator", "supervisorReadinessHealthContributor"})
    HealthIndicator supervisorReadinessHealthIndicator(
            ListableBeanFactory beanFactory, ObjectProvider<CompatibleMembers> members, Environment environment) {
        return new SupervisorReadiness(
                Supervisors.of(beanFactory), members.getIfAvailable(() -> List::of), environment);
    }
}
