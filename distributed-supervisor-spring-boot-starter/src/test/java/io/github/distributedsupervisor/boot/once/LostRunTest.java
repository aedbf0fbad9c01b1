package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LostRunTest {

    private static final Instant RUN = Instant.ofEpochMilli(1_000);
    private static final LostRun TWICE = LostRun.NONE.before("job", RUN, 20_000).before("job", RUN, 30_000);
    private static final LostRun THRICE = TWICE.before("job", RUN, 40_000);

    private static Duration delayOf(LostRun lost) {
        return Duration.ofMillis(lost.notBefore("job", RUN).toEpochMilli() - lost.failedOverAt());
    }

    @Test
    void theThirdLossDelaysOnlyThatRun() {
        assertThat(TWICE.notBefore("job", RUN)).isEqualTo(RUN);
        assertThat(delayOf(THRICE)).isBetween(Duration.ofMinutes(5), Duration.ofMinutes(10));
        assertThat(delayOf(new LostRun(RUN, 99, 40_000))).isBetween(Duration.ofMinutes(40), Duration.ofMinutes(80));
        assertThat(THRICE.notBefore("another job", RUN)).isNotEqualTo(THRICE.notBefore("job", RUN));
        assertThat(THRICE.notBefore("job", RUN.plusSeconds(1))).isEqualTo(RUN.plusSeconds(1));
        assertThat(TWICE.before("job", RUN.plusSeconds(1), 40_000).losses()).isOne();
    }

    @Test
    void aRetryAMoveALaterRunAndALossDuringTheDelayDoNotCount() {
        assertThat(TWICE.before("job", RUN, 30_000)).isEqualTo(TWICE);
        assertThat(LostRun.NONE.before("job", RUN, 2_000)).isEqualTo(LostRun.NONE);
        assertThat(TWICE.before("job", RUN, 0)).isEqualTo(TWICE);
        assertThat(TWICE.before("job", Instant.ofEpochMilli(50_000), 40_000)).isEqualTo(TWICE);
        assertThat(THRICE.before("job", RUN, 60_000)).isEqualTo(THRICE);
        assertThat(THRICE.before("job", RUN, 3_600_000).losses()).isEqualTo(4);
    }

    @Test
    void theStateKeepsItAndAnEarlierReleaseDropsIt() {
        String first = RUN + " PT1M fixedDelay PT1H";
        String state = TWICE.toLine() + "\n" + first;
        ScheduledJob job = new OpenJobs().create();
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
