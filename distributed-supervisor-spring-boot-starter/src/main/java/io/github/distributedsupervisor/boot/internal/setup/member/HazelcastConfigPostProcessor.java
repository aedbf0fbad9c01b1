package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;

/** Completes a Hazelcast configuration that is a bean, before a member is started with it. */
public record HazelcastConfigPostProcessor(ApplicationContext context) implements BeanPostProcessor {

    @Override
    public Object postProcessBeforeInitialization(Object bean, String beanName) {
        if (bean instanceof Config config) {
            HazelcastConfigs.complete(config, context.getClassLoader());
            HazelcastConfigs.tellVersion(config, context.getEnvironment());
        }
        return bean;
    }
}
