package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Gives transactional children the transactions of the database that has their rows. Called on the thread of a child. */
public interface Transactions {

    /** What an exception of a turn says about its child. */
    enum Cause {
        /** The child's own code has failed, or has refused its input. */
        CHILD,
        /** Another transaction has come first, or time has run out. That is no crash, but the child may list it as an answer. */
        CONTENTION,
        /** A deadlock, a serialization failure or an outage, which is neither a crash nor an answer. */
        DATABASE,
        /** An outage in which the pool has lent a connection to a former primary. It uses no attempt of a message. */
        READ_ONLY
    }

    /** Code of the application. */
    interface Code {
        @Nullable
        Object run() throws Throwable;
    }

    /** Runs a method between the beginning and the end of the turn's transaction. */
    interface Scope {
        @Nullable
        Object around(Code method) throws Throwable;
    }

    /** A method that runs in a transaction. */
    interface Boundary {

        /** A place of this gate must be held from {@link #begin} until the transaction has ended. */
        FairShareGate gate();

        /** Begins a transaction on this thread. */
        Transaction begin(String child);

        /** The same for a child that this short lease holds. Whoever ends the lease may roll the transaction back. */
        default Transaction begin(String child, String shortLease) {
            return begin(child);
        }

        /**
         * Calls the method with all its advice, and enters the scope where the transaction begins. Advice may never get there.
         *
         * @param child the object that the turn calls, which may be a proxy
         */
        default @Nullable Object call(Child child, Code withAdvice, Scope scope) throws Throwable {
            return scope.around(withAdvice);
        }

        /** Whether the rollback rules of the method let this exception commit. */
        default boolean commitsDespite(Throwable failure) {
            return false;
        }

        /** Whether advice is known to change or check the result after the commit. Set when that is seen. */
        default AtomicBoolean changesResultLater() {
            return new AtomicBoolean();
        }
    }

    /**
     * Throws an exception if the turns of a new instance could not be atomic.
     *
     * @param type the class behind the child, which may be a proxy
     */
    default void check(Child child, Class<?> type) {}

    /** Null when the method runs without a transaction. */
    @Nullable
    Boundary boundaryOf(Child child, Class<?> type, Method method);

    /** Whether a method has a read-only transaction, which is not that of its turn. */
    default boolean isReadOnly(Class<?> type, Method method) {
        return false;
    }

    /** The gate of the pool of a transaction manager. Without one, or if that names no pool, it is the pool of requests. */
    default PoolGate gateOf(@Nullable Object manager) {
        return new PoolGate(Integer.MAX_VALUE, null);
    }

    Cause causeOf(Throwable failure);

    /**
     * Reports SQL that this thread commits apart from the child's state, until the result is run.
     *
     * @param method null for code without one, such as a timer
     */
    default Runnable watch(String child, Class<?> type, @Nullable Method method) {
        return () -> {};
    }

    /** What the current {@link #watch} has thrown at the SQL of an entity; null for nothing. */
    default @Nullable SeparateSqlException refusedSql() {
        return null;
    }

    /** Lets this thread read the last commits, and no replica or cache, until the result is run. */
    default Runnable readLatest(String child) {
        return () -> {};
    }

    /** Null when this database has no durable messages. */
    default @Nullable MessageTable messages() {
        return null;
    }

    /** For the transaction that follows a method without one, if that has sent or received a durable message. */
    default Boundary afterMethod() {
        throw new UnsupportedOperationException("this database has no durable messages");
    }

    /**
     * For a table of messages in memory. Runs an action when this thread's transaction has committed, and returns false
     * when it has none. Throws an exception when a message could not commit with it.
     */
    default boolean whenCommitted(String receiver, Runnable action) {
        return false;
    }
}
