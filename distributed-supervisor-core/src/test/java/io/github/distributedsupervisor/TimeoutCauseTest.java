package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class TimeoutCauseTest {

    private final AtomicBoolean broken = new AtomicBoolean();

    private final class Device implements Child {
        @Override
        public void onStart(ChildContext context) {
            if (broken.get()) {
                throw new IllegalStateException("the cable is missing");
            }
        }

        @Override
        public Object onCall(Object message) {
            broken.set(true);
            throw new IllegalStateException("unplugged");
        }
    }

    @Test
    void callToAChildThatFailsToStartAgainNamesTheFailure() {
        try (TestCluster cluster =
                TestCluster.of(1, builder -> builder.childType("device", arguments -> new Device()))) {
            cluster.first().getOrStart("a", ChildSpec.of("device").intensity(1_000, Duration.ofSeconds(1)));

            await().untilAsserted(() -> assertThatThrownBy(
                            () -> cluster.first().call("a", "read", Duration.ofMillis(200)))
                    .isInstanceOf(ChildUnavailableException.class)
                    .hasMessageContaining("the cable is missing"));
        }
    }
}
