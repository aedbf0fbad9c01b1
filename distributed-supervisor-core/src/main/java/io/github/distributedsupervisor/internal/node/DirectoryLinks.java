package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.MemberListener;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;

/** Tells the directory the load of its node, and passes on what it learns about the other nodes. */
public class DirectoryLinks implements NodeDirectory.Load, MemberListener {

    private final BackLinks links;

    public DirectoryLinks(BackLinks links) {
        this.links = links;
    }

    @Override
    public int children() {
        return links.parts.get().host().count();
    }

    @Override
    public boolean hangs() {
        return links.context().threads().controlHangs()
                || links.parts.get().merge().isSlow();
    }

    @Override
    public void changed() {
        links.parts.get().checks().all();
    }

    @Override
    public void removed(String node) {
        links.parts.get().host().forgetSender(node);
    }
}
