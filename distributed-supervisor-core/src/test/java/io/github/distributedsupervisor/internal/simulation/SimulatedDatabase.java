package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.MemoryStore;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.group.GroupRules;
import io.github.distributedsupervisor.internal.group.GroupStore;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import io.github.distributedsupervisor.internal.records.rows.MemoryRows;
import io.github.distributedsupervisor.internal.store.FencedStore;
import io.github.distributedsupervisor.internal.store.WriteResult;
import io.github.distributedsupervisor.spi.StoredChild;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The database of a cluster in the database mode. Statements fail, lose their answers, and are executed late. */
final class SimulatedDatabase {

    private final Simulation simulation;
    private final MemoryStore children;
    private final Set<SimulatedNode> cutOff = new HashSet<>();
    private Group row = Group.NONE;
    private boolean wentBack;
    private final Map<String, Long> dueAt = new HashMap<>();
    private boolean onServer;

    SimulatedDatabase(Simulation simulation, MemoryStore children) {
        this.simulation = simulation;
        this.children = children;
    }

    Group row() {
        return row;
    }

    /** Changes the row as an administrator or the restore of a backup does. */
    void overwrite(Group other) {
        row = other;
        wentBack = true;
    }

    /** Changes the rows of the children in the same way. */
    void overwrite(List<StoredChild> backup) {
        children.all().clear();
        dueAt.clear();
        backup.forEach(children::save);
        wentBack = true;
    }

    void alarm(String problem) {
        simulation.referee.check(wentBack || !simulation.usesAll(), () -> "a false alarm: " + problem);
    }

    /** Runs a statement whose client has gone. */
    void onServer(Supplier<?> statement) {
        onServer = true;
        simulation.trace("a late statement commits:", statement.get());
        onServer = false;
    }

    @Nullable
    ChildRecord recordOf(String name) {
        StoredChild child = children.children.get(name);
        try {
            return child == null ? null : RecordFormat.fromBytes(child.content());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean hasTombstone(String name) {
        return children.all().stream().anyMatch(child -> child.name().equals(name) && child.removed());
    }

    void cutOff(SimulatedNode node) {
        simulation.trace(node, "LOSES THE DATABASE");
        cutOff.add(node);
    }

    boolean isReachedBy(SimulatedNode node) {
        return !children.failing && !cutOff.contains(node);
    }

    void reconnect() {
        cutOff.clear();
    }

    /** The connections of one node. */
    final class Client implements GroupStore, FencedStore, MemoryRows.Access {

        private final SimulatedNode node;

        Client(SimulatedNode node) {
            this.node = node;
        }

        @Override
        public <T> T run(Function<MemoryRows.Tables, T> statement) {
            connect();
            return statement.apply(new MemoryRows.Tables(children.children, dueAt, row));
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
            return execute(() -> row);
        }

        @Override
        public boolean beat(Group expected) {
            return execute(() -> {
                boolean same = row.continues(expected);
                if (same) {
                    row = row.withBeat(row.beat() + 1);
                }
                return same || !simulation.uses(Mitigation.BEAT_IN_TERM);
            });
        }

        @Override
        public boolean replace(Group expected, Group next) {
            return execute(() -> write(row.isSameChange(expected) || !simulation.uses(Mitigation.ONE_CHANGE), next));
        }

        @Override
        public boolean replaceIfStill(Group expected, Group next) {
            return execute(() -> write(row.isSameChange(expected) && row.beat() == expected.beat(), next));
        }

        @Override
        public boolean insert(Group first) {
            return execute(() -> write(row.equals(Group.NONE), first));
        }

        private boolean write(boolean matches, Group next) {
            simulation.unrest.access(Unrest.Access.LIST_WRITE, node.id());
            if (matches) {
                Group old = row;
                row = next;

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
            return execute(() -> !children.all().isEmpty());
        }

        @Override
        public Map<String, Version> versions() {
            connect();
            Map<String, Version> versions = new TreeMap<>();
            children.all()
                    .forEach(child -> versions.put(
                            child.name(), new Version(child.incarnation(), child.revision(), child.removed())));
            return versions;
        }

        @Override
        public Map<String, byte[]> load(Collection<String> names) {
            connect();
            return children.load(names);
        }

        private boolean isListed() {
            return row.lists(node.groupId());
        }

        /** A save that has found its node in the list can commit after the node was dropped. */
        @Override
        public List<WriteResult> saveAll(List<StoredChild> batch) {
            return batch.stream().map(this::saveOne).toList();
        }

        private WriteResult saveOne(StoredChild child) {
            simulation.unrest.access(Unrest.Access.STORE_WRITE, child.name());
            connect();
            if (!isListed()) {
                return WriteResult.REFUSED;
            }
            if (!simulation.calm() && simulation.chance(1)) {
                simulation.after(simulation.between(0, 2_000), () -> commit(child));
                throw SimulatedTransport.NO_ANSWER;
            }
            simulation.referee.check(
                    !undoesRemoval(child),
                    () -> "an instance of an earlier term has overwritten a tombstone: " + child);
            commit(child);
            return children.all().contains(child) ? WriteResult.SAVED : WriteResult.SUPERSEDED;
        }

        /** A child that is stopping for good never starts again either. */
        private boolean undoesRemoval(StoredChild child) {
            return !child.removed()
                    && !child.phase().equals(Phase.STOPPING.name())
                    && child.incarnation() < new GroupRules().lowestIncarnation(row.term(), 0)
                    && children.all().stream()
                            .anyMatch(kept -> kept.name().equals(child.name())
                                    && kept.removed()
                                    && kept.incarnation() == child.incarnation()
                                    && kept.revision() <= child.revision());
        }

        private void commit(StoredChild child) {
            if (!children.failing) {
                simulation.trace(node, "saves", child.name(), child.phase(), child.incarnation(), child.revision());
                children.save(child);
            }
        }

        @Override
        public WriteResult delete(String name) {
            connect();
            if (!isListed()) {
                return WriteResult.REFUSED;
            }
            children.forget(name);
            return WriteResult.SAVED;
        }
    }
}
