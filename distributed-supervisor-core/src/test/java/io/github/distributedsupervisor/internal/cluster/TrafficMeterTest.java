package io.github.distributedsupervisor.internal.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TrafficMeterTest {

    private long now = -3_000;

    private final TrafficMeter meter = new TrafficMeter(new Time() {
        @Override
        public long epochMillis() {
            return now + 100_000;
        }

        @Override
        public long nanos() {
            return now * 1_000_000;
        }
    });

    private Traffic after(long millis, int calls) {
        now += millis;
        IntStream.range(0, calls).forEach(i -> meter.count());
        return meter.read();
    }

    @Test
    void callsCountForOneWindow() {
        assertThat(after(0, 0)).isEqualTo(Traffic.NONE);
        assertThat(after(1_000, 5)).isEqualTo(new Traffic(5, 98_000, 0));
        assertThat(after(4_000, 20)).isEqualTo(new Traffic(25, 102_000, 102_000));
        assertThat(after(5_500, 1)).isEqualTo(new Traffic(26, 107_500, 102_000));
        assertThat(after(500, 0).recent()).isEqualTo(21);
        assertThat(after(3_600_000, 0)).isEqualTo(new Traffic(0, 107_500, 102_000));
    }
}
