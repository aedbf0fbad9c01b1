package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.majority.ProcessLocks;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The lock file of one process, and what it sees of those on its machine. */
final class SimulatedLocks implements ProcessLocks {

    private final SimulatedNode node;
    private final Simulation simulation;
    private final Set<String> seen = new HashSet<>();
    private @Nullable String heldAs;
    private Set<String> note = Set.of();

    SimulatedLocks(SimulatedNode node, Simulation simulation) {
        this.node = node;
        this.simulation = simulation;
    }

    @Override
    public Sight lookAt(String id) {
        for (SimulatedNode other : simulation.nodes()) {
            if (id.equals(other.locks.heldAs) && (other.number() - node.number()) % simulation.machines == 0) {
                boolean takenForHeld = seen.add(id) && !simulation.uses(Mitigation.LOCK_SEEN_HELD);
                return takenForHeld || (simulation.locksWork && !other.ended())
                        ? new Sight.Held()
                        : new Sight.Free(simulation.uses(Mitigation.DIED_TOGETHER) ? other.locks.note : ownView());
            }
        }
        return new Sight.Missing();
    }

    /** A note in which this node finds itself, and nobody whom it does not know. */
    private Set<String> ownView() {
        return Set.of(node.id());
    }

    @Override
    public void hold(String self, Set<String> newNote) {
        heldAs = self;
        note = newNote;
    }

    @Override
    public void remove() {
        heldAs = null;
    }
}
