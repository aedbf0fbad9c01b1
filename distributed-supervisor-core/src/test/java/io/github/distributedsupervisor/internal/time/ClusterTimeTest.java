package io.github.distributedsupervisor.internal.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.Time;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterTimeTest {

    private static final long HOUR = 3_600_000;

    private long passedMillis;

    private final ClusterTime time = new ClusterTime(
            new Time() {
                @Override
                public long epochMillis() {
                    return passedMillis;
                }

                @Override
                public long nanos() {
                    return passedMillis * 1_000_000;
                }
            },
            0);

    @ParameterizedTest
    @CsvSource({"8,8,8", "8,0,0", "0,8,0", "8,900,8", "900,8,8", "-8,8,0", "-8,-8,0"})
    void isOnlyAsLateAsBothClocksSay(long node, long database, long late) {
        assertThat(new ClockLeads(node * HOUR, database * HOUR).lateMillis()).isEqualTo(late * HOUR);
    }

    @Test
    void neverGoesBack() {
        time.advanceTo(2 * HOUR);
        time.advanceTo(HOUR);

        assertThat(time.epochMillis()).isEqualTo(2 * HOUR);
    }

    @Test
    void receiptsFollowJumpsOnlyAfterTenMinutes() {
        time.fix();
        time.advanceTo(HOUR);
        time.heard(8 * HOUR);

        passedMillis = 599_999;
        assertThat(time.receiptMillis()).isEqualTo(passedMillis);
        passedMillis++;
        assertThat(time.receiptMillis()).isEqualTo(time.epochMillis());
    }
}
