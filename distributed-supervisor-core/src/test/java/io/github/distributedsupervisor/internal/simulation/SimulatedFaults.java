package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Causes random faults in a simulated cluster. */
final class SimulatedFaults {

    static final int MOST_NODES = 5;

    private final Simulation simulation;
    /** How many faults wait for the next claim or creation of a child. */
    private int atClaim;

    private boolean atLeaseRequest;
    private int killed;
    private Consumer<ChildRecord> onWrite = record -> {};

    SimulatedFaults(Simulation simulation) {
        this.simulation = simulation;
    }

    void begin(long until) {
        switch (simulation.scenario) {
            case REPLACEMENT -> repeat(1, 6_000, 10_000, this::splitAndReplace);
            case CLEARED_MAP -> repeat(3, 11_000, until, this::clearMap);
            case POISON, STAMPEDE -> {} // the child causes the faults
            case TIMED_FAULTS -> {
                repeat(2, 1_500, until / 2, () -> fault(null));
                repeat(3, 1_500, until, () -> atClaim++);
                repeat(1, 1_500, until, () -> atLeaseRequest = true);
            }
            case DOUBLE_FAULTS -> repeat(1 + simulation.random.nextInt(3), 1_500, until, this::twoFaults);
            default -> repeat(2 + simulation.random.nextInt(5), 1_500, until, () -> fault(null));
        }
        if (simulation.scenario == Scenario.STORE && simulation.database != null) {
            repeat(3, 0, until, this::troubleStore);
        } else if (simulation.scenario == Scenario.FOREIGN_MEMBERS) {
            repeat(1 + simulation.random.nextInt(5), 1_500, until, this::addForeignMember);
        }
    }

    void repeat(int times, long from, long until, Runnable fault) {
        for (int i = 0; i < times; i++) {
            simulation.after(simulation.between(from, until), () -> {
                if (!simulation.calm()) {
                    fault.run();
                }
            });
        }
    }

    /** The second fault comes while the cluster reacts to the first, or when it takes the children over. */
    private void twoFaults() {
        SimulatedNode first = fault(null);
        boolean soon = simulation.chance(50);
        repeat(1, soon ? 0 : 2_500, soon ? 1_000 : 6_500, () -> fault(simulation.chance(40) ? first : null));
    }

    /** Shows each record before it is written. */
    void onWrite(Consumer<ChildRecord> watcher) {
        onWrite = watcher;
    }

    /** Called before a node writes a record. */
    void writes(SimulatedNode writer, ChildRecord record) {
        onWrite.accept(record);
        boolean joining = simulation.elapsed() <= SimulatedGrid.LONGEST_JOIN; // see mayJoin
        if (atClaim == 0 || record.phase() != Phase.STARTING || joining) {
            return;
        }
        atClaim--;
        SimulatedNode host = Objects.requireNonNullElse(simulation.nodeOf(record.host()), writer);
        repeat(1, 0, 8, () -> {
            if (simulation.chance(50) && !simulation.network.isWhole()) {
                heal();
            } else if (simulation.chance(30) && simulation.database != null && ready().size() > 1 && host.isReady()) {
                host.drain();
            } else {
                fault(simulation.chance(70) ? host : null);
                simulation.grid.checkAfter(simulation.between(0, 2_000));
            }
        });
    }

    /** Pauses the node for almost a lease, or delays the answers and then cuts it off. */
    void asksForLease(SimulatedNode node) {
        if (!atLeaseRequest || simulation.calm()) {
            return;
        }
        atLeaseRequest = false;
        long lease = node.lease().toMillis();
        if (simulation.chance(50)) {
            repeat(1, 0, 1, () -> pause(node, simulation.between(lease * 3 / 4, lease), false));
        } else {
            simulation.network.slowDown(node, simulation.between(lease / 4, lease * 3 / 4));
            repeat(1, 0, lease, () -> cut("FROM A SLOW NODE", List.of(node), ready(), 0));
        }
    }

    private List<SimulatedNode> ready() {
        return simulation.nodes().stream().filter(SimulatedNode::isReady).collect(Collectors.toList());
    }

    private void troubleStore() {
        simulation.database.failing = simulation.chance(30);
        simulation.storeMillis = simulation.chance(80) ? 3_000 : 15_000;
        atClaim += simulation.random.nextInt(2);
        simulation.trace("THE STORE IS", simulation.database.failing ? "DOWN" : "SLOW");
        simulation.after(simulation.between(1_000, 8_000), this::repairStore);
    }

    private void repairStore() {
        simulation.database.failing = false;
        simulation.storeMillis = 10;
    }

