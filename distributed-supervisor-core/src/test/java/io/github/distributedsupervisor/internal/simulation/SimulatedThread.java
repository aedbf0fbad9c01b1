package io.github.distributedsupervisor.internal.simulation;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.AbstractExecutorService;
import java.util.concurrent.Callable;
import java.util.concurrent.Delayed;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A thread of a simulated process. Runs one task after the other, and none while the process is paused. */
final class SimulatedThread extends AbstractExecutorService implements ScheduledExecutorService {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final Deque<Runnable> tasks = new ArrayDeque<>();
    private boolean awake;
    private boolean refusesNext;
    private long nextDelay;

    SimulatedThread(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
    }

    @Override
    public void execute(Runnable task) {
        if (refusesNext) {
            refusesNext = false;
            throw new OutOfMemoryError("simulated");
        }
        if (nextDelay > 0) {
            simulation.after(nextDelay, () -> execute(task));
            nextDelay = 0;
        } else {
            tasks.add(task);
            wake(0);
        }
    }

    /** Lets the next task arrive late, like a slow answer. The others do not wait for it. */
    void delayNextTask(long millis) {
        nextDelay = millis;
    }

    void refuseNextTask() {
        refusesNext = true;
    }

    /** Runs no task for this time, as if its last task took so long. */
    void stall(long millis) {
        awake = true;
        simulation.after(millis, this::run);
    }

    /** Runs the waiting tasks after a delay. */
    void wake(long delay) {
        if (!awake && !tasks.isEmpty()) {
            awake = true;
            simulation.after(delay, this::run);
        }
    }

    private void run() {
        awake = false;
        while (!tasks.isEmpty() && node.works()) {
            simulation.countStep();
            tasks.remove().run();
        }
    }

    @Override
    public ScheduledFuture<?> schedule(Runnable command, long delay, TimeUnit unit) {
        Timer timer = new Timer();
        simulation.after(Math.max(0, unit.toMillis(delay)), () -> {
            if (!timer.isCancelled()) {
                tasks.add(command);
                if (!awake) {
                    run();
                }
            }
        });
        return timer;
    }

    @Override
    @SuppressWarnings("unchecked") // no caller uses the result
    public <V> ScheduledFuture<V> schedule(Callable<V> callable, long delay, TimeUnit unit) {
        return (ScheduledFuture<V>) schedule((Runnable) new FutureTask<>(callable), delay, unit);
    }

    @Override
    public ScheduledFuture<?> scheduleWithFixedDelay(Runnable command, long initialDelay, long delay, TimeUnit unit) {
        return schedule(
                () -> {
                    command.run();
                    scheduleWithFixedDelay(command, delay, delay, unit);
                },
                initialDelay,
                unit);
    }

    /** Stands for a scheduled task, so that callers can cancel it. Never runs itself. */
    private static final class Timer extends FutureTask<@Nullable Object> implements ScheduledFuture<@Nullable Object> {
        Timer() {
            super(() -> null);
        }

        @Override
        public long getDelay(TimeUnit unit) {
            throw new UnsupportedOperationException();
        }

        @Override
        public int compareTo(Delayed other) {
            throw new UnsupportedOperationException();
        }
    }

    // ---- not needed

    @Override
    public ScheduledFuture<?> scheduleAtFixedRate(Runnable command, long initialDelay, long period, TimeUnit unit) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void shutdown() {}

    @Override
    public List<Runnable> shutdownNow() {
        return List.of();
    }

    @Override
    public boolean isShutdown() {
        return node.over();
    }

    @Override
    public boolean isTerminated() {
        return node.over();
    }

    @Override
    public boolean awaitTermination(long timeout, TimeUnit unit) {
        return true;
    }
}
