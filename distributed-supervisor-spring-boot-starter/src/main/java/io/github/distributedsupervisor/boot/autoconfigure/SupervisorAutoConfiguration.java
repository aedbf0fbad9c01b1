package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.LazyInitializationExcludeFilter;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;
import org.springframework.core.io.ResourceLoader;

/** Configures the supervisor of the application on its Hazelcast member. */
@AutoConfiguration(after = {SupervisorHazelcastAutoConfiguration.class, HazelcastAutoConfiguration.class})
@ConditionalOnClass({DistributedSupervisor.class, HazelcastInstance.class})
@Conditional(SupervisorAutoConfiguration.CanRun.class)
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@Import(SetUpConfiguration.class)
class SupervisorAutoConfiguration {

    @Bean
    static SupervisedChildRegistrar supervisedChildRegistrar(Environment environment, ResourceLoader resourceLoader) {
        return new SupervisedChildRegistrar(environment, resourceLoader);
    }

    @Bean
    static FurtherSupervisors furtherSupervisors(Environment environment) {
        return new FurtherSupervisors(environment);
    }

    @Bean(SupervisorFactory.BEAN_NAME)
    SupervisorFactory distributedSupervisorFactory(
            SetUp setUp,
            SupervisorProperties properties,
            ConfigurableListableBeanFactory beanFactory,
            Environment environment,
            ApplicationEventPublisher publisher) {
        return new SupervisorFactory(setUp, properties, beanFactory, environment, publisher);
    }

    @Bean
    @ConditionalOnMissingBean
    DistributedSupervisor distributedSupervisor(SupervisorFactory factory) {
        return factory.createFirst();
    }

    /** The start creates a supervisor anyway, and its tables must exist before anything is checked or published. */
    @Bean
    static LazyInitializationExcludeFilter supervisorIsNotLazy() {
        return LazyInitializationExcludeFilter.forBeanTypes(DistributedSupervisor.class);
    }

    @Bean
    SupervisorLifecycle supervisorLifecycle(SupervisorFactory factory) {
        return new SupervisorLifecycle(factory, factory.startLog());
    }

    static final class CanRun extends AnyNestedCondition {

        CanRun() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(HazelcastInstance.class)
        static final class OnMember {}

        @ConditionalOnBean(SupervisorOfTest.class)
        static final class WithoutCluster {}
    }
}
