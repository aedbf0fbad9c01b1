package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import io.github.distributedsupervisor.boot.internal.setup.SetUpRules;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import io.github.distributedsupervisor.internal.support.LogText;
import org.slf4j.Logger;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** Chooses the set-up. The choice is a bean and no condition, because Spring AOT evaluates those at build time. */
@Configuration(proxyBeanMethods = false)
@EnableConfigurationProperties(SupervisorProperties.class)
class SetUpConfiguration {

    private static final Logger LOGGER = LogText.logger(SetUpConfiguration.class);

    @Bean
    SetUp supervisorSetUp(
            SupervisorProperties properties, Environment environment, ConfigurableListableBeanFactory beans) {
        if (beans.getBeanNamesForType(SupervisorOfTest.class).length > 0) {
            return new SetUp(ClusterType.DATABASE, "the test kit keeps the rows");
        }
        SetUp setUp = SetUpRules.choose(new SetUpFacts(properties, environment, beans).read());
        LOGGER.info("The supervisor's set-up is {}", setUp);
        new ModeSettings(properties, environment).check(setUp);
        return setUp;
    }
}
