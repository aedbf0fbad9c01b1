package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Decides what a turn saves, and what its answer waits for. Used on the child's thread only, except where noted. */
interface CommitPolicy {

    /** For an answer that need not wait. */
    CompletableFuture<Checkpoint> NOTHING_TO_SAVE = CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);

    /** Whether the state is part of each turn's change, so that a crash takes back all of the turn. */
    boolean savesState();

    /** Notes a state that the store has before the first turn, so that a turn which only reads it saves nothing. */
    default void beginsWith(ChildChange stored) {}

    /** Saves a change. The future completes when this one and all earlier ones are confirmed. */
    CompletableFuture<Checkpoint> commit(ChildChange change);

    /** Like {@link #commit}, with a write that begins after now, even if nothing has changed. Only for a durable child. */
    default CompletableFuture<Checkpoint> commitAnew(ChildChange change) {
        throw new UnsupportedOperationException("the child is not durable");
    }

    /** Saves a change ahead of its turn. It stays, whatever becomes of the turn. */
    CompletableFuture<Checkpoint> saveAhead(ChildChange change);

    /** The future of the last commit that answers wait for. Can be called on any thread. */
    CompletableFuture<Checkpoint> last();

    /** Saves only what the child asks for, and the ends of its runs. */
    record Plain(OwnerLink owner) implements CommitPolicy {

        @Override
        public boolean savesState() {
            return false;
        }

        @Override
        public CompletableFuture<Checkpoint> commit(ChildChange change) {
            if (change.terminates() || change.state() != null) {
                return saveAhead(change);
            }
            return change.isEmpty() ? NOTHING_TO_SAVE : owner.save(change, Confirmation.NONE);
        }

        @Override
        public CompletableFuture<Checkpoint> saveAhead(ChildChange change) {
            return owner.save(change, Confirmation.CLUSTER);
        }

        @Override
        public CompletableFuture<Checkpoint> last() {
            return NOTHING_TO_SAVE;
        }
    }

    /** Saves each turn that has changed something. A turn that has only read waits for the changes that it has seen. */
    final class Durable implements CommitPolicy {

        private final OwnerLink owner;

        /** Has the state that was committed last. Only an instance that has woken knows that its first state is confirmed. */
        private ChildChange committed = ChildChange.NONE;

        private volatile CompletableFuture<Checkpoint> last = NOTHING_TO_SAVE;

        /** The last save ahead of a turn, if no commit has followed it. */
        private @Nullable CompletableFuture<Checkpoint> ahead;

        Durable(OwnerLink owner) {
            this.owner = owner;
        }

        @Override
        public boolean savesState() {
            return true;
        }

        @Override
        public CompletableFuture<Checkpoint> commit(ChildChange change) {
            boolean saved = hasSameState(change) && !change.changesRuns() && (ahead == null || isStored(ahead));
            return saved ? last : commitAnew(change);
        }

        private boolean hasSameState(ChildChange change) {
            return !change.terminates() && change.hasStateOf(committed) && !last.isCompletedExceptionally();
        }

        @Override
        public CompletableFuture<Checkpoint> commitAnew(ChildChange change) {
            boolean sameState = hasSameState(change);
            committed = change;
            ahead = null;
            CompletableFuture<Checkpoint> earlier = last;
            last = owner.save(sameState ? change.withoutState() : change, Confirmation.DURABLE);
            if (!earlier.isDone()) { // a record has all earlier changes
                var unused = last.thenAcceptAsync(earlier::complete, Runnable::run);
            }
            return last;
        }

        @Override
        public void beginsWith(ChildChange stored) {
            committed = stored;
            last = CompletableFuture.completedFuture(Checkpoint.STORED);
        }

        /** Notes a change that a transaction has saved, after all earlier ones. */
        void committedElsewhere(ChildChange change, CompletableFuture<Checkpoint> done) {
            committed = change;
            ahead = null;
            last = done;
        }

        private static boolean isStored(CompletableFuture<Checkpoint> save) {
            return !save.isCompletedExceptionally() && save.getNow(null) == Checkpoint.STORED;
        }

        @Override
        public CompletableFuture<Checkpoint> saveAhead(ChildChange change) {
            ahead = owner.save(change, Confirmation.CLUSTER);
            return ahead;
        }

        @Override
        public CompletableFuture<Checkpoint> last() {
            return last;
        }
    }
}
