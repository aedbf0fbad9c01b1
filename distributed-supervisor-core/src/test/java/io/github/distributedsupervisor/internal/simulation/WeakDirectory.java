package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.time.ClusterTime;

/** A directory that can treat every node as a member. */
final class WeakDirectory extends NodeDirectory {

    private final Simulation simulation;

    WeakDirectory(Parts parts, ClusterTime time, Simulation simulation) {
        super(parts, time);
        this.simulation = simulation;
    }

    @Override
    public boolean isMember(String id) {
        return super.isMember(id) || !simulation.uses(Mitigation.MEMBERS_ONLY);
    }
}
