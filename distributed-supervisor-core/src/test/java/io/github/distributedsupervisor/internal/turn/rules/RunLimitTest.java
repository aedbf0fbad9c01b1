package io.github.distributedsupervisor.internal.turn.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class RunLimitTest {

    @ParameterizedTest
    @CsvSource({
        "LIMIT, false, true",
        "LIMIT, true, true",
        "TIMEOUT, false, true",
        "TIMEOUT, true, false",
        "SETBACK, false, false"
    })
    void aJobEndsAtOnceOnlyAtALimitOfItsOwn(Obstacle obstacle, boolean isRepeated, boolean ends) {
        assertThat(RunLimit.JOB.endsRun(obstacle, 0, isRepeated)).isEqualTo(ends);
    }

    @ParameterizedTest
    @EnumSource
    void eachRunOutlastsTheLocksOfAFrozenNodeAndThenEnds(RunLimit limit) {
        PlannedRun run = PlannedRun.reminder("pay", 0, null);
        Duration waited = Duration.ZERO;
        for (int earlier = 0; earlier < 10_000 && !limit.endsRun(Obstacle.TIMEOUT, earlier, true); earlier++) {
            waited = waited.plusMillis(RunPlanner.retryDelay(run, earlier, null));
        }

        assertThat(waited).isBetween(Duration.ofMinutes(5), Duration.ofHours(7));
    }

    @Test
    void otherFailuresEndNoRun() {
        assertThat(RunLimit.JOB.endsRun(Obstacle.NONE, 10_000, false)).isFalse();
    }
}
