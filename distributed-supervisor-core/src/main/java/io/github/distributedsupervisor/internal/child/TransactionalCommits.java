package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.state.ChildChange;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.DatabaseExceptions;
import io.github.distributedsupervisor.internal.transactions.DurableClasses;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.transactions.Permits;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.internal.transactions.Transactions;
import io.github.distributedsupervisor.internal.transactions.Transactions.Boundary;
import io.github.distributedsupervisor.internal.transactions.UnknownCommitException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The commit policy of a transactional child. A turn whose method has a transaction writes its change in that one. Other
 * turns save like those of a durable child. {@code docs/design/transactions.md} has the rules. Used on the child's thread
 * only, except where noted.
 */
final class TransactionalCommits implements CommitPolicy {

    final TransactionQueue queue;

    /** Null when the database has no durable messages. */
    final @Nullable MessageInbox inbox;

    private final InstanceParts parts;
    private final InstanceState state;
    private final Transactions transactions;
    private final Class<?> type;
    private final CommitPolicy.Durable saves;
    private @Nullable Runnable endOfWatch;

    // about the current turn
    private @Nullable Boundary boundary;
    private @Nullable TransactionOfTurn transaction;
    private byte @Nullable [] stateBefore;
    private @Nullable StoredMessage received;

    /** Inserts the durable messages that were sent without a transaction. They stay while their turn is open. */
    private final List<Runnable> outgoing = new ArrayList<>(0);

    /** Throws an exception when the child may not start. */
    TransactionalCommits(InstanceParts parts, InstanceState state) {
        this.parts = parts;
        this.state = state;
        this.type = parts.child().classOf(parts.child().get());
        String why = DurableClasses.whyNotAtomic(type);
        if (why != null) {
            throw new IllegalStateException(why + ". Remove reentrant = true");
        }
        this.transactions = parts.owner().owner().transactions();
        this.saves = new CommitPolicy.Durable(parts.owner());
        this.queue = new TransactionQueue(parts);
        MessageTable messages = transactions.messages();
        this.inbox = messages == null ? null : new MessageInbox(parts, messages);
        transactions.check(parts.child().get(), type);
    }

    // ---- before the method

    /** Whether a turn may begin now. Otherwise the {@link #queue} wakes the child. */
    boolean mayBegin(@Nullable Method method) {
        boundary = method == null ? null : transactions.boundaryOf(parts.child().get(), type, method);
        Permits needed = boundary == null ? null : boundary.permits();
        return queue.passes(needed);
    }

    /** Prepares a turn. Returns null unless its transaction could not begin now. */
    @Nullable
    Setback begin(Work work) {
        received = work.durableMessage();
        CurrentChild.collect(outgoing);
        if (boundary == null) {
            stateBefore = received == null ? null : state.lastOrCurrent();
            watch(work.method());
            return null;
        }
        String outage = parts.owner().owner().outage();
        if (outage != null) {
            return told(new Setback(
                    "has executed nothing, because the database does not answer: " + outage, Setback.Effect.NONE));
        }
        stateBefore = state.lastOrCurrent();
        transaction = new TransactionOfTurn(parts, saves, boundary, received);
        return null;
    }

    Setback notBegun(Throwable failure) {
        return told(new Setback(
                "has executed nothing, because it cannot begin a transaction: " + LogText.explain(failure),
                Setback.Effect.NONE));
    }

    /** See {@link Transactions#readLatest}. */
    Runnable readLatest() {
        return transactions.readLatest(parts.name());
    }

    /** Has SQL reported that the child commits by itself, until {@link #end}. */
    void watch(@Nullable Method method) {
        endOfWatch = transactions.watch(parts.name(), type, method);
    }

    /** Null when the method of the current turn has none. */
    @Nullable
    TransactionOfTurn transaction() {
        return transaction;
    }

    /** Goes on as with a method without a transaction. */
    void forgetTransaction() {
        transaction = null;
        queue.release();
    }

