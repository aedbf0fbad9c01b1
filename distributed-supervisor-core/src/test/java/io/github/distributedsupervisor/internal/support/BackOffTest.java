package io.github.distributedsupervisor.internal.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class BackOffTest {

    private final BackOff backOff = BackOff.doubling(100, 500);

    @Test
    void growsUpToItsLimit() {
        assertThat(IntStream.range(0, 5).mapToLong(backOff::millis)).containsExactly(100L, 200L, 400L, 500L, 500L);
        assertThat(LongStream.iterate(0, backOff::after).limit(6)).containsExactly(0L, 100L, 200L, 400L, 500L, 500L);
    }

    @Test
    void staysAtItsLimitAfterAnyNumberOfPauses() {
        assertThat(backOff.millis(64)).isEqualTo(500);
        assertThat(backOff.millis(Integer.MAX_VALUE)).isEqualTo(500);
    }

    @Test
    void jitterShortensTheLongestPauseToo() {
        assertThat(backOff.millis(10, 0.2)).isEqualTo(400);
    }
}
