package io.github.distributedsupervisor.boot.once;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Work that an executor of the application does, at most once, while the caller waits. An executor may drop a task
 * without a word, so work that has not begun is offered again, with growing pauses.
 */
final class Handover {

    private static final long LOOK_MILLIS = 100;
    private static final long LOOKS_UNTIL_SECOND_OFFER = 10;

    private enum State {
        OFFERED,
        RUNNING,
        ENDED,
        WITHDRAWN
    }

    private final Runnable work;
    private State state = State.OFFERED;
    private @Nullable Thread worker;
    private boolean interrupted;

    Handover(Runnable work) {
        this.work = work;
    }

    /**
     * Waits until the work has ended. An interruption is passed on to it, and the waiting continues; otherwise the work
     * would go on while another node begins the next run.
     *
     * @param mayBegin when this becomes false before the work has begun, the work is withdrawn
     * @return false when the work was withdrawn
     */
    boolean await(Consumer<Runnable> executor, BooleanSupplier mayBegin) {
        try {
            executor.accept(this::work);
            long nextOffer = LOOKS_UNTIL_SECOND_OFFER;
            for (long looks = 1; staysOffered() && mayBegin.getAsBoolean(); looks++) {
                if (looks == nextOffer) {
                    nextOffer *= 2;
                    offerAgain(executor);
                }
            }
        } finally {
            withdrawOrAwaitEnd();
        }
        return hasEnded();
    }

    private void offerAgain(Consumer<Runnable> executor) {
        try {
            executor.accept(this::work);
        } catch (RejectedExecutionException full) {
            // the earlier offer may still wait in its queue
        }
    }

    private void work() {
        synchronized (this) {
            if (state != State.OFFERED) {
                return;
            }
            state = State.RUNNING;
            worker = Thread.currentThread();
            notifyAll();
        }
        try {
            work.run();
        } finally {
            synchronized (this) {
                state = State.ENDED;
                worker = null;
                if (interrupted) {
                    Thread.interrupted(); // it was meant for this work, not for the executor's next task
                }
                notifyAll();
            }
        }
    }

    private synchronized boolean staysOffered() {
        try {
            long end = System.nanoTime() + LOOK_MILLIS * 1_000_000;
            while (state == State.OFFERED && end - System.nanoTime() > 0) {
                wait(LOOK_MILLIS);
            }
            return state == State.OFFERED;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private synchronized void withdrawOrAwaitEnd() {
        if (state == State.OFFERED) {
            state = State.WITHDRAWN;
        }
        while (state == State.RUNNING) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
                if (worker != null) {
                    worker.interrupt();
                }
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized boolean hasEnded() {
        return state == State.ENDED;
    }
}
