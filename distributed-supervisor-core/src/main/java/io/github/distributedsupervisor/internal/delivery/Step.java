package io.github.distributedsupervisor.internal.delivery;

import java.util.function.Supplier;

/**
 * One kind of a listener's work, with a limit and a time before which no more of it begins. Its {@link ParallelReader} guards
 * it. Times are in nanoseconds.
 */
final class Step {

    static final long MILLI = 1_000_000;
    static final long AFTER_FAILURE = 1_000 * MILLI;

    final int most;

    private final ListenerParts parts;
    private final Changes changes;
    private int underWay;
    private long notBefore;
    private boolean alarmIsSet;

    Step(ListenerParts parts, Changes changes, int most, long firstPause) {
        this.parts = parts;
        this.changes = changes;
        this.most = most;
        pause(firstPause);
    }

    int underWay() {
        return underWay;
    }

    void pause(long nanos) {
        notBefore = parts.time().nanos() + nanos;
    }

    long restOfPause() {
        return notBefore - parts.time().nanos();
    }

    boolean mayBegin() {
        return underWay < most && isDueAfter(0);
    }

    /** If it is not, a change follows when it is. */
    boolean isDueAfter(long nanos) {
        long early = Math.max(nanos, restOfPause());
        if (early > 0 && !alarmIsSet) {
            alarmIsSet = true;
            changes.after(early, () -> alarmIsSet = false);
        }
        return early <= 0;
    }

    /** Runs work that blocks, and that returns what follows from it under the lock. */
    void begin(Supplier<Runnable> work) {
        parts.threads().execute(() -> {
            Runnable result = guarded(work);
            changes.now(() -> {
                underWay--;
                result.run();
            });
        });
        underWay++;
    }

    private Runnable guarded(Supplier<Runnable> work) {
        try {
            return work.get();
        } catch (Throwable e) {
            changes.warn(e);
            return () -> pause(AFTER_FAILURE); // a sweep hints again
        }
    }
}