    /** Whether the turn has a transaction, or needs a short one after its method for its durable messages. */
    boolean endsInTransaction() {
        return transaction != null || received != null || !outgoing.isEmpty();
    }

    // ---- after the method

    /**
     * Whether an exception is no fault of the child.
     *
     * @param chosen whether the application has chosen it as the result, so that its cause does not matter
     */
    boolean isSetback(Throwable failure, boolean isCrash, boolean chosen) {
        boolean ofDatabase = DatabaseExceptions.isOne(failure);
        boolean byCause = switch (transactions.causeOf(failure)) {
            case CHILD -> false;
            case CONTENTION -> isCrash || (ofDatabase && !chosen);
            case DATABASE -> ofDatabase || !chosen;
        };
        return !(failure instanceof Error)
                && (byCause
                        || failure instanceof NotCommittedException
                        || failure instanceof UnknownCommitException
                        || (transaction != null && transaction.meetsSetback(failure))
                        || ((transaction != null || received != null)
                                && parts.ending().wasInterrupted())); // a stop can cause any exception
    }

    Setback setbackOf(Throwable failure) {
        if (failure instanceof UnknownCommitException) {
            return told(new Setback(
                    "does not know whether its turn has committed, and continues from its row: " + failure.getMessage(),
                    Setback.Effect.UNKNOWN));
        }
        String why = failure instanceof NotCommittedException ? failure.getMessage() : LogText.explain(failure);
        return told(new Setback(
                "has saved nothing of its turn: " + why + (transaction == null ? "" : transaction.explain(failure)),
                boundary == null ? Setback.Effect.OUTSIDE : Setback.Effect.NONE));
    }

    private Setback told(Setback setback) {
        parts.owner().setBack(setback.why());
        return setback;
    }

    /** A turn that may be repeated never commits, whatever the rules of its method say. */
    boolean mayCommit(@Nullable Throwable failure) {
        return !parts.ending().crashed()
                && !(failure instanceof RetryLaterException || failure instanceof InterruptedException)
                && (received == null || failure == null);
    }

    void dropOutgoing() {
        outgoing.clear();
    }

    /** Whether the state is certainly as before the method. The fields of a child that is not stateful cannot be compared. */
    boolean hasStateOfBefore() {
        return parts.child().get() instanceof Stateful
                && stateBefore != null
                && Arrays.equals(stateBefore, state.current());
    }

    /** The receipts as they are now, with the state from before the method. */
    ChildChange receiptsAlone() {
        return stateBefore == null ? ChildChange.NONE : state.withReceipts(stateBefore);
    }

    /** The short transaction that follows a method without one. */
    TransactionOfTurn afterMethod() {
        Boundary after = transactions.afterMethod();
        queue.awaitToFinish(after.permits());
        transaction = new TransactionOfTurn(parts, saves, after, received);
        return transaction;
    }

    void insertOutgoing() {
        outgoing.forEach(Runnable::run);
    }

    /** Leaves a turn, or {@code onStart}. */
    void end() {
        if (endOfWatch != null) {
            endOfWatch.run();
            endOfWatch = null;
        }
        boundary = null;
        transaction = null;
        received = null;
        CurrentChild.collect(null);
        stateBefore = null;
        queue.release();
    }

    // ---- turns without a transaction

    @Override
    public boolean savesState() {
        return true;
    }

    @Override
    public CompletableFuture<Checkpoint> commit(ChildChange change) {
        return saves.commit(change);
    }

    @Override
    public CompletableFuture<Checkpoint> commitAnew(ChildChange change) {
        return saves.commitAnew(change);
    }

    @Override
    public CompletableFuture<Checkpoint> saveAhead(ChildChange change) {
        return saves.saveAhead(change);
    }

    @Override
    public CompletableFuture<Checkpoint> last() {
        return saves.last();
    }

    @Override
    public void beginsWith(ChildChange stored) {
        saves.beginsWith(stored);
    }
}