    private void addForeignMember() {
        if (simulation.grid.quiet()) {
            SimulatedNode member = simulation.newNode();
            member.becomeForeign();
            simulation.grid.join(member);
            repeat(
                    simulation.random.nextInt(2),
                    1_000,
                    10_000,
                    () -> simulation.end(member, simulation.between(0, 4_000)));
        }
    }

    private void clearMap() {
        // a node that has just become a coordinator does not know yet which names are taken
        if (simulation.grid.quiet() && simulation.grid.only().quietFor(2 * Simulation.SWEEP)) {
            simulation.trace("THE MAP IS CLEARED");
            simulation.grid.only().clearMap();
        }
    }

    private void splitAndReplace() {
        List<SimulatedNode> all = new ArrayList<>(simulation.nodes());
        if (all.stream().anyMatch(SimulatedNode::leaseIsOver)) {
            return; // a node that has never had a lease is like a new one
        }
        Collections.shuffle(all, simulation.random);
        SimulatedNode added = simulation.newNode();
        all.add(0, added);
        // in memory, only a list of the members holds back a new node that reaches nobody
        int side = simulation.mode == Mode.MAJORITY ? Math.max(2, all.size() / 2) : all.size() / 2;
        separate(all.subList(0, simulation.hasList && simulation.chance(50) ? 1 : side), all, 2);
        simulation.grid.checkAfter(simulation.between(300, 2_000));
        simulation.after(simulation.between(2_000, 5_000), () -> simulation.grid.join(added));
    }

    /** Ends a node because of a child. A new node replaces it when its confirmations of leases have ended. */
    void killedByChild(SimulatedNode node) {
        simulation.trace(node, "IS KILLED BY A CHILD");
        // with only six partitions, the children of a stampede stay together, so it takes longer to find the cause
        int most = simulation.scenario == Scenario.STAMPEDE ? 6 : 3;
        simulation.referee.check(++killed <= most, () -> "a child has killed " + killed + " nodes");
        simulation.end(node, simulation.between(20, 900));
        simulation.after(
                Authority.holdOf(Simulation.LONGEST_LEASE).toMillis(),
                () -> simulation.grid.join(simulation.newNode()));
    }

    /** Ends all faults. */
    void end() {
        if (simulation.names.contains(CounterProcess.NAME)) {
            repairStore();
            simulation.database.reconnect();
            resumeAll();
            simulation.counter.requireAnswers();
        }
        simulation.network.apart = false;
        heal();
        if (simulation.database != null) {
            repairStore();
        }
        resumeAll();
        if (simulation.mode == Mode.MAJORITY) {
            restoreMajority();
        } else {
            simulation.databaseFaults.end();
        }
        simulation.grid.checkAfter(0);
        simulation.grid.mergeAfter(500);
    }

    private void resumeAll() {
        simulation.nodes().stream().filter(SimulatedNode::paused).forEach(node -> node.resume(false));
    }

    /** If too few nodes are left that a quorum has confirmed, a majority of new nodes joins. */
    private void restoreMajority() {
        int needed = 1;
        int counted = 1;
        for (SimulatedNode node : simulation.nodes()) {
            if (node.running()) {
                needed = Math.max(needed, node.guard().needed());
                counted = Math.max(counted, node.guard().counted());
            }
        }
        List<SimulatedNode> left = ready();
        left.removeIf(SimulatedNode::leaving);
        if (left.stream().filter(node -> node.guard().wasConfirmed()).count() < needed
                && !simulation.scenario.hasPoison()) {
            for (int i = Math.min(left.size(), counted - needed); i < counted; i++) {
                // waits for the end of leases that lost nodes have confirmed
                simulation.after(3_000, () -> simulation.grid.join(simulation.newNode()));
            }
        }
    }

    /**
     * @param wanted the node that the fault hits; null for any
     * @return the node that it has hit
     */
    private @Nullable SimulatedNode fault(@Nullable SimulatedNode wanted) {
        List<SimulatedNode> awake = ready();
        Collections.shuffle(awake, simulation.random);
        if (wanted != null && wanted.awake()) {
            awake.remove(wanted);
            awake.add(0, wanted);
        }
        if (awake.size() < (simulation.mode == Mode.ROWS ? 1 : 2)) {
            return null;
        }
        SimulatedNode chosen = awake.get(0);
        switch (simulation.random.nextInt(12)) {
            case 0 -> {
                if (mayJoin(null)) {
                    SimulatedNode another = simulation.newNode();
                    simulation.grid.join(another, () -> mayJoin(another));
                    return another;
                }
            }
            case 1 -> {
                if (chosen.isReady() && simulation.chance(30)) {
                    chosen.rest();
                } else if (chosen.isReady()) {
                    chosen.drain();
                }
            }
            case 2, 3 -> crash(chosen);
            case 4, 5 -> pause(chosen, simulation.between(100, 9_000), simulation.chance(50));
            case 6, 7, 8 ->
                cut("IN TWO", awake.subList(0, 1 + simulation.random.nextInt(Math.max(1, awake.size() - 1))), awake, 2);
            case 9 -> cut("IN ONE DIRECTION", awake.subList(0, 1), awake, simulation.random.nextInt(2));
            case 10 ->
                cut(
                        "BETWEEN TWO",
                        awake.subList(0, 1),
                        awake.subList(1, Math.min(2, awake.size())),
                        simulation.random.nextInt(3));
            default -> chosen.setClock(simulation.skew());
        }
        return chosen;
    }

