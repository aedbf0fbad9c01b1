package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class AfterStartTest {

    private static final long MOVED_AT = 2_000;

    private static RestartHistory history(Class<?> failure, Long... restarts) {
        ChildFailure last = new ChildFailure(Instant.ofEpochMilli(1_000), 1, failure.getName(), "", "");
        return new RestartHistory(
                restarts.length, restarts.length, List.of(restarts), List.of(last), PoisonSuspicion.NONE, MOVED_AT);
    }

    @Test
    void theRefusalsOfOtherNodesAreForgotten() {
        RestartHistory after = FailedStarts.afterStart(history(ChildStateUnreadableException.class, 900L, 1_000L));

        assertThat(after.recent()).isEmpty();
        assertThat(after.failures()).isZero();
    }

    @Test
    void restartsOnThisNodeAndOtherFailuresStillCount() {
        RestartHistory stopsItself = history(ChildStateUnreadableException.class, 1_000L, MOVED_AT + 1);
        RestartHistory crashed = history(IllegalStateException.class, 1_000L);

        assertThat(FailedStarts.afterStart(stopsItself)).isEqualTo(stopsItself);
        assertThat(FailedStarts.afterStart(crashed)).isEqualTo(crashed);
    }
}
