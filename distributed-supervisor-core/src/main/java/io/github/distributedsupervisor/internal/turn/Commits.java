package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.HeldAnswers;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Decides what one instance saves, and lets its answers wait for that. A plain child saves only what it asks for, and the ends of
 * its runs. A durable one saves each turn that has changed something, and a turn that has only read waits for the changes that it
 * has seen. Used on the child's thread only, except where noted.
 */
public final class Commits {

    /** For an answer that need not wait. */
    public static final CompletableFuture<Checkpoint> NOTHING_TO_SAVE =
            CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);

    public final HeldAnswers held;

    private final InstanceParts parts;
    private final Ending ending;
    private final TurnChanges changes;

    /** Has the state that was committed last. Only an instance that has woken knows that its first state is confirmed. */
    private ChildChange committed = ChildChange.NONE;

    /** The last commit that answers wait for. It completes when the earlier ones are confirmed too. */
    private volatile CompletableFuture<Checkpoint> last = NOTHING_TO_SAVE;

    /** The last commit that has changed reminders, or ended a run. */
    private CompletableFuture<Checkpoint> lastWithRuns = NOTHING_TO_SAVE;

    /** The last save of a durable child ahead of a turn, if no commit has followed it. */
    private @Nullable CompletableFuture<Checkpoint> ahead;

    /** The commit of the termination, for which the last answers wait; null until one does. */
    private @Nullable CompletableFuture<Checkpoint> termination;

    private long saves;

    Commits(InstanceParts parts, TurnChanges changes) {
        this.parts = parts;
        this.ending = parts.ending();
        this.changes = changes;
        ProcessServices services = parts.services();
        this.held = new HeldAnswers(parts.mailbox(), services.timer(), services.time(), parts.thread()::wake);
    }

    /** Notes a state that the store has before the first turn, so that a turn which only reads it saves nothing. */
    public void beginWith(ChildChange stored) {
        committed = stored;
        last = CompletableFuture.completedFuture(Checkpoint.STORED);
    }

    /** Commits what the turns have changed. A child that terminates itself commits its last turns together with its end. */
    CompletableFuture<Checkpoint> commitChanges() {
        return ending.terminates()
                ? termination()
                : commit(changes.collect(parts.child().isDurable()));
    }

    CompletableFuture<Checkpoint> commit(ChildChange change) {
        CompletableFuture<Checkpoint> commit = parts.child().isDurable() ? commitDurable(change) : commitPlain(change);
        if (change.changesRuns()) {
            lastWithRuns = commit;
        }
        return commit;
    }

    private CompletableFuture<Checkpoint> commitPlain(ChildChange change) {
        if (change.terminates() || change.state() != null) {
            return saveAhead(change);
        }
        return change.isEmpty() ? NOTHING_TO_SAVE : parts.link().save(change, Confirmation.NONE);
    }

    private CompletableFuture<Checkpoint> commitDurable(ChildChange change) {
        boolean sameState = !change.terminates() && change.hasStateOf(committed) && !last.isCompletedExceptionally();
        if (sameState && !change.changesRuns() && (ahead == null || isStored(ahead))) {
            return last;
        }
        CompletableFuture<Checkpoint> earlier = last;
        committedElsewhere(change, parts.link().save(sameState ? change.withoutState() : change, Confirmation.CLUSTER));
        if (!earlier.isDone()) { // a record has all earlier changes
            var unused = last.thenAcceptAsync(earlier::complete, Runnable::run);
        }
        return last;
    }

    private static boolean isStored(CompletableFuture<Checkpoint> save) {
        return !save.isCompletedExceptionally() && save.getNow(null) == Checkpoint.STORED;
    }

    /** Notes a change that the host or a transaction saves, after all earlier ones. */
    void committedElsewhere(ChildChange change, CompletableFuture<Checkpoint> done) {
        saves++;
        committed = change;
        ahead = null;
        last = done;
        byte[] receipts = change.receipts();
        if (receipts != null) {
            var unused = done.thenRunAsync(() -> changes.confirmed(receipts), Runnable::run);
        }
    }

    /** Saves what callbacks and advice have changed after the commit of a transaction, which is usually nothing. */
    CompletableFuture<Checkpoint> afterTransaction(boolean otherReceipt) {
        if (ending.isTerminationDecided()) {
            termination = orUnknown(last, otherReceipt ? commit(changes.termination()) : last);
            return termination;
        }
        try {
            CompletableFuture<Checkpoint> ofTransaction = last;
            return orUnknown(ofTransaction, ending.crashed() ? last : commitChanges());
        } catch (Throwable e) {
            ending.crash(e);
            return last;
        }
    }

    /** The failure of a second write must not tell the caller that nothing is saved. */
    @SuppressWarnings("ReferenceEquality") // the same future means that there was no second write
    private static CompletableFuture<Checkpoint> orUnknown(
            CompletableFuture<Checkpoint> first, CompletableFuture<Checkpoint> second) {
        return second == first
                ? first
                : second.exceptionallyComposeAsync(
                        failure -> CompletableFuture.failedFuture(
                                new IllegalStateException(FailureText.messageOf(failure))),
                        Runnable::run);
    }

    /** Saves a change ahead of its turn. It stays, whatever becomes of the turn. */
    public CompletableFuture<Checkpoint> saveAhead(ChildChange change) {
        CompletableFuture<Checkpoint> save = parts.link().save(change, Confirmation.CLUSTER);
        saves++;
        ahead = parts.child().isDurable() ? save : null;
        return save;
    }

    private CompletableFuture<Checkpoint> termination() {
        termination = termination == null ? new CompletableFuture<>() : termination;
        return termination;
    }

    /**
     * Commits the end for good, with the receipts that the tombstone will keep. The last answers wait for that. Otherwise
     * the child could come back after the loss of its node, although its caller was told that it has ended.
     */
    public CompletableFuture<Checkpoint> commitTermination() {
        if (ending.isTerminationDecided()) {
            return termination(); // a transaction has committed it
        }
        ending.decideTermination();
        CompletableFuture<Checkpoint> awaited = termination();
        var unused = commit(changes.collect(false).then(changes.termination()))
                .whenCompleteAsync(
                        (where, failure) -> {
                            if (failure == null) {
                                awaited.complete(where);
                            } else {
                                awaited.completeExceptionally(failure);
                            }
                        },
                        Runnable::run);
        return awaited;
    }

    /** Completes when the answers have left that wait for the commits so far. */
    public CompletableFuture<@Nullable Void> settled() {
        CompletableFuture<@Nullable Void> settled = new CompletableFuture<>();
        if (termination != null && !ending.terminates()) {
            termination.completeExceptionally(new IllegalStateException("the child has crashed before its end"));
        }
        held.releaseAfter(last, failure -> settled.complete(null));
        return settled;
    }

    /** Tells all who wait for a commit that it may be lost. Can be called on any thread. */
    public void giveUp(String why) {
        Throwable failure = new IllegalStateException(why);
        last.completeExceptionally(failure);
        held.giveUp(failure);
    }

    /** How many saves this durable instance has begun. */
    long count() {
        return saves;
    }

    /** Whether the reminders and the ends of runs that were committed are saved. */
    public boolean haveSavedRuns() {
        return lastWithRuns.isDone() && !lastWithRuns.isCompletedExceptionally();
    }

    /** Can be called on any thread. */
    public boolean areUnderWay() {
        return !last.isDone();
    }
}
