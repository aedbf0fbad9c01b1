package io.github.distributedsupervisor.internal.bridge;

/**
 * The transaction around one call of a child's method. A {@link HookedFactory} reports here when its end has failed, so
 * that the state of the child can follow the database. Used on the thread of the child, before the exception is thrown.
 *
 * @see HookedFactory#reportTransactions
 */
public interface ChildTransaction {

    /** Ignores all reports. */
    ChildTransaction NONE = new ChildTransaction() {};

    /**
     * Reports that the commit has failed. A new instance continues with the state from
     * before the method.
     *
     * @param failure what the call is about to throw
     */
    default void commitFailed(Throwable failure) {}

    /**
     * Reports that the method has returned and its transaction has committed, but the call fails nevertheless. The exception is an answer.
     *
     * @param failure what the call is about to throw
     */
    default void failedAfterCommit(Throwable failure) {}

    /**
     * The method has thrown an exception after which its transaction has committed, as it does after a checked one.
     *
     * @param failure the exception
     */
    default void committedDespite(Throwable failure) {}
}
