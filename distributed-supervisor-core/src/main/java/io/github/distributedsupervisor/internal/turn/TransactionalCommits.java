package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.transactions.DatabaseExceptions;
import io.github.distributedsupervisor.internal.turn.transactions.MessageTable;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.internal.turn.transactions.Obstacle;
import io.github.distributedsupervisor.internal.turn.transactions.Shares.Group;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions.Boundary;
import io.github.distributedsupervisor.internal.turn.transactions.UnknownCommitException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Gives the turns of a transactional child their transactions. A turn whose method has one writes its change in it. Other turns
 * save like those of a durable child. {@code docs/design/transactions.md} has the rules.
 */
final class TransactionalCommits implements TurnTransactions {

    private final InstanceParts parts;
    private final Transactions transactions;
    private final Class<?> type;
    private final CommitPolicy.Durable saves;
    private final TransactionQueue queue;
    private final @Nullable OrderedReader inbox;

    /** Inserts the durable messages that were sent without a transaction. They stay while their turn is open. */
    private final List<Runnable> outgoing = new ArrayList<>(0);

    // about the current turn
    private @Nullable Runnable endOfWatch;
    private @Nullable Boundary boundary;
    private @Nullable TransactionOfTurn transaction;
    private @Nullable StoredMessage received;

    /** Throws an exception when the child may not start. */
    TransactionalCommits(InstanceParts parts, CommitPolicy.Durable saves) {
        this.parts = parts;
        this.saves = saves;
        this.type = parts.child().classOf(parts.child().get());
        String why = ChildClass.whyNotAtomic(type);
        if (why != null) {
            throw new IllegalStateException(why + ". Remove reentrant = true." + ChildClass.adviceIfImplied(type));
        }
        this.transactions = parts.owner().owner().transactions();
        this.queue = new TransactionQueue(parts);
        MessageTable messages = transactions.messages();
        this.inbox = messages == null ? null : new OrderedReader(parts, messages);
        transactions.check(parts.child().get(), type);
    }

    /** See {@link Transactions#readLatest}. */
    Runnable readLatest() {
        return transactions.readLatest(parts.name());
    }

    /** Has SQL reported that the child commits by itself, until {@link #end}. */
    void watch(@Nullable Method method) {
        endOfWatch = transactions.watch(parts.name(), type, method);
    }

    @Override
    public boolean mayBegin(Work work) {
        Method method = work.method();
        boundary = method == null ? null : transactions.boundaryOf(parts.child().get(), type, method);
        boolean passes = queue.passes(boundary == null ? null : boundary.gate(), groupOf(work));
        received = passes ? work.durableMessage() : null;
        return passes;
    }

    /** Gives the messages and the runs of each type their own groups, so that no call queues behind their retries. */
    private Group groupOf(Work work) {
        if (work.durableMessage() != null) {
            return Group.ofTurns(MessageTable.typeOf(parts.name()));
        }
        return work.kind() == TurnRules.WorkKind.RUN
                ? Group.ofTurns("~runs of " + parts.child().maker.type())
                : Group.CALLS;
    }

    @Override
    public boolean waits() {
        return queue.waits();
    }

    @Override
    public boolean canGiveWay() {
        return queue.canGiveWay();
    }

    @Override
    public boolean giveWay() {
        return queue.giveWay();
    }

    @Override
    public void pause() {
        queue.pause();
    }

    @Override
    public @Nullable TransactionOfTurn ofMethod(Work work) {
        CurrentChild.collect(outgoing);
        if (boundary == null) {
            watch(work.method());
        } else {
            transaction = new TransactionOfTurn(parts, saves, boundary, received);
        }
        return transaction;
    }

    @Override
    public @Nullable TransactionOfTurn afterMethod() {
        if (received == null && outgoing.isEmpty()) {
            return null;
        }
        Boundary after = transactions.afterMethod();
        queue.release(); // a receipt or advice may have kept the method from its own transaction
        queue.awaitToFinish(after.gate());
        transaction = new TransactionOfTurn(parts, saves, after, received);
        return transaction;
    }

    @Override
    public void insertSent() {
        outgoing.forEach(Runnable::run);
        outgoing.clear();
    }

    @Override
    public @Nullable Throwable refusedSql() {
        return endOfWatch == null ? null : transactions.refusedSql();
    }

    @Override
    public void dropSent() {
        outgoing.clear();
    }

    @Override
    public boolean endsInTransaction() {
        return transaction != null || received != null || !outgoing.isEmpty();
    }

    @Override
    public boolean isTransient(Throwable failure, boolean expected, boolean chosen) {
        boolean ofDatabase = DatabaseExceptions.isOne(failure);
        boolean byCause = switch (transactions.causeOf(failure)) {
            case CHILD -> false;
            case CONTENTION -> !expected || (ofDatabase && !chosen);
            case DATABASE, READ_ONLY -> ofDatabase || !chosen;
        };
        return !(failure instanceof Error)
                && (byCause
                        || failure instanceof NotCommittedException
                        || (transaction != null && transaction.meetsSetback(failure))
                        || ((transaction != null || received != null)
                                && parts.ending().wasInterrupted())); // a stop can cause any exception
    }

    @Override
    public Obstacle obstacleOf(Throwable failure) {
        return transaction == null ? Obstacle.NONE : transaction.obstacleOf(failure);
    }

    @Override
    public boolean commitsDespite(Throwable failure) {
        return boundary != null && boundary.commitsDespite(failure);
    }

    @Override
    public boolean isReadOnly(Work work) {
        Method method = boundary == null ? work.method() : null;
        return method != null && transactions.isReadOnly(type, method);
    }

    @Override
    public String explain(End end, Throwable failure) {
        boolean own = failure instanceof NotCommittedException || failure instanceof UnknownCommitException;
        String cause = own ? failure.getMessage() : LogText.explain(failure);
        return switch (end) {
            case NO_TRANSACTION ->
                "has executed nothing, because " + (own ? "" : "it cannot begin a transaction: ") + cause;
            case UNKNOWN_COMMIT -> "does not know whether its turn has committed, and continues from its row: " + cause;
            default ->
                "has saved nothing of its turn: " + cause
                        + (transaction == null || parts.ending().wasInterrupted() ? "" : transaction.explain(failure));
        };
    }

    @Override
    public void end() {
        if (endOfWatch != null) {
            endOfWatch.run();
            endOfWatch = null;
        }
        boundary = null;
        transaction = null;
        received = null;
        CurrentChild.collect(null);
        queue.release();
    }

    @Override
    public void rest() {
        queue.release();
    }

    @Override
    public void abandon() {
        queue.withdraw();
        if (inbox != null) {
            inbox.freePlaces();
        }
    }

    @Override
    public @Nullable OrderedReader inbox() {
        return inbox;
    }
}
