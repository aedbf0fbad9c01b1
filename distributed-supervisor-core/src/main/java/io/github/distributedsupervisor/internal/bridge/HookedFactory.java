package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.util.function.Function;

/** A factory that lets a framework call its children in turns, and reports their transactions. The starter has one. */
public interface HookedFactory extends ChildFactory {

    /**
     * Called on the thread of a child right before {@link Child#onStart}. An exception counts as a failed start.
     *
     * @param child a child that this factory created
     * @param mailbox lets the factory run tasks in turn with the child's messages, until {@link #destroy}
     */
    void attach(Child child, ChildMailbox mailbox);

    /**
     * Called right before {@link #attach}. A factory whose children have transactional methods calls {@code begin} each
     * time that such a method is about to run in a transaction that may write. That
     * captures the state of a child that is not durable, so that it can be taken back.
     *
     * @param child a child that this factory created
     * @param begin takes the child itself, not a proxy of it. Has no effect on another thread than that of the child
     */
    void reportTransactions(Child child, Function<Child, ChildTransaction> begin);

    /**
     * Whether an exception that has ended a method of a child came from the failed commit of a transaction, such as that
     * of a bean that the method has called. Called on the thread of the child.
     *
     * @param failure what the child has thrown
     * @return whether it did
     * @see #reportTransactions
     */
    boolean isFailedCommit(Throwable failure);
}
