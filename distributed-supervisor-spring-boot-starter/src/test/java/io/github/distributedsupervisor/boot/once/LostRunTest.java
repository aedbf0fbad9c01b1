package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostRunTest {

    private static final Instant RUN = Instant.ofEpochMilli(1_000);
    private static final LostRun TWICE = LostRun.NONE.before(RUN, 2_000).before(RUN, 3_000);

    @Test
    void theThirdLossGivesUpOnlyThatRun() {
        assertThat(TWICE.givesUp(RUN)).isFalse();
        assertThat(TWICE.before(RUN, 4_000).givesUp(RUN)).isTrue();
        assertThat(TWICE.before(RUN, 4_000).givesUp(RUN.plusSeconds(1))).isFalse();
        assertThat(TWICE.before(RUN.plusSeconds(1), 4_000).losses()).isOne();
    }

    @Test
    void aRetryAMoveAndALaterRunDoNotCount() {
        assertThat(TWICE.before(RUN, 3_000)).isEqualTo(TWICE);
        assertThat(TWICE.before(RUN, 0)).isEqualTo(TWICE);
        assertThat(TWICE.before(Instant.ofEpochMilli(5_000), 4_000)).isEqualTo(TWICE);
    }

    @Test
    void theStateKeepsItAndAnEarlierReleaseDropsIt() {
        String first = RUN + " PT1M fixedDelay PT1H";
        String state = TWICE.toLine() + "\n" + first;
        ScheduledJob job = new ScheduledJob(List.of());
        job.restoreState(state);
        assertThat(job.captureState()).isEqualTo(state);

        FirstRuns ofEarlierRelease = new FirstRuns();
        ofEarlierRelease.read(state);
        ofEarlierRelease.retain(Set.of("fixedDelay PT1H"));
        assertThat(ofEarlierRelease.toText()).isEqualTo(first);
        assertThat(ofEarlierRelease.isOutdated("fixedDelay PT1H", RUN, Duration.ZERO))
                .isTrue();
    }
}
