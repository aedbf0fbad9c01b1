package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.ThreadSlot;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Limits the time for which a stop waits for the code of a child. Any thread. */
record StopLimits(Timer timer, ThreadSlot thread, Ending ending) {

    static final Duration BRUTAL_TIMEOUT = Duration.ofMillis(500);

    void interrupt() {
        ending.interrupted();
        thread.interrupt();
    }

    /**
     * Starts the time limit of a shutdown. When it is over, {@code interruption} runs. After the same time again, {@code
     * giveUp} runs. The second time begins with the interruption, because after a pause of this process both would be
     * over at once.
     *
     * @return the timers, to be cancelled when the method has returned
     */
    List<Timer.Task> start(Shutdown limits, Runnable interruption, Runnable giveUp) {
        return switch (limits.mode()) {
            case INFINITY -> List.of();
            case TIMEOUT -> {
                List<Timer.Task> timers = new CopyOnWriteArrayList<>();
                timers.add(after(limits.timeout(), () -> {
                    interruption.run();
                    timers.add(after(limits.timeout(), giveUp));
                }));
                yield timers;
            }
            case BRUTAL_KILL -> {
                interruption.run();
                yield List.of(after(BRUTAL_TIMEOUT, giveUp));
            }
        };
    }

    Timer.Task after(Duration delay, Runnable action) {
        return timer.after(delay, action, action); // a closed supervisor has no time left
    }
}
