package io.github.distributedsupervisor.internal.turn.mailbox;

import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The answers and stream elements of one instance that wait for a commit. They leave in their order. Their memory counts
 * like that of the mailbox, and an answer goes when its caller has gone. Any thread.
 */
public final class HeldAnswers {

    private static final long LOOK_MILLIS = 250;

    /** The caller gets its own timeout first, which says more. */
    private static final long GRACE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** Something that may leave only when the changes behind it are saved. */
    public interface Answer {

        /** Sends the answer, or with a failure why its commit is not certain. Runs no code of the application. */
        void release(@Nullable Throwable failure);

        /** Called on the child's thread, before it is held. */
        default long bytes() {
            return 0;
        }

        default boolean isExpired(long nowNanos) {
            return false;
        }
    }

    private record Held(CompletableFuture<?> commit, Answer answer, long bytes) {}

    private final Mailbox mailbox;
    private final Timer timer;
    private final Time time;
    private final Runnable wake;

    /** Created on first use, because only durable and terminating children hold answers. */
    private @Nullable Deque<Held> held;

    private volatile long bytes;
    private boolean looks;
    private boolean childWaits;

    /** @param wake lets the child go on after {@link #areTooLarge} */
    public HeldAnswers(Mailbox mailbox, Timer timer, Time time, Runnable wake) {
        this.mailbox = mailbox;
        this.timer = timer;
        this.time = time;
        this.wake = wake;
    }

    /** Releases an answer when a commit is confirmed or has failed, and all earlier answers have left. */
    @SuppressWarnings("ReferenceEquality") // the same commit is meant
    public void releaseAfter(CompletableFuture<?> commit, Answer answer) {
        if (commit.isDone() && isEmpty()) {
            answer.release(failureOf(commit));
            return;
        }
        long size = answer.bytes();
        boolean first;
        synchronized (this) {
            held = held == null ? new ArrayDeque<>() : held;
            first = held.isEmpty() || held.getLast().commit() != commit;
            held.add(new Held(commit, answer, size));
            count(size);
            lookLater();
        }
        if (first) {
            var unused = commit.whenCompleteAsync((where, failure) -> releaseCommitted(), Runnable::run);
        }
    }

    private synchronized boolean isEmpty() {
        return held == null || held.isEmpty();
    }

    private void releaseCommitted() {
        List<Held> done = new ArrayList<>();
        synchronized (this) {
            while (held != null && !held.isEmpty() && held.element().commit().isDone()) {
                done.add(held.remove());
            }
        }
        release(done, each -> failureOf(each.commit()));
    }

    private static @Nullable Throwable failureOf(CompletableFuture<?> done) {
        return done.isCompletedExceptionally()
                ? done.handleAsync((where, failure) -> failure, Runnable::run).getNow(null)
                : null;
    }

    /** Tells all who wait that the changes behind their answers may be lost. */
    public void giveUp(Throwable why) {
        release(take(each -> true), each -> each.commit().isDone() ? failureOf(each.commit()) : why);
    }

    private synchronized void lookLater() {
        if (!looks && !isEmpty()) {
            looks = true;
            timer.after(LOOK_MILLIS, this::releaseExpired);
        }
    }

    private void releaseExpired() {
        long now = time.nanos() - GRACE_NANOS;
        List<Held> expired = take(each -> each.answer().isExpired(now));
        synchronized (this) {
            looks = false;
            lookLater();
        }
        release(expired, each -> new TimeoutException("its caller no longer waits"));
        releaseCommitted();
    }

    private synchronized List<Held> take(Predicate<Held> which) {
        List<Held> taken = new ArrayList<>();
        if (held != null) {
            held.removeIf(each -> which.test(each) && taken.add(each));
        }
        return taken;
    }

    private void release(List<Held> answers, Function<Held, @Nullable Throwable> failure) {
        boolean wakes;
        synchronized (this) {
            answers.forEach(each -> count(-each.bytes()));
            wakes = childWaits;
            childWaits = false;
        }
        answers.forEach(each -> each.answer().release(failure.apply(each)));
        if (wakes) {
            wake.run();
        }
    }

    private synchronized void count(long more) {
        bytes += more;
        mailbox.count(more);
    }

    /** Whether the child must take no further message until some answers have left. */
    public boolean areTooLarge() {
        if (bytes == 0) {
            return false;
        }
        synchronized (this) {
            childWaits = bytes > 0 && mailbox.exceedsMemory();
            return childWaits;
        }
    }
}
