package io.github.distributedsupervisor.boot.autoconfigure;

import java.util.Iterator;
import java.util.stream.StreamSupport;
import javax.cache.Caching;
import javax.cache.spi.CachingProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.ImportBeanDefinitionRegistrar;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotationMetadata;

/**
 * Keeps the choice of a JCache provider as it is without the starter. Hazelcast's jar registers a provider, which would
 * replace the cache of the application or make the choice ambiguous. The jar is there even when the supervisor is
 * disabled. The provider can still be chosen by its name, and it stays if the application configures Hazelcast itself.
 */
@AutoConfiguration(
        before = SupervisorHazelcastAutoConfiguration.class,
        beforeName = "org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration")
@ConditionalOnClass(name = "javax.cache.Caching")
@Conditional(SupervisorHazelcastAutoConfiguration.NothingConfigured.class)
@Import(JCacheProviderAutoConfiguration.BeforeConditions.class)
class JCacheProviderAutoConfiguration {

    /** For an application that was compiled ahead of time, in which no conditions are evaluated. */
    @Bean
    static BeanFactoryPostProcessor supervisorJCacheProviderRemoval(Environment environment) {
        return beanFactory -> Providers.removeHazelcast(environment);
    }

    /** A class of its own, because JCache is optional. */
    private static final class Providers {

        static void removeHazelcast(Environment environment) {
            Iterable<CachingProvider> providers = Caching.getCachingProviders(); // a view of JCache's own list
            if ("jcache".equalsIgnoreCase(environment.getProperty("spring.cache.type"))
                    && StreamSupport.stream(providers.spliterator(), false).allMatch(Providers::isHazelcast)) {
                return; // only this one can be meant
            }
            for (Iterator<CachingProvider> each = providers.iterator(); each.hasNext(); ) {
                if (isHazelcast(each.next())) {
                    each.remove();
                }
            }
        }

        private static boolean isHazelcast(CachingProvider provider) {
            return provider.getClass().getName().equals("com.hazelcast.cache.HazelcastCachingProvider");
        }
    }

    /** Runs before the conditions of Spring Boot count the providers. */
    static final class BeforeConditions implements ImportBeanDefinitionRegistrar {

        private final Environment environment;

        BeforeConditions(Environment environment) {
            this.environment = environment;
        }

        @Override
        public void registerBeanDefinitions(AnnotationMetadata importing, BeanDefinitionRegistry registry) {
            Providers.removeHazelcast(environment);
        }
    }
}
