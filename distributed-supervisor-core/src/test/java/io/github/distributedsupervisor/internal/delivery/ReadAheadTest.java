package io.github.distributedsupervisor.internal.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadAheadTest {

    private static final long SECOND = 1_000_000_000;

    @Test
    void readsGrowAlsoWhenEachTakesASecond() {
        ReadAhead ahead = new ReadAhead(200, Duration.ZERO, 0);
        for (long now = SECOND; now <= 7 * SECOND; now += SECOND) {
            int size = ahead.size(4, now - SECOND);
            ahead.readEnded(now - SECOND, now);
            Collections.nCopies(size, now).forEach(ahead::attemptBegins);
        }

        assertThat(ahead.size(4, 7 * SECOND)).isEqualTo(200);
    }

    @ParameterizedTest
    @CsvSource({"1, 0, 1", "50, 0, 20", "5000, 0, 200", "2, 500, 1", "5000, 20, 21"})
    void aReadFollowsTheThroughputAndTheRate(int perSecond, int intervalMillis, int size) {
        ReadAhead ahead = new ReadAhead(200, Duration.ofMillis(intervalMillis), 0);
        for (long now = 0; now <= 5 * SECOND; now += SECOND / perSecond) {
            ahead.attemptBegins(now);
        }

        assertThat(ahead.size(0, 5 * SECOND)).isEqualTo(size);
        assertThat(ahead.size(0, 10 * SECOND)).as("while all methods hang").isZero();
        assertThat(ahead.size(1, 10 * SECOND)).isOne();
    }
}