    /** Ends a process. Sometimes only its Hazelcast member ends at first, as after an {@code OutOfMemoryError}. */
    void crash(SimulatedNode node) {
        boolean onlyMember = simulation.chance(20);
        simulation.trace(node, onlyMember ? "LOSES ITS MEMBER" : "CRASHES");
        simulation.endMember(node, simulation.between(100, 4_000));
        if (onlyMember) {
            simulation.after(2_000, () -> simulation.end(node, 0));
        } else {
            simulation.end(node, 0);
        }
    }

    /**
     * Whether a node may join now. During a split, a new node could lead to two majorities, see SimulationTest.
     *
     * @param another the node that is about to join; null when it does not exist yet
     */
    private boolean mayJoin(@Nullable SimulatedNode another) {
        if (simulation.mode != Mode.MAJORITY) {
            return simulation.nodes().stream().filter(SimulatedNode::running).count() < MOST_NODES;
        }
        int alive = 0;
        int counted = Integer.MAX_VALUE; // some nodes may not know yet that another one has left
        boolean forgotten = true; // whether all leases that lost nodes have confirmed are over
        boolean whole = simulation.grid.quiet() && simulation.network.isWhole();
        boolean reached = another == null; // a process that finds no member runs all children alone
        for (SimulatedNode node : simulation.nodes()) {
            if (node.over()) {
                forgotten &= simulation.now() - node.endedAt()
                        > Authority.holdOf(Simulation.LONGEST_LEASE).toMillis();
            } else if (node != another) {
                alive++;
                whole &= !node.paused();
                reached |= !node.paused();
                counted = Math.min(counted, node.guard().counted());
            }
        }
        return alive < MOST_NODES && (whole || (alive < counted && forgotten && reached));
    }

    private void pause(SimulatedNode node, long millis, boolean clockStands) {
        if (!node.awake()) {
            return;
        }
        simulation.trace(node, "STANDS STILL");
        node.pause();
        simulation.grid.checkAfter(simulation.between(300, 5_000));
        simulation.after(millis, () -> {
            if (node.running() && node.paused()) {
                simulation.trace(node, "GOES ON");
                node.resume(clockStands);
                simulation.grid.mergeAfter(simulation.between(300, 6_000));
            }
        });
    }

    private void cut(String how, List<SimulatedNode> some, List<SimulatedNode> others, int direction) {
        if (others.stream().anyMatch(node -> isUnknownAndAlone(node) || missesAFirstNode(node))) {
            return;
        }
        simulation.trace("THE NETWORK IS CUT", how, some);
        separate(some, others, direction);
        simulation.grid.checkAfter(simulation.between(300, 5_000));
        simulation.after(simulation.between(300, 12_000), this::heal);
    }

    /** Whether a node counts only itself, and no other node sees it as a member yet. See SimulationTest. */
    private boolean isUnknownAndAlone(SimulatedNode node) {
        return node.knowsNoOther()
                && node.directory().members().size() > 1
                && ready().stream()
                        .noneMatch(other -> other != node && other.hazelcast().sees(node.id()));
    }

    /** Whether a node counts one of the first nodes, but does not see it as a member yet. See SimulationTest. */
    private boolean missesAFirstNode(SimulatedNode node) {
        return simulation.mode == Mode.MAJORITY
                && simulation.elapsed() <= SimulatedGrid.LONGEST_JOIN + simulation.scenario.latestNewsMillis()
                && node.guard().counted() > node.directory().members().size();
    }

    /** @param direction which messages are lost: 0 for those of the first group, 1 for those to it, 2 for both */
    void separate(List<SimulatedNode> some, List<SimulatedNode> others, int direction) {
        for (SimulatedNode one : some) {
            for (SimulatedNode other : others) {
                if (!some.contains(other) && direction != 1) {
                    simulation.network.cut(one, other);
                }
                if (!some.contains(other) && direction != 0) {
                    simulation.network.cut(other, one);
                }
            }
        }
    }

    private void heal() {
        simulation.trace("THE NETWORK IS WHOLE");
        simulation.network.heal();
        simulation.grid.mergeAfter(simulation.between(300, 6_000));
    }
}
