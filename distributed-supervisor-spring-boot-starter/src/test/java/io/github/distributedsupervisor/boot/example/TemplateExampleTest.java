package io.github.distributedsupervisor.boot.example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Scope;

/** The template and the declaration of docs/workers/children.md, and the timeout of docs/guide/entities.md. */
class TemplateExampleTest {

    interface Meter {
        CompletableFuture<String> unitAfter(long millis);
    }

    @SupervisedChild("meter")
    static class MeterChild implements Meter, Child {
        private final String unit;

        MeterChild(String unit) {
            this.unit = unit;
        }

        @Override
        public CompletableFuture<String> unitAfter(long millis) {
            return new CompletableFuture<String>().completeOnTimeout(unit, millis, TimeUnit.MILLISECONDS);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {
        @Bean
        @Scope("prototype")
        MeterChild meter(String unit) {
            return new MeterChild(unit);
        }

        @Bean
        ChildSpec mainMeter() {
            return ChildSpec.of(MeterChild.class).name("main-meter").args("MWh");
        }

        @Bean
        DistributedSupervisorCustomizer meterTemplate() {
            return builder -> builder.onDemand(ChildSpec.of(MeterChild.class)
                    .args("kWh")
                    .schedule("read", Schedule.every(Duration.ofHours(1)))
                    .passivateAfter(Duration.ofMinutes(5)));
        }
    }

    @Test
    @Tag("slow")
    void startsFromTheTemplateAndOutwaitsTheCallTimeout() {
        try (SupervisorCluster cluster = SupervisorCluster.builder()
                .nodes(1)
                .classes(Application.class)
                .properties("distributed-supervisor.call-timeout=200ms")
                .start()) {
            DistributedSupervisor supervisor = cluster.supervisor(0);
            Meter patient =
                    supervisor.ref("meter:7").timeout(Duration.ofMinutes(2)).as(Meter.class);

            assertThat(patient.unitAfter(600).join()).isEqualTo("kWh");
            assertThatThrownBy(() -> supervisor
                            .child("meter:7", Meter.class)
                            .unitAfter(2_000)
                            .join())
                    .hasCauseInstanceOf(ChildCallTimeoutException.class);

            cluster.awaitRunning("main-meter");
            Meter declared =
                    supervisor.ref("main-meter").timeout(Duration.ofMinutes(2)).as(Meter.class);
            assertThat(declared.unitAfter(0).join()).isEqualTo("MWh");
        }
    }
}
