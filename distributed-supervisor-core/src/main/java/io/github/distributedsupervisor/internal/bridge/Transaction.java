package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The transaction of one turn. It belongs to the thread that has begun it, and ends with a commit or a rollback. */
public interface Transaction {

    /** What the turn does during the commit. */
    interface Steps {

        /** Called when the application has sent all its SQL, right before the commit is sent. An exception rolls back. */
        void writeRow();

        /** Asked during {@link #writeRow}: whether that cannot fail after a successful write, so that the commit may go with it. */
        default boolean mayCommitWithRow() {
            return false;
        }

        /** Called as soon as the commit is certain, before the listeners of the application run. */
        void committed();

        /** Called when the transaction has ended in any way, before the listeners that wait for that. */
        default void ended() {}
    }

    /** Decides by the rules of the method. The failure is what it has thrown, or null when it has returned. */
    boolean mustRollBack(@Nullable Throwable failure);

    /** Lets {@link #write} also demand that these keys have no receipts. A database that nobody can restore may ignore that. */
    default void demandNew(List<StoredReceipt.Key> keys) {}

    /** Replaces the child's row if that has exactly the revision before. Returns false if the transaction must roll back. */
    boolean write(StoredChild row);

    /**
     * Deletes one of the durable messages that were handled. Returns false when it is no longer due. It may leave both to
     * {@link #write}, which then throws a {@link NotCommittedException}.
     */
    default boolean delete(StoredMessage message) {
        throw new UnsupportedOperationException("this database has no durable messages");
    }

    /** Takes the place of {@link #write} for a listener, which has no state. */
    default void writeWithoutRow(String child) {}

    /** Throws an exception unless it has called both steps. */
    void commit(Steps steps);

    /** After a commit that has failed although the row was written: whether it has certainly had no effect. */
    boolean wasRefused(Throwable failure);

    /** Throws nothing, because a transaction that is never committed has no effect. */
    void rollBack();

    /** Whether this transaction knows an exception to be no fault of the child, beyond {@link Transactions#causeOf}. */
    default boolean meetsSetback(Throwable failure) {
        return false;
    }

    default Obstacle obstacleOf(Throwable failure) {
        return Obstacle.NONE;
    }

    /** What may have caused a failure, as a sentence that follows its text. Empty if nothing is known. */
    default String explain(Throwable failure) {
        return "";
    }
}
