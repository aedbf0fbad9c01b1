package io.github.distributedsupervisor.internal.records.rows;

import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Finds out whether a store answers, with a small request. While it does not, the request is repeated. Any thread; the
 * listener is called without a lock.
 */
public final class StoreProbe {

    private static final Logger LOG = LogText.logger(StoreProbe.class);

    /** If a small request has no answer after this time, the store counts as unavailable. */
    private static final long ANSWER_MILLIS = 2_000;

    private static final long ASK_AGAIN_MILLIS = 500;
    /** The time between two checks doubles with so many calls that hang. */
    private static final int CALLS_FOR_DOUBLING = 8;

    private static final BackOff CHECKS = BackOff.doubling(ASK_AGAIN_MILLIS, Long.MAX_VALUE);
    /** A name that no child has. Loading it is the small request that checks whether the store answers. */
    private static final List<String> NO_CHILD = List.of("distributed-supervisor-nobody");

    private final String node;
    private final Time time;
    private final RowTable table;
    private final StoreCalls calls;
    private final Listener listener;
    private final List<CompletableFuture<@Nullable Throwable>> questions = new ArrayList<>();
    private boolean asksAgain;
    /** Null while the store answers. */
    private @Nullable Outage outage;

    private long heardMillis;
    /** When the last check ended. */
    private long checkedMillis;

    /** Why the store does not answer, and since when. */
    public record Outage(Throwable cause, long sinceMillis) {}

    /** Gets the results of the checks. */
    interface Listener {

        /** The store has not answered. Called before those who have asked get this result. */
        void failed();

        /** A check has ended, whatever its result. */
        void checked();
    }

    /** @param node this node, for the log */
    StoreProbe(String node, RowTable table, StoreCalls calls, Time time, Listener listener) {
        this.node = node;
        this.table = table;
        this.calls = calls;
        this.time = time;
        this.listener = listener;
        this.heardMillis = time.millis();
        this.checkedMillis = heardMillis;
    }

    /**
     * Checks whether the store answers, by loading a name that no child has. Only one check runs at a time. Completes
     * with the failure, or with null when the store answers. While the store hangs, most calls get the last failure at
     * once, so that not each of them blocks a thread.
     */
    public CompletableFuture<@Nullable Throwable> ask() {
        CompletableFuture<@Nullable Throwable> answer = new CompletableFuture<>();
        synchronized (this) {
            if (questions.isEmpty() && isTooEarly()) {
                return CompletableFuture.completedFuture(
                        Objects.requireNonNull(outage).cause());
            }
            questions.add(answer);
            if (questions.size() > 1) {
                return answer;
            }
        }
        calls.call(ANSWER_MILLIS, () -> table.load(NO_CHILD), (found, failure) -> answered(failure));
        return answer;
    }

    private void answered(@Nullable Throwable failure) {
        List<CompletableFuture<@Nullable Throwable>> asked;
        boolean again = false;
        synchronized (this) {
            checkedMillis = time.millis();
            asked = List.copyOf(questions);
            questions.clear();
            if (failure == null) {
                setAvailable();
            } else {
                setUnavailable(failure);
                again = !asksAgain;
                asksAgain = true;
            }
        }
        if (failure != null) {
            listener.failed();
        }
        asked.forEach(each -> each.complete(failure));
        if (again) {
            askAgainLater();
        }
        listener.checked();
    }

    /**
     * Returns the time until the next check. A call that hangs blocks its thread, so the time grows with the number of
     * calls that have not returned.
     */
    static long askAgainMillis(int callsUnderWay) {
        return CHECKS.millis(callsUnderWay / CALLS_FOR_DOUBLING);
    }

    /** Whether the store did not answer and must not be asked again yet. */
    private boolean isTooEarly() {
        long since = time.millis() - checkedMillis;
        return outage != null && since < askAgainMillis(calls.underWay()) - ASK_AGAIN_MILLIS;
    }

    private void askAgainLater() {
        calls.timer().after(ASK_AGAIN_MILLIS, this::askAgain);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the listener gets the result
    private void askAgain() {
        synchronized (this) {
            if (isTooEarly()) {
                askAgainLater();
                return;
            }
            asksAgain = false;
        }
        if (isUnavailable()) {
            ask();
        }
    }

    private void setAvailable() {
        heardMillis = time.millis();
        if (outage != null) {
            LOG.info("the store answers again; the records that it lacks are saved now");
            outage = null;
        }
    }

    private void setUnavailable(Throwable failure) {
        if (outage == null) {
            LOG.warn(
                    "the store of node {} does not answer; children keep running, and changes are saved"
                            + " when it answers again: {}",
                    node,
                    LogText.explain(failure));
        }
        outage = new Outage(failure, outage == null ? time.millis() : outage.sinceMillis());
    }

    /** Notes that the store has answered another call. */
    public synchronized void heard() {
        heardMillis = time.millis();
    }

    /** Null while the store answers. */
    public synchronized @Nullable Outage outage() {
        return outage;
    }

    /** Completes with the duration of the outage so far. Unless one is known, it checks first, and is empty if the store answers. */
    CompletableFuture<OptionalLong> outageMillis() {
        CompletableFuture<?> known = isUnavailable() ? CompletableFuture.completedFuture(true) : ask();
        return known.thenApplyAsync(
                checked -> {
                    Outage current = outage();
                    return current == null
                            ? OptionalLong.empty()
                            : OptionalLong.of(time.millis() - current.sinceMillis());
                },
                Runnable::run);
    }

    boolean isUnavailable() {
        return outage() != null;
    }

    /** Whether the store counts as available, but has not answered anything for this time. */
    synchronized boolean isSilentFor(long millis) {
        return outage == null && time.millis() - heardMillis > millis;
    }
}
