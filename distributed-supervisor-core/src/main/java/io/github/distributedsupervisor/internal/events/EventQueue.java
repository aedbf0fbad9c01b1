package io.github.distributedsupervisor.internal.events;

import io.github.distributedsupervisor.internal.child.Reception;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.EventRows;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Reads the events of one listener in batches, runs them within its limits, and deletes the finished ones together. Each change ends
 * in {@link #advance}, which begins what can begin. Any thread.
 */
final class EventQueue {

    private static final Logger LOG = LogText.logger(EventQueue.class);

    private static final int BATCH = 200;
    private static final long MILLI = 1_000_000;

    /** While events keep coming, reads and deletions wait for a moment, so that more of them share a statement. */
    private static final long READ_PAUSE = 10 * MILLI;

    private static final long DELETE_PAUSE = 50 * MILLI;

    /** An event that has waited longer is read again, because an operator may have paused its listener or discarded it. */
    private static final long FRESH = 1_000 * MILLI;

    private static final long AFTER_FAILURE = 1_000 * MILLI;

    /** If an event killed the node sooner after a failover, the whole listener would be quarantined instead of that event. */
    private static final long AFTER_FAILOVER = 3_000 * MILLI;

    private final ListenerParts parts;
    private final EventRows rows;
    private final EventDelivery delivery;
    private final LimitedWarnings warnings;
    private final int batch;

    // guarded by this object; times are in nanoseconds
    private final ReadyEvents ready;
    private final List<StoredMessage> finished = new ArrayList<>();
    private final Set<Thread> threads = new HashSet<>();

    /** The events that a read must leave out. An id goes only when the change of its row has committed. */
    private final Set<Long> known = new HashSet<>();

    /** Those that may have been running when the last host was lost. */
    private final Set<Long> suspects = new HashSet<>();

    private final Step reads;
    private final Step runs;
    private final Step deletions;
    private long failedOverAt;
    private boolean mayHaveMore;
    private volatile Stage stage = Stage.OPEN;

    private enum Stage {
        OPEN,
        FINISHING,
        INTERRUPTED,
        OVER
    }

    /** One kind of work, with a limit and a time before which no more of it begins. */
    private final class Step {
        final int most;
        int underWay;
        long notBefore;
        boolean alarmIsSet;

        Step(int most, long firstPause) {
            this.most = most;
            pause(firstPause);
        }

        void pause(long nanos) {
            notBefore = parts.time().nanos() + nanos;
        }

        boolean mayBegin() {
            long early = notBefore - parts.time().nanos();
            if (underWay < most && early > 0 && !alarmIsSet) {
                alarmIsSet = true;
                after(early, () -> alarmIsSet = false);
            }
            return underWay < most && early <= 0;
        }

        /** @param work blocks, and returns what follows from it */
        void begin(Supplier<Runnable> work) {
            parts.threads().execute(() -> {
                Runnable result = guarded(work);
                change(() -> {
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
                warn(e);
                return () -> pause(AFTER_FAILURE); // a sweep hints again
            }
        }
    }

    EventQueue(ListenerParts parts) {
        Reception reception =
                parts.host().receptionOf(parts.name(), parts.table().policies());
        this.parts = parts;
        this.ready = new ReadyEvents(parts.type().concurrency());
        this.rows = parts.table().events();
        this.warnings = new LimitedWarnings(LOG, parts.time(), 1, Duration.ofMinutes(1));
        this.delivery = new EventDelivery(parts, reception, () -> stage == Stage.INTERRUPTED);
        this.batch = BATCH + parts.type().concurrency();
        this.failedOverAt = reception.failedOverAt();
        this.reads = new Step(1, failedOverAt > 0 ? AFTER_FAILOVER : 0);
        this.runs = new Step(
                parts.type().concurrency(),
                reception.followsRest() ? 0 : parts.type().interval().toNanos());
        this.deletions = new Step(1, 0);
        reception.forgetFailover();
    }

    void hinted() {
        change(() -> mayHaveMore = true);
    }

    private synchronized void change(Runnable change) {
        change.run();
        notifyAll();
        try {
            advance();
        } catch (RejectedExecutionException e) {
            LOG.debug("the supervisor of child '{}' is closed", parts.name(), e);
        }
    }

    private void after(long nanos, Runnable change) {
        parts.services().timer().after(Duration.ofNanos(nanos), () -> change(change), () -> {});
    }

    private void advance() {
        ready.removeOlder(parts.time().nanos() - FRESH).forEach(this::readAgain);
        while (stage == Stage.OPEN && ready.hasNext() && runs.mayBegin()) {
            begin(ready.next());
        }
        // while nothing can be deleted, each further run might have to be repeated
        if (stage == Stage.OPEN
                && mayHaveMore
                && ready.untried() < batch / 2
                && known.size() < 5 * batch
                && reads.mayBegin()) {
            Set<Long> except = Set.copyOf(known);
            mayHaveMore = false;
            boolean withRetries = ready.retries() < batch / 2;
            reads.begin(() -> read(except, withRetries));
        }
        if (stage != Stage.OVER && !finished.isEmpty() && deletions.mayBegin()) {
            List<StoredMessage> events = List.copyOf(finished);
            deletions.begin(() -> delete(events));
        }
    }

    private Runnable read(Set<Long> except, boolean withRetries) {
        List<StoredMessage> events = new ArrayList<>(rows.due(parts.name(), except, withRetries, batch));
        if (events.size() == batch && events.stream().allMatch(event -> event.failure() != null)) {
            events.addAll(rows.due(parts.name(), except, false, batch)); // retries keep their low ids
        }
        return () -> {
            for (StoredMessage event : events) {
                known.add(event.id());
                ready.add(event, parts.time().nanos());
                if (event.dueSince() < failedOverAt) {
                    suspects.add(event.id());
                }
            }
            failedOverAt = 0;
            mayHaveMore |= events.size() >= batch;
            reads.pause(events.size() > 1 && events.size() < batch ? READ_PAUSE : 0);
        };
    }

    private Runnable delete(List<StoredMessage> events) {
        rows.delete(events);
        return () -> {
            finished.subList(0, events.size()).clear();
            events.forEach(event -> known.remove(event.id()));
            deletions.pause(events.size() < batch ? DELETE_PAUSE : 0);
        };
    }

    private void begin(StoredMessage event) {
        boolean suspected = suspects.remove(event.id());
        runs.pause(parts.type().interval().toNanos());
        runs.begin(() -> {
            EventDelivery.Result result = attempt(event, suspected);
            return () -> ended(event, result);
        });
    }

    private void readAgain(StoredMessage event) {
        known.remove(event.id());
        mayHaveMore = true;
    }

    private void ended(StoredMessage event, EventDelivery.Result result) {
        ready.ended(event);
        switch (result) {
            case FINISHED -> finished.add(event);
            case NO_LONGER_DUE -> known.remove(event.id());
            case DUE_AGAIN -> readAgain(event);
            case UNCHANGED -> after(AFTER_FAILURE, () -> readAgain(event));
        }
    }

    private EventDelivery.Result attempt(StoredMessage event, boolean suspected) {
        synchronized (this) {
            threads.add(Thread.currentThread());
        }
        try {
            return delivery.attempt(event, suspected);
        } catch (Throwable e) {
            warn(e);
            return EventDelivery.Result.UNCHANGED;
        } finally {
            synchronized (this) {
                threads.remove(Thread.currentThread());
            }
            Thread.interrupted();
        }
    }

    private void warn(Throwable failure) {
        warnings.warn("child '" + parts.name() + "' cannot read or change its events: " + LogText.explain(failure));
    }

    /** Returns when no method runs, because only then may another node take the listener. Passes an interruption on to them. */
    void stop(boolean atOnce) {
        List<StoredMessage> last = awaitMethods(atOnce);
        try {
            if (!last.isEmpty() && parts.host().outage() == null) {
                rows.delete(last);
            }
        } catch (RuntimeException e) {
            warn(e);
        }
    }

    private synchronized List<StoredMessage> awaitMethods(boolean atOnce) {
        stage = atOnce ? Stage.INTERRUPTED : Stage.FINISHING;
        while (runs.underWay > 0) {
            if (stage == Stage.INTERRUPTED) {
                threads.forEach(Thread::interrupt);
            }
            try {
                wait(TimeUnit.NANOSECONDS.toMillis(AFTER_FAILURE));
            } catch (InterruptedException e) {
                stage = Stage.INTERRUPTED;
            }
        }
        stage = Stage.OVER;
        return List.copyOf(finished);
    }
}
