package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.decisions.ClusterView;

/** Moves the durable children away from a node that cannot reach the database, where they answer no call. */
public final class DurableHandOffs {

    private final NodeDirectory directory;
    private final ChildHost host;

    public DurableHandOffs(NodeDirectory directory, ChildHost host) {
        this.directory = directory;
        this.host = host;
    }

    /** A child stays while it is busy, or while no other node can run it, so this is called again and again. Control thread only. */
    public void handOff() {
        ClusterView view = directory.view();
        for (HostedChild child : host.all()) {
            String target =
                    child.is(HostedChild.Stage.RUNNING) && child.process().isDurable()
                            ? view.placementOf(child.record().spec())
                            : null;
            if (target != null && !target.equals(view.self())) {
                child.process().giveUpCheckpoint(); // its stop would wait for the save
                host.release(child.name, child.record().incarnation(), target, false, reply -> {});
            }
        }
    }
}
