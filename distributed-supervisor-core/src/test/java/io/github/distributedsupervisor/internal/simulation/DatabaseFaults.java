package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.cluster.database.ListChanges;
import io.github.distributedsupervisor.internal.cluster.database.Successors;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Causes the faults that only the database mode survives, beside those of {@link SimulatedFaults}. */
final class DatabaseFaults {

    private static final int MOST_PROCESSES = 12;

    private final Simulation simulation;
    /** How many faults wait for the next change of the list. */
    private int atChange;
    /** How many of the next proposals are random ones. */
    private int whims;

    private int percentWithLockFiles = 40;
    private @Nullable SimulatedNode leaver;
    private Runnable atNextChange = () -> {};
    private Runnable atNextProposal = () -> {};

    DatabaseFaults(Simulation simulation) {
        this.simulation = simulation;
    }

    void begin(long until) {
        if (!simulation.scenario.hasPoison()) {
            simulation.faults.repeat(simulation.random.nextInt(4), 1_500, until * 2 / 3, this::fault);
        }
    }

    private List<SimulatedNode> running() {
        return simulation.nodes().stream().filter(SimulatedNode::running).toList();
    }

    private List<SimulatedNode> listed(Group row) {
        return running().stream().filter(node -> row.lists(node.groupId())).toList();
    }

    private void fault() {
        List<SimulatedNode> running = running();
        switch (simulation.random.nextInt(7)) {
            case 0 -> outage(running, simulation.between(500, 16_000));
            case 1 ->
                outage(
                        running.stream().filter(node -> simulation.chance(50)).toList(),
                        simulation.between(500, 16_000));
            case 2 -> {
                addIsolated(running);
                if (simulation.chance(60)) {
                    outage(running, simulation.between(2_000, 18_000));
                }
            }
            case 3 -> {
                running.stream().filter(node -> simulation.chance(80)).forEach(simulation.faults::crash);
                add(simulation.between(0, 3_000));
            }
            case 4 -> {
                atChange++;
                add(0);
            }
            case 5 -> {
                whims += 1 + simulation.random.nextInt(2);
                atChange += simulation.random.nextInt(2);
                if (simulation.chance(50)) {
                    addIsolated(running);
                }
            }
            default -> {
                addIsolated(running);
                running.stream()
                        .filter(SimulatedNode::isReady)
                        .forEach(node -> node.after(simulation.between(0, 3_000), node::drain));
            }
        }
    }

    private void outage(List<SimulatedNode> nodes, long millis) {
        nodes.forEach(simulation.database::cutOff);
        simulation.after(millis, simulation.database::reconnect);
    }

    private void add(long delay) {
        if (simulation.nodes().size() < MOST_PROCESSES) {
            SimulatedNode added = simulation.newNode();
            simulation.after(delay, () -> simulation.grid.join(added));
        }
    }

    /** Starts a process that reaches only the database. */
    private void addIsolated(List<SimulatedNode> others) {
        if (simulation.nodes().size() < MOST_PROCESSES) {
            SimulatedNode added = simulation.newNode();
            simulation.faults.separate(List.of(added), others, 2);
            simulation.grid.join(added);
        }
    }

    /** The author does not learn that its change was written. The old nodes lose the database and the new nodes. */
    void written(SimulatedNode author, Group old, Group next) {
        Runnable scripted = atNextChange;
        atNextChange = () -> {};
        scripted.run();
        if (atChange == 0 || simulation.calm() || !old.lists(author.groupId())) {
            return;
        }
        atChange--;
        List<SimulatedNode> some = simulation.chance(70)
                ? listed(old)
                : listed(old).stream()
                        .filter(node -> !next.lists(node.groupId()) || node == author)
                        .toList();
        simulation.trace("THE NETWORK IS CUT AT A CHANGE", some);
        outage(some, simulation.between(4_000, 16_000));
        simulation.faults.separate(some, running(), 2);
        simulation.grid.checkAfter(simulation.between(300, 2_000));
    }

    /** Sometimes proposes a random list, because the rules must be safe for any. */
    ListChanges changes(GroupRules rules) {
        return new ListChanges(rules) {
            @Override
            public @Nullable Set<String> proposal(
                    Standing self, Members members, boolean mayLeave, boolean closes, long now) {
                Set<String> sensible = super.proposal(self, members, mayLeave, closes, now);
                if (sensible != null) {
                    Runnable scripted = atNextProposal;
                    atNextProposal = () -> {};
                    scripted.run();
                }
                if (leaver != null && leaver.groupId().equals(self.id())) {
                    simulation.database.cutOff(leaver);
                    leaver = null;
                    return Set.of();
                }
                if (whims == 0 || simulation.calm()) {
                    return sensible;
                }
                whims--;
                Set<String> any = new TreeSet<>(self.row().nodes());
                any.addAll(rules.applicants(self.row(), members.peers()));
                int dropped = simulation.chance(30) ? 100 : 40;
                any.removeIf(node -> simulation.chance(dropped));
                return any;
            }
        };
    }

    /** Lets a node propose a list without itself, and lose the database before that is written. */
    void proposeToLeaveInVain(SimulatedNode node) {
        leaver = node;
    }

    /** Causes a fault after the next list is written, and before its author learns of that. */
    void atNextChange(Runnable fault) {
        atNextChange = fault;
    }

    /** Causes a fault after a node has chosen the next list, and before it sends the statement. */
    void atNextProposal(Runnable fault) {
        atNextProposal = fault;
    }

    void hideLockFiles() {
        percentWithLockFiles = 0;
    }

    void showLockFiles() {
        percentWithLockFiles = 100;
    }

    /** Some machines show a new process the lock files of all earlier ones. */
    Successors successors() {
        boolean sees = simulation.chance(percentWithLockFiles);
        return id -> sees
                && simulation.nodes().stream()
                        .anyMatch(node -> node.groupId().equals(id)
                                && (node.ended() || !simulation.uses(Mitigation.SUCCESSOR_OF_DEAD)));
    }

    /** Ends all faults, and starts a node if none is left. */
    void end() {
        simulation.database.reconnect();
        simulation.after(6_000, this::look);
    }

    private void look() {
        if (running().stream().allMatch(SimulatedNode::leaving)) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.grid.mergeAfter(500);
        if (simulation.forever && listed(simulation.database.row()).isEmpty()) {
            running().forEach(node -> node.authority().acceptLosses());
        }
        simulation.after(6_000, this::look);
    }
}
