package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolProblem;
import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.health.autoconfigure.contributor.ConditionalOnEnabledHealthIndicator;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Configures the health indicator of the supervisor, if the application uses health indicators. */
@AutoConfiguration(afterName = "io.github.distributedsupervisor.boot.autoconfigure.SupervisorAutoConfiguration")
@ConditionalOnClass({HealthIndicator.class, ConditionalOnEnabledHealthIndicator.class})
@ConditionalOnBean(DistributedSupervisor.class)
@ConditionalOnEnabledHealthIndicator("distributed-supervisor")
class SupervisorHealthAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean(name = {"distributedSupervisorHealthIndicator", "distributedSupervisorHealthContributor"})
    HealthIndicator distributedSupervisorHealthIndicator(ListableBeanFactory beanFactory) {
        HealthIndicator supervisors = new SupervisorHealthIndicator(
                Supervisors.of(beanFactory),
                beanFactory.getBeanProvider(PoolProblem.class).getIfAvailable(PoolProblem::new));
        OwnMember member = beanFactory.getBeanProvider(OwnMember.class).getIfAvailable();
        return member == null || member.certificateExpiry().isEmpty()
                ? supervisors
                : new CertificateHealth(supervisors, member);
    }
}
