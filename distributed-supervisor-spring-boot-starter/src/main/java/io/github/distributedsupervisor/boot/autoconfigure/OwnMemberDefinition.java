package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.setup.member.JoiningClient;
import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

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
        if (!registry.containsBeanDefinition(HazelcastConfigs.OWN_CONFIG) || !registry.containsBeanDefinition(BEAN)) {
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

    static HazelcastInstance start(
            SetUp setUp, OwnMember member, Config config, SupervisorProperties properties, ApplicationContext context) {
        DatabaseMode mode = context.getBeanProvider(DatabaseMode.class).getIfAvailable();
        if (mode == null || !setUp.opensDatabase()) {
            return member.create(config);
        }
        if (properties.role() == ProcessRole.CLIENT) {
            return new JoiningClient(
                            config,
                            () -> mode.members(config.getClusterName()),
                            () -> mode.join(config, member),
                            ((ConfigurableApplicationContext) context)::close)
                    .asHazelcast();
        }
        // The stores wait for migrations, such as those of Flyway. With this property they also wait for JPA, which
        // waits for the member.
        if (!context.getEnvironment().getProperty("spring.jpa.defer-datasource-initialization", Boolean.class, false)) {
            context.getBean(ChildStores.class);
        }
        return mode.join(config, member);
    }
}
