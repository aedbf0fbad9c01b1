package io.github.distributedsupervisor.boot.autoconfigure;

import static io.github.distributedsupervisor.boot.autoconfigure.ImpliedSettingsTest.BOTH;
import static io.github.distributedsupervisor.boot.autoconfigure.ImpliedSettingsTest.properties;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.internal.settings.RecordPlace;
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

    private ChosenTolerance chosen(String settings, RecordPlace records) {
        StandardEnvironment environment = new StandardEnvironment();
        TestPropertyValues.of(properties(BOTH)).and(properties(settings)).applyTo(environment);
        return ChosenTolerance.of(
                SupervisorProperties.bind(environment, BindHandler.DEFAULT), records, environment, beans);
    }

    @ParameterizedTest
    @CsvSource({
        "lease=3s, DATABASE, 9s, only entities",
        "lease=3500ms, DATABASE, 10500ms, only entities",
        "supervisors.rooms.lease=5s, DATABASE, 15s, only entities",
        "cluster.outage-tolerance=2m, DATABASE, 2m, sets it",
        "defaults=v0.5, DATABASE, 2m, older than v0.6",
        "lease=3s, MEMORY, 2m, in memory"
    })
    void followsTheSettings(String settings, RecordPlace records, String value, String reason) {
        ChosenTolerance chosen = chosen(settings, records);

        assertThat(chosen.value()).isEqualTo(value);
        assertThat(chosen.reason()).contains(reason);
    }

    @Test
    void workerKeepsTheLongTolerance() {
        RootBeanDefinition worker = new RootBeanDefinition(Connection.class);
        worker.setScope(RootBeanDefinition.SCOPE_PROTOTYPE);
        beans.registerBeanDefinition("connection", worker);

        assertThat(chosen(BOTH, RecordPlace.DATABASE)).asString().contains("value=2m", Connection.class.getName());
    }

    @Test
    void customizerOfTheApplicationKeepsTheLongTolerance() {
        Class<?>[] type = {DistributedSupervisorCustomizer.class};
        beans.registerSingleton(
                "rooms", Proxy.newProxyInstance(getClass().getClassLoader(), type, (proxy, method, arguments) -> null));

        assertThat(chosen(BOTH, RecordPlace.DATABASE)).asString().contains("value=2m", "'rooms'");
    }
}
