package io.github.distributedsupervisor.test.internal.transactions;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;

/** What a test wants to happen to the next commits of each child, on whichever node. Any thread. */
public final class CommitFaults {

    /** What happens to a transaction that has written its child's row. */
    public enum Fault {
        /** It rolls back, and the node knows that. */
        REFUSED,
        /** It rolls back, and the node does not know. */
        LOST,
        /** It commits, and the node does not know. */
        ANSWER_LOST
    }

    private final ConcurrentMap<String, Queue<Fault>> next = new ConcurrentHashMap<>();

    /** Each fault hits one commit, after the faults that were added before. */
    public void add(String child, Fault fault) {
        next.computeIfAbsent(ChildSpec.checkName(child), name -> new ConcurrentLinkedQueue<>())
                .add(fault);
    }

    public Transaction applyTo(String child, Transaction begun) {
        return new Faulty(child, begun);
    }

    private @Nullable Fault take(String child) {
        Queue<Fault> faults = next.get(child);
        return faults == null ? null : faults.poll();
    }

    /** Of its own class, so that no child lists it as an answer. */
    private static final class FailedCommitException extends RuntimeException {
        FailedCommitException(String message) {
            super(message);
        }
    }

    private final class Faulty extends ForwardingTransaction {

        private final String child;
        private @Nullable Fault fault;

        Faulty(String child, Transaction begun) {
            super(begun);
            this.child = child;
        }

        @Override
        public void commit(Steps steps) {
            super.commit(new Steps() {
                private boolean mayBeCommitted;

                @Override
                public boolean mayCommitWithRow() {
                    Queue<Fault> faults = next.get(child);
                    mayBeCommitted = (faults == null || faults.isEmpty()) && steps.mayCommitWithRow();
                    return mayBeCommitted;
                }

                @Override
                public void writeRow() {
                    steps.writeRow();
                    fault = mayBeCommitted ? null : take(child);
                    failIf(Fault.REFUSED, "the test has failed this commit");
                    failIf(Fault.LOST, "the test has lost this commit");
                }

                @Override
                public void committed() {
                    failIf(Fault.ANSWER_LOST, "the test has lost the answer to this commit");
                    steps.committed();
                }

                @Override
                public void ended() {
                    steps.ended();
                }
            });
        }

        private void failIf(Fault wanted, String message) {
            if (fault == wanted) {
                throw new FailedCommitException(message);
            }
        }

        @Override
        public boolean wasRefused(Throwable failure) {
            return fault == null ? super.wasRefused(failure) : fault == Fault.REFUSED;
        }
    }
}
