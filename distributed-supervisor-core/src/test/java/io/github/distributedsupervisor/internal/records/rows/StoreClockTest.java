package io.github.distributedsupervisor.internal.records.rows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StoreClockTest {

    private long now = 10_000;
    private int attempts;

    private final Time clock = new Time() {
        @Override
        public long epochMillis() {
            return now;
        }

        @Override
        public long nanos() {
            return 0;
        }
    };

    /** Each answer takes 500 ms. */
    private long correction(Supplier<Optional<Instant>> answer) {
        Supplier<Optional<Instant>> store = () -> {
            now += 500;
            return answer.get();
        };
        return StoreClock.correctionMillis(store, clock, "node-1");
    }

    private Optional<Instant> aheadBy(long millis) {
        return Optional.of(Instant.ofEpochMilli(now + millis));
    }

    @Test
    void slowAnswerIsNoDifference() {
        assertThat(correction(Optional::empty)).isZero();
        assertThat(correction(() -> aheadBy(-400))).isZero();
        assertThat(correction(() -> aheadBy(60_000))).isEqualTo(60_000);
        assertThat(correction(() -> aheadBy(-60_000))).isEqualTo(-59_500);
    }

    @Test
    @Tag("slow")
    void nodeThatCannotReadTheClockDoesNotTrustItsOwn() {
        assertThatThrownBy(() -> correction(() -> {
                    attempts++;
                    throw new IllegalStateException("connection refused");
                }))
                .isInstanceOf(SupervisorException.class)
                .hasMessageContainingAll("node-1", "connection refused");
        assertThat(attempts).isGreaterThan(1);
    }
}
