package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Commits a series of durable messages together, whose methods have no transaction and have changed only the state. The state
 * is captured after each, so a message that fails takes back no earlier one. No other turn comes in between. Used on the child's
 * thread only.
 */
public final class SharedCommit {

    /** A slower method probably calls another system. It commits alone, so that a crash repeats only one such call. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final InstanceParts parts;
    private final TurnChanges changes;
    private final Commits commits;
    private final TransactionQueue queue;

    private final List<Attempt> attempts = new ArrayList<>(0);
    private ChildChange change = ChildChange.NONE;

    SharedCommit(InstanceParts parts, TurnChanges changes, Commits commits, TransactionQueue queue) {
        this.parts = parts;
        this.changes = changes;
        this.commits = commits;
        this.queue = queue;
    }

    public int size() {
        return attempts.size();
    }

    /** Returns whether it has taken a message whose method has returned after this time. */
    boolean takes(Attempt attempt, long nanos) {
        if (nanos >= QUICK_NANOS || parts.ending().isRequested()) {
            return false;
        }
        try {
            change = change.then(changes.collect(true));
        } catch (Throwable e) { // its own commit meets that again, and blames only this message
            parts.ending().reportIfFatal(e);
            return false;
        }
        attempts.add(attempt);
        return true;
    }

    /** Commits what it has taken. Returns null, or the failure that has ended the instance. */
    @Nullable
    Throwable commit() {
        if (attempts.isEmpty()) {
            return null;
        }
        List<Attempt> taken = List.copyOf(attempts);
        ChildChange collected = change;
        attempts.clear();
        change = ChildChange.NONE;
        RowCommit row = new RowCommit(parts, changes, commits, taken) {
            @Override
            ChildChange collect() {
                return collected;
            }
        };
        Transactions.Boundary boundary =
                Objects.requireNonNull(parts.link().transactions()).afterMethod();
        queue.awaitToFinish(boundary.gate());
        Throwable failure = new TransactionDriver(parts.name(), boundary, row)
                .commit(() -> {})
                .failure();
        queue.release();
        taken.forEach(attempt -> attempt.ended(failure));
        if (failure != null) {
            failed(taken.get(0), failure);
        }
        return failure;
    }

    /** The note uses up no attempt. It lets the next instance commit each message alone, and so find the cause. */
    private void failed(Attempt first, Throwable failure) {
        String why = "has not confirmed the commit of several messages: " + LogText.explain(failure);
        parts.ending().reportIfFatal(failure);
        parts.ending().end(failure, InstanceEnd.of(TurnRules.Instance.NEW_AFTER_PAUSE, InstanceEnd.Warning.NONE));
        parts.link().setBack(why);
        if (!parts.ending().wasInterrupted() && parts.owner().outage() == null) {
            String cause = RetryRules.ITS_RECEIVER + why;
            first.failed(new Attempt.Failure(TurnRules.End.TRANSIENT_FAILURE, failure, cause, true), false);
        }
    }
}
