package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.database.StillRows;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets the members renew their rows, and remove a member that has no connection when {@link StillRows} names it. A cut
 * counts as a closed connection, so living members are removed too.
 */
final class SimulatedMemberTable {

    private static final long STEP = 100;
    private static final int STEPS_PER_RENEWAL = 10;

    final Set<SimulatedNode> removedDead = new HashSet<>();
    final Set<SimulatedNode> removedAlive = new HashSet<>();
    private final Simulation simulation;
    private final Map<SimulatedNode, StillRows.Row> rows = new HashMap<>();
    private final Map<SimulatedNode, StillRows> watches = new HashMap<>();
    private int steps;

    SimulatedMemberTable(Simulation simulation) {
        this.simulation = simulation;
        simulation.after(STEP, this::step);
    }

    private void step() {
        steps++;
        for (SimulatedNode node : simulation.nodes()) {
            if ((steps + 3 * node.number()) % STEPS_PER_RENEWAL == 0 && node.awake() && !node.over()) {
                renew(node, watches.computeIfAbsent(node, each -> new StillRows()));
            }
        }
        simulation.after(STEP, this::step);
    }

    private void renew(SimulatedNode node, StillRows watch) {
        if (!simulation.database.isReachedBy(node)) {
            watch.interrupt();
            return;
        }
        rows.put(node, new StillRows.Row(node.process(), Instant.ofEpochMilli(simulation.now())));
        Set<String> still = watch.see(rows.values());
        SimulatedCluster cluster = simulation.grid.clusterOf(node);
        for (SimulatedNode member : cluster == null ? List.<SimulatedNode>of() : cluster.members()) {
            if (still.contains(member.process())) {
                removeUnlessConnected(node, member);
            }
        }
    }

    private void removeUnlessConnected(SimulatedNode node, SimulatedNode member) {
        if (member.over()) {
            removedDead.add(member);
            simulation.grid.gone(member, 0);
        } else if (!simulation.network.connects(node, member)) {
            removedAlive.add(member);
            simulation.grid.checkAfter(0);
        }
    }
}
