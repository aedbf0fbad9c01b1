package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.support.Time;
import java.util.Collection;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;

/** Lets the parts of a node ask the {@link ReconcileLoop} for checks. Any thread. */
public final class Checks {

    final WorkQueue queue = new WorkQueue();
    private final Time time;
    private final int partitions;
    private final AtomicBoolean all = new AtomicBoolean(true);
    private final Runnable look;

    /** @param look starts a pass soon */
    public Checks(Time time, int partitions, Runnable look) {
        this.look = look;
        this.time = time;
        this.partitions = partitions;
    }

    /** Starts a pass soon, because members or partitions may have changed. */
    public void look() {
        look.run();
    }

    /** Checks all records soon. */
    public void all() {
        all.set(true);
        look();
    }

    /** Adds all partitions if that was asked for. On the thread of the loop, so that many requests cost no more. */
    void addAllIfAsked() {
        if (all.getAndSet(false)) {
            long now = time.millis();
            for (int partition = 0; partition < partitions; partition++) {
                queue.addPartition(partition, now, WorkQueue.Urgency.SOON);
            }
        }
    }

    /** Checks some names after this time, or earlier. */
    public void names(Collection<String> names, long afterMillis) {
        long at = time.millis() + afterMillis;
        names.forEach(name -> queue.addName(name, at, WorkQueue.Urgency.SOON));
        if (!names.isEmpty()) {
            look();
        }
    }

    /** Checks a name before all others, because a caller waits for its child. */
    void called(String name) {
        queue.addName(name, time.millis(), WorkQueue.Urgency.CALLED);
        look();
    }

    /** Checks the names at once that wait for at most this time. */
    void hurry(long withinMillis, Predicate<String> called) {
        queue.hurryNames(time.millis(), withinMillis, called);
        look();
    }

    void partitions(Collection<Integer> numbers, long afterMillis, WorkQueue.Urgency urgency) {
        long at = time.millis() + afterMillis;
        numbers.forEach(partition -> queue.addPartition(partition, at, urgency));
    }
}
