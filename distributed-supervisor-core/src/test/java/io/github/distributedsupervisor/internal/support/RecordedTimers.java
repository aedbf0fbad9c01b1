package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;

/** A scheduler that runs nothing itself, but hands each delayed action to a test. */
public final class RecordedTimers extends ScheduledThreadPoolExecutor {

    private final BiConsumer<Long, Runnable> receiver;

    private RecordedTimers(BiConsumer<Long, Runnable> receiver) {
        super(0, task -> null);
        this.receiver = receiver;
    }

    /** The receiver gets the delay in milliseconds, and the action. */
    public static Timer to(BiConsumer<Long, Runnable> receiver) {
        return new Timer(new RecordedTimers(receiver)).on(Runnable::run);
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable action, long delay, TimeUnit unit) {
        receiver.accept(unit.toMillis(delay), action);
        return super.schedule(() -> {}, delay, unit);
    }
}
