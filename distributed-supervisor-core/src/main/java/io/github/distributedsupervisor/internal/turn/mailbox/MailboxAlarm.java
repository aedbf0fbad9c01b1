package io.github.distributedsupervisor.internal.turn.mailbox;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Tells a mailbox when a call that may still wait in it must be refused. It is set only for the earliest call, so calls with
 * the same timeout set it once in that time. Guarded by the mailbox.
 */
public final class MailboxAlarm {

    /** Each alarm visits all messages, so the calls of this time are refused together. */
    private static final long SHORTEST_MILLIS = 5;

    private final Timer timer;
    private final Time time;
    private Timer.@Nullable Task planned;
    private long atNanos;

    public MailboxAlarm(Timer timer, Time time) {
        this.timer = timer;
        this.time = time;
    }

    void ringBy(long nanos, LongConsumer refuseLate) {
        if (planned == null || nanos - atNanos < 0) {
            cancel();
            atNanos = nanos;
            long millis = Math.max(SHORTEST_MILLIS, TimeUnit.NANOSECONDS.toMillis(nanos - time.nanos()) + 1);
            planned = timer.after(millis, () -> refuseLate.accept(time.nanos()));
        }
    }

    void cancel() {
        if (planned != null) {
            planned.cancel();
            planned = null;
        }
    }
}
