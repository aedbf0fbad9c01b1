package io.github.distributedsupervisor.internal.turn.work;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.support.Timer;
import java.time.Duration;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ChildTimersTest {

    /** Fires each timer before it returns, as another thread can do. */
    private final ScheduledThreadPoolExecutor eager = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
            command.run();
            timers.takeNext();
            return super.schedule(() -> {}, delay, unit);
        }
    };

    private final ChildTimers timers = new ChildTimers(new Timer(eager), () -> {});

    @AfterEach
    void stop() {
        eager.shutdownNow();
    }

    @Test
    void forgetsTimerThatFiresAtOnce() {
        timers.once(Duration.ZERO, () -> {});

        assertThat(timers.anyActive()).isFalse();
    }
}
