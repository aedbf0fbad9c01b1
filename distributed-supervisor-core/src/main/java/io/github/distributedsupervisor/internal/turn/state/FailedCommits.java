package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.bridge.ChildTransaction;
import io.github.distributedsupervisor.internal.bridge.HookedFactory;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.TurnDamageClassifier.Loss;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets the state of a child follow the transactions of its methods. A commit fails after the method has changed the state,
 * so its exception cannot be an answer after which the instance goes on. A transactional child has {@code TransactionDriver} instead.
 * Used on the child's thread only, except where noted.
 */
public final class FailedCommits {

    private static final Logger LOG = LogText.logger(FailedCommits.class);

    private final ChildObject child;
    private final Ending ending;
    private final ChildThread thread;
    private final InstanceState state;

    /** The last exception that the factory has reported, until the message or run has dealt with it. */
    private @Nullable Throwable reported;

    private boolean committed;

    /** The step in which the transaction of a method has last committed despite an exception. */
    private int committedStep = -1;

    /** The last exception that is known to be a failed commit. */
    private @Nullable Throwable lastFailed;

    /** The state for the next instance; null when the saved one is right, or there is no better one. */
    private @Nullable ChildChange before;

    public FailedCommits(InstanceParts parts, InstanceState state) {
        this.child = parts.child();
        this.ending = parts.ending();
        this.thread = parts.thread();
        this.state = state;
    }

    /** Can be called on any thread, but does nothing on another one, where a listener of a broker may call the child. */
    public ChildTransaction begin(Child target) {
        if (!thread.isCurrent() || child.isTransactional()) {
            return ChildTransaction.NONE;
        }
        ChildChange copy = !child.isDurable() ? copyOfState(target) : null;
        return new ChildTransaction() {
            @Override
            public void commitFailed(Throwable failure) {
                reported = failure;
                committed = false;
                lastFailed = failure;
                before = copy;
            }

            @Override
            public void failedAfterCommit(Throwable failure) {
                reported = failure;
                committed = true;
                committedDespite(failure);
            }

            @Override
            public void committedDespite(Throwable failure) {
                committedStep = thread.step();
            }
        };
    }

    private @Nullable ChildChange copyOfState(Child target) {
        try {
            return target instanceof Stateful ? state.collect() : null;
        } catch (RuntimeException e) {
            LOG.debug("could not copy the state of child '{}' before a transaction", name(), e);
            return null;
        }
    }

    /** Whether the child must keep its state, because its method has returned and committed before this exception. */
    public boolean cameAfterCommit(Throwable failure) {
        return committed && failure.equals(reported);
    }

    /** Whether the SQL of the method that has just failed is committed. */
    public boolean hasCommitted() {
        return committedStep == thread.step();
    }

    /** A failed commit whose exception has not ended the turn, as in a {@code @Scheduled} method; null when there is none. */
    public @Nullable Throwable swallowed() {
        return reported != null && !committed ? reported : null;
    }

    /**
     * Looks at the exception that has ended a turn. It may be the failed commit of a bean that the method has called. Then only a
     * durable child is known to have a state from before the method. Another would lose more than the turn.
     */
    public Loss lossBy(Throwable failure) {
        boolean ofMethod = swallowed() != null;
        boolean ofBean = !failure.equals(reported) && isFailedCommit(failure);
        reported = null;
        if (ofMethod || (ofBean && child.isDurable())) {
            return Loss.TURN;
        }
        if (ofBean && ending.terminates()) {
            return Loss.INSTANCE;
        }
        return Loss.NONE;
    }

    public boolean isFailedCommit(Throwable failure) {
        return failure.equals(lastFailed)
                || (child.maker.factory() instanceof HookedFactory factory
                        && !child.isTransactional()
                        && factory.isFailedCommit(failure));
    }

    /** The state from before a failed commit, for the next instance. */
    public @Nullable ChildChange stateBefore() {
        return before;
    }

    private String name() {
        return child.name;
    }
}
