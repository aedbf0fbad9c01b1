package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.records.rows.ReceiptTable;
import io.github.distributedsupervisor.internal.records.rows.RowTable.Version;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The rows of one node's children. A change reads the list when it begins and its row when it commits, which may be late. */
final class SimulatedRows extends MemoryRows {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final Transactions transactions;
    private final Access client;
    private Group listAtBeginning = Group.NONE;

    SimulatedRows(SimulatedNode node, Simulation simulation, SimulatedDatabase.Client client) {
        super(node.groupId(), client);
        this.node = node;
        this.simulation = simulation;
        this.client = client;
        this.transactions = new SimulatedTransactions(simulation, client);
    }

    @Override
    public Transactions transactions() {
        return transactions;
    }

    @Override
    public ReceiptTable receipts() {
        Access asSeen = new Access() {
            @Override
            public <T> T run(Function<Tables, T> statement) {
                return client.run(tables -> statement.apply(simulation.database.receiptsAsSeen()));
            }
        };
        return new MemoryRows(node.groupId(), asSeen).receipts();
    }

    @Override
    public List<Boolean> save(List<Row> rows) {
        rows.forEach(row ->
                simulation.unrest.access(Unrest.Access.STORE_WRITE, row.child().name()));
        List<Boolean> saved = change(rows, () -> super.save(rows));
        return simulation.uses(Mitigation.ROW_CONFIRMS) ? saved : Collections.nCopies(rows.size(), true);
    }

    @Override
    public List<Taken> take(List<Take> takes) {
        takes.forEach(take -> simulation.unrest.access(
                Unrest.Access.STORE_WRITE, take.row().child().name()));
        return change(takes.stream().map(Take::row).toList(), () -> super.take(takes));
    }

    private <T> T change(List<Row> rows, Supplier<T> statement) {
        continues(Group.NONE); // fails without a connection
        simulation.table.mayTimeOut(rows);
        Group list = simulation.database.row();
        Supplier<T> commit = () -> {
            listAtBeginning = list;
            simulation.table.awaitLockOf(rows);
            return statement.get();
        };
        int luck = simulation.calm() ? 100 : simulation.random.nextInt(100);
        if (luck == 0) {
            simulation.after(simulation.between(0, 6_000), () -> simulation.database.onServer(commit));
            throw SimulatedTransport.NO_ANSWER;
        }
        T results = commit.get();
        if (luck == 1) {
            throw SimulatedTransport.NO_ANSWER;
        }
        return luck == 2 ? commit.get() : results; // as after a broken connection
    }

    @Override
    protected boolean maySave(Row row, @Nullable Version present) {
        if (present != null
                && !simulation.uses(Mitigation.SAVE_FOLLOWS_ROW)
                && present.revision() < new Row(row.child(), row.dueAt()).lowestRevision()) {
            return true;
        }
        return super.maySave(row, present)
                || (present == null
                        ? !simulation.uses(Mitigation.SAVE_NEVER_INSERTS)
                        : !simulation.uses(Mitigation.SAVE_COVERS));
    }

    @Override
    protected boolean allows(Group list, Take take) {
        return super.allows(listAtBeginning, take) || !simulation.uses(Mitigation.TAKE_IN_TERM);
    }

    @Override
    protected boolean isAsRead(Take take, @Nullable Version present) {
        return super.isAsRead(take, present) || !simulation.uses(Mitigation.TAKE_AS_READ);
    }

    @Override
    protected boolean write(Tables tables, Row row) {
        simulation.trace(
                node,
                "writes the row",
                row.child().name(),
                row.child().phase(),
                row.child().incarnation(),
                row.child().revision());
        boolean written = super.write(tables, row);
        simulation.table.written(row.child().name());
        return written;
    }

    @Override
    public List<Head> heads(Phase phase, Head after, long dueBy, int limit) {
        return simulation.uses(phase == Phase.PASSIVE ? Mitigation.POLL : Mitigation.REPAIR)
                ? super.heads(phase, after, dueBy, limit)
                : List.of();
    }
}
