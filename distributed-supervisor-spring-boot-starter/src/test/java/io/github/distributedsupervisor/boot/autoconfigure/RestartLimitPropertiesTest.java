package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A property that sets a restart limit quarantines, although it has the value of the default. */
class RestartLimitPropertiesTest {

    private static final String PREFIX = "distributed-supervisor.";

    private static final class Failing implements Child {
        @Override
        public void onStart(ChildContext context) {
            context.scheduleAtFixedRate(Duration.ofMillis(20), Duration.ofMillis(20), () -> {
                throw new IllegalStateException("the provider is down");
            });
        }
    }

    @ParameterizedTest
    @CsvSource({
        "restart.max-restarts=10, true, true",
        "supervisors.rooms.restart.within=10m, false, true",
        "restart.max-restarts=, false, false"
    })
    void onlyALimitThatIsSetQuarantines(String property, boolean first, boolean further) {
        SupervisorRunner.create()
                .withPropertyValues(
                        PREFIX + property,
                        PREFIX + "restart.backoff.initial=1ms",
                        PREFIX + "restart.backoff.max=1ms",
                        PREFIX + "supervisors.rooms.node-name=a")
                .withBean(
                        DistributedSupervisorCustomizer.class,
                        () -> builder -> builder.childType("failing", arguments -> new Failing()))
                .run(context -> {
                    assertThat(isQuarantinedBy(context.getBean(DistributedSupervisor.class)))
                            .isEqualTo(first);
                    assertThat(isQuarantinedBy(context.getBean("rooms", DistributedSupervisor.class)))
                            .isEqualTo(further);
                });
    }

    private static boolean isQuarantinedBy(DistributedSupervisor supervisor) {
        supervisor.startChild(ChildSpec.of("failing").name("failing"));
        ChildInfo last = await().until(
                        () -> supervisor.whereis("failing").orElseThrow(),
                        child -> child.status() == ChildStatus.QUARANTINED || child.restarts() > 15);
        return last.status() == ChildStatus.QUARANTINED;
    }
}
