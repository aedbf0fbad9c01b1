package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.brokers.Broker;
import io.github.distributedsupervisor.boot.internal.children.ChildChecks;
import io.github.distributedsupervisor.boot.internal.children.ChildListeners;
import io.github.distributedsupervisor.boot.internal.children.ChildMethodWarnings;
import io.github.distributedsupervisor.boot.internal.children.ChildSchedules;
import io.github.distributedsupervisor.boot.internal.children.ChildSchedulingBypass;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.jdbc.metadata.DataSourcePoolMetadataProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Role;
import org.springframework.jdbc.core.JdbcTemplate;

/** Lets Spring's scheduled methods and listeners work on children. */
@AutoConfiguration(after = SupervisorAutoConfiguration.class)
@ConditionalOnBean(SupervisorFactory.class)
class ChildFeaturesAutoConfiguration {

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ChildListeners supervisedChildListeners(ConfigurableListableBeanFactory beanFactory) {
        return new ChildListeners(beanFactory);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ChildSchedulingBypass supervisedChildSchedulingBypass(ConfigurableListableBeanFactory beanFactory) {
        return new ChildSchedulingBypass(beanFactory);
    }

    @Bean
    ChildSchedules supervisedChildSchedules(ConfigurableListableBeanFactory beanFactory) {
        return new ChildSchedules(beanFactory);
    }

    @Bean
    ChildMethodWarnings supervisedChildMethodWarnings(ConfigurableListableBeanFactory beanFactory) {
        return new ChildMethodWarnings(beanFactory);
    }

    @Bean
    ChildChecks supervisedChildChecks(ConfigurableListableBeanFactory beanFactory) {
        return new ChildChecks(beanFactory);
    }

    @Bean
    static Broker.Registrar supervisedListenerRegistries() {
        return new Broker.Registrar();
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass({DataSourcePoolMetadataProvider.class, JdbcTemplate.class})
    static class Pools {

        @Bean
        ExhaustedPools supervisedChildExhaustedPools(ConfigurableListableBeanFactory beanFactory) {
            return new ExhaustedPools(beanFactory);
        }
    }
}
