package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.bridge.CommitOutcome;
import io.github.distributedsupervisor.internal.bridge.Job;
import io.github.distributedsupervisor.internal.calls.content.Thrown;
import io.github.distributedsupervisor.internal.topics.Publication;
import io.github.distributedsupervisor.internal.topics.PublishingInstance;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a durable child publishes to topics until its turn is saved, and lets it leave in its order. Used on the child's
 * thread only, except where noted.
 */
public final class TurnPublications implements Publication.Holder {

    /** After so long without a save, the subscribers are told of a gap. This bounds what an outage piles up. */
    private static final long LONGEST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final InstanceParts parts;
    private final HeldAnswers answers;

    /** Those that no commit covers yet. */
    private List<Held> collected = List.of();

    /** All that have not left. Created on first use, and guarded by this object. */
    private @Nullable Queue<Held> unsent;

    private @Nullable Work running;

    /** Null until the child publishes. */
    private @Nullable PublishingInstance instance;

    private static final class Held {
        final Publication publication;

        /** Null outside a turn. */
        final @Nullable Work turn;

        @Nullable
        CommitOutcome outcome;

        Held(Publication publication, @Nullable Work turn) {
            this.publication = publication;
            this.turn = turn;
        }
    }

    TurnPublications(InstanceParts parts, HeldAnswers answers) {
        this.parts = parts;
        this.answers = answers;
    }

    /** Called with each turn that begins to run, and with null when the thread leaves it. */
    void runs(@Nullable Work turn) {
        running = turn;
    }

    @Override
    public PublishingInstance instance() {
        instance = instance == null ? new PublishingInstance() : instance;
        return instance;
    }

    /** The state of a job is only its schedule, so its run publishes like a bean. */
    @Override
    public boolean holds() {
        return (running != null && parts.child().isDurable() && !(parts.child().get() instanceof Job)) || anyUnsent();
    }

    @Override
    public void hold(Publication publication) {
        Held held = new Held(publication, running);
        collected = collected.isEmpty() ? new ArrayList<>() : collected;
        collected.add(held);
        synchronized (this) {
            unsent = unsent == null ? new ArrayDeque<>() : unsent;
            unsent.add(held);
        }
    }

    boolean any() {
        return !collected.isEmpty();
    }

    void releaseAfter(CompletableFuture<?> commit) {
        if (any()) {
            answers.releaseAfter(
                    commit,
                    new Saving(take(each -> true), parts.services().time().nanos()));
        }
    }

    /**
     * Drops those of a turn that has failed, unless a transaction of their own has committed.
     *
     * @param instanceEnds whether the changes of other open turns are lost too
     */
    void failed(Work turn, boolean instanceEnds, @Nullable Throwable failure) {
        if (any()) {
            decide(
                    take(each -> instanceEnds || turn.equals(each.turn)),
                    isUnknownCommit(failure) ? CommitOutcome.UNKNOWN : CommitOutcome.ROLLED_BACK);
        }
    }

    private static boolean isUnknownCommit(@Nullable Throwable failure) {
        return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(Thrown.DEEPEST)
                .anyMatch(UnknownCommitException.class::isInstance);
    }

    /** Runs {@code onStop}, whose publications need no commit, but must not overtake those of the turns. */
    public void afterLastTurn(Runnable onStop) {
        if (any()) {
            decide(take(each -> true), parts.ending().crashed() ? CommitOutcome.ROLLED_BACK : CommitOutcome.UNKNOWN);
        }
        onStop.run();
        if (any()) {
            decide(take(each -> true), CommitOutcome.COMMITTED);
        }
    }

    /** See {@link PublishingInstance#end}. */
    public void end(boolean waits) {
        if (instance != null) {
            instance.end(waits);
        }
    }

    private synchronized boolean anyUnsent() {
        return unsent != null && !unsent.isEmpty();
    }

    private List<Held> take(Predicate<Held> which) {
        Map<Boolean, List<Held>> taken =
                collected.stream().collect(Collectors.partitioningBy(which, Collectors.toCollection(ArrayList::new)));
        collected = taken.getOrDefault(false, List.of());
        return taken.getOrDefault(true, List.of());
    }

    /** Any thread. */
    private synchronized void decide(List<Held> decided, CommitOutcome ofTurn) {
        for (Held held : decided) {
            CommitOutcome own = held.publication.ofTransaction();
            // Spring calls it a rollback when the commit fails that was sent together with the row
            held.outcome =
                    own == null || (ofTurn == CommitOutcome.UNKNOWN && own != CommitOutcome.COMMITTED) ? ofTurn : own;
        }
        while (unsent != null && !unsent.isEmpty() && unsent.element().outcome != null) {
            Held next = unsent.remove();
            next.publication.release(Objects.requireNonNull(next.outcome));
        }
    }

    /** The publications that wait for one commit. */
    private final class Saving implements HeldAnswers.Answer {

        private final List<Held> covered;
        private final long sinceNanos;

        Saving(List<Held> covered, long sinceNanos) {
            this.covered = covered;
            this.sinceNanos = sinceNanos;
        }

        @Override
        public void release(@Nullable Throwable failure) {
            decide(covered, failure == null ? CommitOutcome.COMMITTED : CommitOutcome.UNKNOWN);
        }

        @Override
        public long bytes() {
            return covered.stream().mapToLong(held -> held.publication.size()).sum();
        }

        @Override
        public boolean isExpired(long nowNanos) {
            return nowNanos - sinceNanos > LONGEST_NANOS;
        }
    }
}
