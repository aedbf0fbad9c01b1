package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The transactions of one node, in which all turns of a transactional {@link Account} run. Their commits go wrong in each way. */
final class SimulatedTransactions implements Transactions {

    /** What becomes of a commit. */
    enum Fate {
        COMMITTED,
        /** Refused because of another transaction. */
        CONFLICT,
        /** Refused because of a deferred constraint, which is a crash. */
        VIOLATION,
        LOST,
        ANSWER_LOST,
        /** The node gives up waiting. The row stays locked until the commit arrives. */
        LATE,
        /** The same, but the server ends the transaction. */
        LATE_ROLLBACK
    }

    private static final class Conflict extends RuntimeException {}

    private final Simulation simulation;
    private final MemoryRows.Access connection;
    private final FairShareGate gate = new FairShareGate(FairSharePolicy.of(1));

    SimulatedTransactions(Simulation simulation, MemoryRows.Access connection) {
        this.simulation = simulation;
        this.connection = connection;
    }

    @Override
    public @Nullable Boundary boundaryOf(Child child, Class<?> type, Method method) {
        return method.getName().equals("read") ? null : boundary((Account) child);
    }

    /** Deletes a message that an earlier account has sent to itself. No method has run for it. */
    @Override
    public Boundary afterMethod() {
        return boundary(null);
    }

    private Boundary boundary(@Nullable Account account) {
        return new Boundary() {
            @Override
            public FairShareGate gate() {
                return gate;
            }

            @Override
            public Transaction begin(String name) {
                return connection.run(tables -> new Open(account));
            }
        };
    }

    @Override
    public Cause causeOf(Throwable failure) {
        return failure instanceof Conflict || failure.equals(SimulatedTransport.NO_ANSWER)
                ? Cause.DATABASE
                : Cause.CHILD;
    }

    @Override
    public @Nullable MessageTable messages() {
        return simulation.messages == null
                ? null
                : new SimulatedMessageTable(simulation, simulation.messages, connection);
    }

    private Fate nextFate() {
        Fate scripted = simulation.nextCommits.poll();
        if (scripted != null) {
            return scripted;
        }
        if (simulation.calm() || simulation.chance(70)) {
            return Fate.COMMITTED;
        }
        Fate any = Fate.values()[(int) simulation.between(1, Fate.values().length - 1)];
        return any != Fate.VIOLATION || simulation.crashes(Account.NAME, 100) ? any : Fate.LATE;
    }

    private final class Open implements Transaction {

        /** Null when no method runs in the transaction. */
        private final @Nullable Account account;

        private final SimulatedMessages.@Nullable Changes messages;
        private @Nullable StoredChild written;
        private List<StoredReceipt.Key> newKeys = List.of();

        Open(@Nullable Account account) {
            this.account = account;
            this.messages = simulation.messages == null ? null : simulation.messages.begin();
        }

        @Override
        public boolean delete(StoredMessage message) {
            return connection.run(tables -> Objects.requireNonNull(messages).delete(message));
        }

        @Override
        public boolean mustRollBack(@Nullable Throwable failure) {
            return failure != null;
        }

        @Override
        public void demandNew(List<StoredReceipt.Key> keys) {
            newKeys = keys;
        }

        @Override
        public boolean write(StoredChild next) {
            simulation.unrest.access(Unrest.Access.STORE_WRITE, next.name());
            simulation.table.awaitLock();
            written = next;
            StoredChild row = connection.run(tables -> tables.children.get(next.name()));
            return !simulation.uses(Mitigation.COMMIT_OWNS_ROW)
                    || (row != null
                            && row.incarnation() == next.incarnation()
                            && row.revision() == next.revision() - 1
                            && newKeys.stream().noneMatch(simulation.database.receipts::containsKey));
        }

        @Override
        public void commit(Steps steps) {
            steps.writeRow();
            TurnReferee.Turn turn = account == null ? null : account.lastTurn();
            Runnable onServer = () -> commitOnServer(turn);
            Fate fate = nextFate();
            simulation.trace("the commit of turn", turn == null ? "none" : turn.number, "is", fate);
            switch (fate) {
                case COMMITTED, ANSWER_LOST -> onServer.run();
                case CONFLICT -> throw new Conflict();
                case VIOLATION -> throw new Simulation.Violation("as told");
                case LOST -> {}
                case LATE -> simulation.table.lockUntil(simulation.between(0, 6_000), onServer);
                case LATE_ROLLBACK ->
                    simulation.table.lockUntil(
                            simulation.between(0, 6_000), () -> simulation.trace(turn, "rolls back"));
            }
            if (fate != Fate.COMMITTED) {
                simulation.table.countUnknownCommit();
                throw SimulatedTransport.NO_ANSWER;
            }
            steps.committed();
            if (messages != null) {
                messages.hint();
            }
        }

        private void commitOnServer(TurnReferee.@Nullable Turn turn) {
            StoredChild row = Objects.requireNonNull(written);
            if (turn == null) {
                simulation.table.commit(row);
                Objects.requireNonNull(messages).commitWithoutTurn();
                return;
            }
            simulation.table.commit(turn, row);
            if (messages != null) {
                messages.commitWith(turn);
            }
        }

        @Override
        public boolean wasRefused(Throwable failure) {
            return !failure.equals(SimulatedTransport.NO_ANSWER) || !simulation.uses(Mitigation.UNKNOWN_ENDS_WRITES);
        }

        @Override
        public void rollBack() {}
    }
}
