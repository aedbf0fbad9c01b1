package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.GroupStore;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The database of a cluster in the database mode. Statements fail, lose their answers, and are executed late. */
final class SimulatedDatabase extends MemoryRows.Tables {

    private final Simulation simulation;
    private final Set<SimulatedNode> cutOff = new HashSet<>();
    private long leaseIds;
    private boolean wentBack;
    private boolean onServer;
    private MemoryRows.Tables receiptsAsSeen = this;

    /** Whether no node reaches it. */
    boolean failing;

    /** Shows a script each short lease that a process is about to delete. */
    Consumer<LeaseRow> beforeEnd = row -> {};

    /** The nodes whose connection for the short leases fails, while their others work. */
    final Set<SimulatedNode> withoutRenewals = new HashSet<>();

    SimulatedDatabase(Simulation simulation) {
        this.simulation = simulation;
    }

    String newLeaseId() {
        return Long.toHexString(simulation.random.nextInt(15) + 1) + Long.toHexString(++leaseIds);
    }

    Group row() {
        return list;
    }

    /** Changes the row as an administrator or the restore of a backup does. */
    void overwrite(Group other) {
        list = other;
        wentBack = true;
    }

    /** Changes the rows of the children in the same way. */
    void overwrite(List<StoredChild> backup) {
        children.values().clear();
        dueAt.clear();
        backup.forEach(child -> children.put(child.name(), child));
        wentBack = true;
    }

    void alarm(String problem) {
        simulation.referee.check(wentBack || !simulation.usesAll(), () -> "a false alarm: " + problem);
    }

    /** Returns a step that finds the rows of receipts as they are now, however late it runs. */
    Runnable withReceiptsOfNow(Runnable step) {
        MemoryRows.Tables then = new MemoryRows.Tables();
        then.receipts.putAll(receipts);
        return () -> {
            receiptsAsSeen = then;
            step.run();
            receiptsAsSeen = this;
        };
    }

    MemoryRows.Tables receiptsAsSeen() {
        return receiptsAsSeen;
    }

    /** Runs a statement whose client has gone. */
    void onServer(Supplier<?> statement) {
        onServer = true;
        simulation.trace("a late statement commits:", statement.get());
        onServer = false;
    }

    @Nullable
    ChildRecord recordOf(String name) {
        StoredChild child = children.get(name);
        try {
            return child == null ? null : RecordFormat.fromBytes(child.content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasTombstone(String name) {
        return children.values().stream().anyMatch(child -> child.name().equals(name) && child.removed());
    }

    void cutOff(SimulatedNode node) {
        simulation.trace(node, "LOSES THE DATABASE");
        cutOff.add(node);
    }

    boolean isReachedBy(SimulatedNode node) {
        return !failing && !cutOff.contains(node);
    }

    void reconnect() {
        cutOff.clear();
    }

    /** The connections of one node. */
    final class Client implements GroupStore, MemoryRows.Access {

        private final SimulatedNode node;

        Client(SimulatedNode node) {
            this.node = node;
        }

        @Override
        public <T> T run(Function<MemoryRows.Tables, T> statement) {
            connect();
            return statement.apply(SimulatedDatabase.this);
        }

        private void connect() {
            if (!onServer && !isReachedBy(node)) {
                throw SimulatedTransport.NO_ANSWER;
            }
        }

        private <T> T execute(Supplier<T> statement) {
            connect();
            int luck = simulation.calm() ? 100 : simulation.random.nextInt(100);
            if (luck == 0) {
                simulation.after(
                        simulation.between(0, 6_000),
                        () -> simulation.trace(node, "has a late statement:", statement.get()));
                throw SimulatedTransport.NO_ANSWER;
            }
            T result = statement.get();
            connect();
            if (luck == 1) {
                throw SimulatedTransport.NO_ANSWER;
            }
            node.threads().group().stall(simulation.network.hop());
            return result;
        }

        @Override
        public Group read() {
            return execute(() -> list);
        }

        @Override
        public boolean beat(Group expected) {
            return execute(() -> {
                boolean same = list.continues(expected);
                if (same) {
                    list = list.withBeat(list.beat() + 1);
                }
                return same || !simulation.uses(Mitigation.BEAT_IN_TERM);
            });
        }

        @Override
        public boolean replace(Group expected, Group next) {
            return execute(() -> write(list.isSameChange(expected) || !simulation.uses(Mitigation.ONE_CHANGE), next));
        }

        @Override
        public boolean replaceIfStill(Group expected, Group next) {
            return execute(() -> write(list.isSameChange(expected) && list.beat() == expected.beat(), next));
        }

        @Override
        public boolean insert(Group first) {
            return execute(() -> write(list.equals(Group.NONE), first));
        }

        private boolean write(boolean matches, Group next) {
            simulation.unrest.access(Unrest.Access.LIST_WRITE, node.id());
            if (matches) {
                Group old = list;
                list = next;

                simulation.trace(node, "WRITES", next);
                if (!old.equals(Group.NONE) && !old.lists(node.groupId())) {
                    simulation.referee.standbyTakesOver();
                }
                simulation.databaseFaults.written(node, old, next);
            }
            return matches;
        }

        @Override
        public boolean hasChildren() {
            return execute(() -> !children.values().isEmpty());
        }
    }
}
