package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.brokers.ListenerOwner;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.autoconfigure.context.LifecycleAutoConfiguration;
import org.springframework.boot.autoconfigure.context.LifecycleProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.env.Environment;

/** Configures the support for {@link OncePerCluster} in applications that have a supervisor. */
@AutoConfiguration(
        afterName = "io.github.distributedsupervisor.boot.autoconfigure.SupervisorAutoConfiguration",
        before = LifecycleAutoConfiguration.class)
@ConditionalOnBean(DistributedSupervisor.class)
@EnableConfigurationProperties(LifecycleProperties.class)
class OncePerClusterAutoConfiguration {

    @Bean
    static ScheduledMethodProcessor.Registrar scheduledMethodProcessorRegistrar() {
        return new ScheduledMethodProcessor.Registrar();
    }

    @Bean
    OncePerClusterBeans oncePerClusterBeans(ConfigurableListableBeanFactory beanFactory) {
        return new OncePerClusterBeans(beanFactory);
    }

    @Bean
    ListenerOwner oncePerClusterListeners(OncePerClusterBeans beans) {
        return beans::takes;
    }

    @Bean
    RefreshListener oncePerClusterRefreshListener(
            OncePerClusterBeans beans, ConfigurableListableBeanFactory beanFactory) {
        return new RefreshListener(beans.scopedJobs(), beanFactory);
    }

    @Bean(JobLifecycle.BEAN_NAME)
    JobLifecycle oncePerClusterJobLifecycle(
            OncePerClusterBeans beans, ConfigurableListableBeanFactory beanFactory, Environment environment) {
        return new JobLifecycle(
                beans,
                beanFactory,
                Binder.get(environment)
                        .bind("distributed-supervisor.drain-timeout", Duration.class)
                        .orElseGet(Settings.DEFAULT::drainTimeout));
    }

    /** Replaces the lifecycle processor of Spring Boot and uses the same settings. */
    @Bean(AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME)
    @ConditionalOnMissingBean(
            name = AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME,
            search = SearchStrategy.CURRENT)
    LifecycleBeanProcessor lifecycleProcessor(
            OncePerClusterBeans beans, ConfigurableListableBeanFactory beanFactory, LifecycleProperties properties) {
        return new LifecycleBeanProcessor(beans, beanFactory, properties.getTimeoutPerShutdownPhase());
    }
}
