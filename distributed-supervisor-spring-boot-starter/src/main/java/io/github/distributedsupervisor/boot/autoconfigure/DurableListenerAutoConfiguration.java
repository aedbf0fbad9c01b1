package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.listeners.ScopedListenerProcessor;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Role;

/** Also applies without a supervisor, because Spring would otherwise run a durable listener inside the transaction of its publisher. */
@AutoConfiguration
class DurableListenerAutoConfiguration {

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static DurableListeners supervisorDurableListeners(ConfigurableListableBeanFactory beanFactory) {
        return new DurableListeners(beanFactory);
    }

    @Bean
    @Role(BeanDefinition.ROLE_INFRASTRUCTURE)
    static ScopedListenerProcessor supervisorScopedListenerProcessor() {
        return new ScopedListenerProcessor();
    }
}
