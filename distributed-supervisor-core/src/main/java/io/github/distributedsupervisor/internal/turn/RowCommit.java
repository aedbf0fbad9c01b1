package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Writes the change of one turn in its transaction, and holds the child's record from then until the outcome is known. Used on
 * the child's thread only.
 */
class RowCommit implements TransactionDriver.Party {

    private static final Logger LOG = LogText.logger(RowCommit.class);

    /** How long an open transaction waits for a change that the host has begun during its method. */
    private static final long HOST_MILLIS = 2_000;

    private final InstanceParts parts;
    private final TurnChanges changes;
    private final Commits commits;
    private final List<Attempt> received;
    private ChildChange change = ChildChange.NONE;
    private @Nullable HeldRecord record;

    /** Whether the row has another version than the one that this instance has confirmed last. */
    private boolean replaced;

    RowCommit(InstanceParts parts, TurnChanges changes, Commits commits, List<Attempt> received) {
        this.parts = parts;
        this.changes = changes;
        this.commits = commits;
        this.received = received;
    }

    @Override
    public @Nullable String shortLease() {
        return parts.owner().shortLeaseOf(parts.name());
    }

    @Override
    public Transaction begun(Transaction open) {
        return parts.child().maker.watch(open);
    }

    ChildChange collect() {
        return changes.collectWithEnd();
    }

    @Override
    public void write(Transaction open) {
        Attempt.deleteIn(open, received);
        change = collect();
        record = hold();
        replaced = !record.write(change, open);
        if (replaced) {
            throw new NotCommittedException("another node has taken the child, or the database has gone back");
        }
    }

    private HeldRecord hold() {
        CompletableFuture<HeldRecord> held = parts.link().hold();
        try {
            return held.get(HOST_MILLIS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException | ExecutionException | TimeoutException e) {
            if (!held.cancel(false)) {
                var unused = held.thenAcceptAsync(HeldRecord::release, Runnable::run);
            }
            if (e instanceof InterruptedException) {
                Thread.currentThread().interrupt();
            }
            throw new NotCommittedException("it is being stopped, or its node is still writing its row", e);
        }
    }

    @Override
    public void committed() {
        if (change.terminates()) {
            parts.ending().decideTermination();
        }
        commits.committedElsewhere(change, Objects.requireNonNull(record).committed());
    }

    @Override
    public void commitThrew(Throwable failure, TransactionOutcome soFar) throws Throwable {
        if (soFar.stage() == TransactionOutcome.Stage.COMMITTED) {
            parts.ending().reportIfFatal(failure);
            LOG.warn("a callback has failed after a transaction of child '{}' had committed", parts.name(), failure);
            return;
        }
        boolean unknown =
                soFar.written() && !Objects.requireNonNull(soFar.transaction()).wasRefused(failure);
        if (record != null && (unknown || replaced)) {
            record.giveUp();
        } else if (record != null) {
            record.release();
        }
        throw unknown ? new UnknownCommitException(LogText.explain(failure), failure) : failure;
    }
}
