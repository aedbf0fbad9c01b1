package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.client.config.ClientConfig;
import com.hazelcast.config.Config;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.boot.internal.setup.EmptyValues;
import io.github.distributedsupervisor.boot.internal.setup.PropertyNames;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.UnresolvedProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.ClusterTls;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigPostProcessor;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.NoneNestedConditions;
import org.springframework.boot.context.properties.ConfigurationPropertiesBindHandlerAdvisor;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigResourceCondition;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConnectionDetails;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Import;
import org.springframework.core.env.Environment;

/**
 * Configures the Hazelcast member for the supervisor. Creates a configuration when the application has none, and
 * completes an existing one.
 */
@AutoConfiguration(before = HazelcastAutoConfiguration.class)
@ConditionalOnClass({DistributedSupervisor.class, HazelcastInstance.class})
@ConditionalOnBooleanProperty(name = "distributed-supervisor.enabled", matchIfMissing = true)
@Import(SetUpConfiguration.class)
class SupervisorHazelcastAutoConfiguration {

    @Bean
    static ConfigurationPropertiesBindHandlerAdvisor supervisorEmptyValues(Environment environment) {
        return handler ->
                new UnresolvedProperties(new EmptyValues(handler, PropertyNames.ROOT, environment), environment);
    }

    @Bean
    static BeanFactoryPostProcessor supervisorModeSettings(Environment environment) {
        return beanFactory -> {
            // an application with its own configuration names its cluster itself
            if (beanFactory.containsBeanDefinition(HazelcastConfigs.OWN_CONFIG)) {
                TestContexts.separate(environment);
            } else if (beanFactory.getBeanNamesForType(SupervisorOfTest.class, false, false).length == 0) {
                ModeSettings.refuseClientOnMemberOfApplication(environment);
            }
        };
    }

    @Bean(HazelcastConfigs.OWN_CONFIG)
    @ConditionalOnMissingBean(SupervisorOfTest.class)
    @Conditional(NothingConfigured.class)
    Config supervisorHazelcastConfig(
            SetUp setUp,
            SupervisorProperties properties,
            ApplicationContext context,
            ObjectProvider<HazelcastConfigCustomizer> customizers) {
        String application = context.getEnvironment().getProperty("spring.application.name");
        Config config =
                HazelcastConfigs.ownConfig(setUp.type(), properties.cluster(), application, context.getClassLoader());
        context.getBeanProvider(LoggingSystem.class).ifUnique(HazelcastLog::shorten);
        TestContexts.allowMorePorts(context.getEnvironment(), config.getNetworkConfig());
        // Spring Boot calls the customizers only for a configuration from a file
        customizers.orderedStream().forEach(customizer -> customizer.customize(config));
        return RecommendedHazelcastSettings.membersOnly(config);
    }

    @Bean
    @ConditionalOnMissingBean(SupervisorOfTest.class)
    OwnMember supervisorOwnMember(
            SetUp setUp, SupervisorProperties properties, ObjectProvider<SslBundles> bundles, Environment environment) {
        return new OwnMember(setUp.type(), properties.cluster(), bundles, environment);
    }

    @Bean
    @ConditionalOnMissingBean(SupervisorOfTest.class)
    static BeanFactoryPostProcessor supervisorTlsCheck(Environment environment) {
        return beanFactory -> ClusterTls.requireOwnConfig(beanFactory, environment);
    }

    @Bean
    static OwnMemberDefinition supervisorOwnMemberDefinition() {
        return new OwnMemberDefinition();
    }

    /** Completes a configuration that Spring Boot loads from a file. */
    @Bean
    HazelcastConfigCustomizer supervisorHazelcastConfigCustomizer(ApplicationContext context) {
        return config -> {
            HazelcastConfigs.complete(config, context.getClassLoader());
            HazelcastConfigs.tellVersion(config, context.getEnvironment());
        };
    }

    /** Completes a configuration that is a bean, because Spring Boot calls no customizers for it. */
    @Bean
    static BeanPostProcessor supervisorHazelcastConfigPostProcessor(ApplicationContext context) {
        return new HazelcastConfigPostProcessor(context);
    }

    @Bean
    static BeanFactoryPostProcessor supervisorHazelcastClientRefusal() {
        return new HazelcastClientRefusal();
    }

    /**
     * Matches when the application configures no Hazelcast member or client. Otherwise a default configuration would
     * silently replace the configuration of the user.
     */
    static final class NothingConfigured extends NoneNestedConditions {

        NothingConfigured() {
            super(ConfigurationPhase.REGISTER_BEAN);
        }

        @ConditionalOnBean(HazelcastInstance.class)
        static final class Instance {}

        @ConditionalOnBean(Config.class)
        static final class MemberConfig {}

        @ConditionalOnBean(ClientConfig.class)
        static final class AClientConfig {}

        @ConditionalOnBean(HazelcastConnectionDetails.class)
        static final class ConnectionDetails {}

        @Conditional(MemberFileCondition.class)
        static final class MemberFile {}

        @Conditional(ClientFileCondition.class)
        static final class ClientFile {}
    }

    static final class MemberFileCondition extends HazelcastConfigResourceCondition {

        MemberFileCondition() {
            super(
                    "hazelcast.config",
                    "file:./hazelcast.xml",
                    "classpath:/hazelcast.xml",
                    "file:./hazelcast.yaml",
                    "classpath:/hazelcast.yaml",
                    "file:./hazelcast.yml",
                    "classpath:/hazelcast.yml");
        }
    }

    static final class ClientFileCondition extends HazelcastConfigResourceCondition {

        ClientFileCondition() {
            super(
                    "hazelcast.client.config",
                    "file:./hazelcast-client.xml",
                    "classpath:/hazelcast-client.xml",
                    "file:./hazelcast-client.yaml",
                    "classpath:/hazelcast-client.yaml",
                    "file:./hazelcast-client.yml",
                    "classpath:/hazelcast-client.yml");
        }
    }
}
