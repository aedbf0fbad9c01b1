package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.SetUpTest.properties;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.core.env.StandardEnvironment;

class ChosenToleranceTest {

    private final DefaultListableBeanFactory beans = new DefaultListableBeanFactory();

    static class Connection implements Child {}

    private ChosenTolerance chosen(String settings) {
        StandardEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties(settings)).applyTo(environment);
        return ChosenTolerance.of(SupervisorProperties.bind(environment, BindHandler.DEFAULT), environment, beans);
    }

    @ParameterizedTest
    @CsvSource({
        "lease=3s, 9s, only entities",
        "lease=3500ms, 10500ms, only entities",
        "supervisors.rooms.lease=5s, 15s, only entities",
        "cluster.outage-tolerance=2m, 2m, sets it"
    })
    void followsTheSettings(String settings, String value, String reason) {
        ChosenTolerance chosen = chosen(settings);

        assertThat(chosen.value()).isEqualTo(value);
        assertThat(chosen.reason()).contains(reason);
    }

    @Test
    void workerKeepsTheLongTolerance() {
        RootBeanDefinition worker = new RootBeanDefinition(Connection.class);
        worker.setScope(RootBeanDefinition.SCOPE_PROTOTYPE);
        beans.registerBeanDefinition("connection", worker);

        assertThat(chosen("lease=3s")).asString().contains("value=2m", Connection.class.getName());
    }

    @Test
    void customizerOfTheApplicationKeepsTheLongTolerance() {
        Class<?>[] type = {DistributedSupervisorCustomizer.class};
        beans.registerSingleton(
                "rooms", Proxy.newProxyInstance(getClass().getClassLoader(), type, (proxy, method, arguments) -> null));

        assertThat(chosen("lease=3s")).asString().contains("value=2m", "'rooms'");
    }
}
