package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Keeps Spring Boot from using the starter's Hazelcast member as the cache of the application, unless
 * {@code spring.cache.type} asks for that. Spring Boot prefers Hazelcast to most other caches when there is exactly one
 * instance. So a second one is declared while the conditions are evaluated, and removed before any bean is created.
 */
@AutoConfiguration(
        after = HazelcastAutoConfiguration.class,
        beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnClass(name = "com.hazelcast.spring.cache.HazelcastCacheManager")
@ConditionalOnBean(name = HazelcastConfigs.OWN_CONFIG)
@Import(HazelcastCacheAutoConfiguration.SecondInstance.class)
class HazelcastCacheAutoConfiguration {

    private static final String SECOND = "supervisorSecondHazelcastInstance";

    @Bean
    static BeanDefinitionRegistryPostProcessor supervisorSecondHazelcastInstanceRemoval() {
        return registry -> {
            if (registry.containsBeanDefinition(SECOND)) {
                registry.removeBeanDefinition(SECOND);
            }
        };
    }

    static final class SecondInstance implements ImportBeanDefinitionRegistrar {

        private final Environment environment;

        SecondInstance(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            if (environment.getProperty("spring.cache.type", "").isBlank()) {
                registry.registerBeanDefinition(SECOND, new RootBeanDefinition(HazelcastInstance.class));
            }
        }
    }
}
