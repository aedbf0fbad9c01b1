package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;

/** Blocking work in the background that never runs twice at a time. Any thread. */
final class Chore {

    private static final Logger LOG = LogText.logger(Chore.class);
    private static final long LEAST_PAUSE_MILLIS = 100;
    private static final int FAILURES_UNTIL_WARNING = 5;

    private final String what;
    private final Setup setup;
    private final int pauseFactor;
    private final BooleanSupplier step;
    private final AtomicBoolean underWay = new AtomicBoolean();
    private int failures;

    /** @param possible whether a step may begin now */
    record Setup(Executor threads, Timer timer, Time time, BooleanSupplier possible) {}

    /**
     * Begins nothing yet.
     *
     * @param pauseFactor the pause between two steps, as a multiple of the time that the first has taken
     * @param step returns whether another one is to follow
     */
    Chore(String what, Setup setup, int pauseFactor, BooleanSupplier step) {
        this.what = what;
        this.setup = setup;
        this.pauseFactor = pauseFactor;
        this.step = step;
    }

    void begin() {
        if (!underWay.getAndSet(true)) {
            submit();
        }
    }

    private void submit() {
        try {
            setup.threads().execute(this::run);
        } catch (RejectedExecutionException e) {
            underWay.set(false);
        }
    }

    private void run() {
        long began = setup.time().millis();
        boolean more = false;
        try {
            more = setup.possible().getAsBoolean() && step.getAsBoolean();
            failures = 0;
        } catch (RuntimeException e) {
            if (++failures == FAILURES_UNTIL_WARNING) {
                LOG.warn("this node cannot {}, and keeps trying: {}", what, LogText.explain(e));
            }
            LOG.debug("cannot {}", what, e);
        } finally {
            if (more) {
                setup.timer()
                        .after(
                                Math.max(
                                        LEAST_PAUSE_MILLIS,
                                        pauseFactor * (setup.time().millis() - began)),
                                this::submit);
            } else {
                underWay.set(false);
            }
        }
    }
}
