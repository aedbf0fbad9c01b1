package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class StoreProbeTest {

    private static final int THREADS = 64;
    private static final long ANSWER_MILLIS = 2_000;

    @Test
    void threadsLast15MinutesWhenCallsHang() {
        long millis = 0;
        for (int hanging = 0; hanging < THREADS; hanging++) {
            millis += ANSWER_MILLIS + StoreProbe.askAgainMillis(hanging);
        }
        assertThat(millis).isGreaterThan(15 * 60_000); // a dead connection can look alive for this long
        assertThat(StoreProbe.askAgainMillis(0)).isEqualTo(500);
    }
}
