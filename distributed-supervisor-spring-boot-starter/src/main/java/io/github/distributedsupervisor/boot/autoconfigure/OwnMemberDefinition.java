package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;

/**
 * Lets {@link OwnMember} create the member that Spring Boot would create from the starter's configuration. The
 * definition is replaced afterwards, because with an earlier bean Spring Boot would also leave out its customizers, such
 * as the one for {@code @SpringAware}.
 */
final class OwnMemberDefinition implements BeanDefinitionRegistryPostProcessor {

    private static final String BEAN = "hazelcastInstance";
    private static final String MEMBER_OF_SPRING_BOOT =
            "org.springframework.boot.hazelcast.autoconfigure.HazelcastServerConfiguration";

    @Override
    public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
        if (!registry.containsBeanDefinition(SupervisorHazelcastAutoConfiguration.OWN_CONFIG)
                || !registry.containsBeanDefinition(BEAN)) {
            return;
        }
        String maker = registry.getBeanDefinition(BEAN).getFactoryBeanName();
        if (maker == null || !maker.startsWith(MEMBER_OF_SPRING_BOOT)) {
            return;
        }
        RootBeanDefinition definition = new RootBeanDefinition(OwnMemberDefinition.class);
        definition.setTargetType(HazelcastInstance.class);
        definition.setUniqueFactoryMethodName("start");
        definition.setAutowireMode(AbstractBeanDefinition.AUTOWIRE_CONSTRUCTOR);
        definition.setDestroyMethodName("shutdown");
        registry.removeBeanDefinition(BEAN);
        registry.registerBeanDefinition(BEAN, definition);
    }

    static HazelcastInstance start(OwnMember member, Config config) {
        return member.create(config);
    }
}
