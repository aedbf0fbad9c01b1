package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Each period lasts from second 10 to second 20. */
class CallPeriodTest {

    private static final long MILLI = 1_000_000;

    @Test
    void gapBeginsWithTheFaultAndNotWithTheLastSuccess() {
        assertThat(period(call("a", 9_500, 9_510, 200), call("a", 10_300, 11_700, 200))
                        .entityGap())
                .isEqualTo(Duration.ofMillis(1_700));
    }

    @Test
    void gapOutlastsFailuresAndTheSuccessesOfOtherReplicas() {
        CallPeriod period = period(
                call("a", 10_100, 10_110, 200),
                call("a", 12_000, 12_010, 503),
                call("b", 13_000, 13_010, 200),
                call("a", 14_000, 15_000, 200),
                call("a", 19_000, 19_010, 200));

        assertThat(period.entityGap()).isEqualTo(Duration.ofSeconds(3));
        assertThat(period.plainFailures()).hasSize(1);
        assertThat(period.keyedFailures()).isEmpty();
    }

    @Test
    void callThatOutlastsThePeriodCountsUntilItsEnd() {
        assertThat(period(call("a", 16_000, 31_000, 504)).entityGap()).isEqualTo(Duration.ofSeconds(4));
    }

    private static CallPeriod period(Outcome... calls) {
        return new CallPeriod(List.of(calls), Map.of(), 10_000 * MILLI, 20_000 * MILLI);
    }

    private static Outcome call(String replica, long began, long ended, int status) {
        return new Outcome(Work.PLAIN_CALL, "1", "call-" + began, replica, began * MILLI, ended * MILLI, status);
    }
}
