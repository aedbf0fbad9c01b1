package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.Comparator;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Chooses the node that takes a child on the {@link DirectPath}. Control thread only. */
record DirectHosts(NodeContext context, ChildHost host, ChildTypes types) {

    /**
     * The node that the usual placement chooses among those that answer, and otherwise a standby of this cluster. Null if
     * there is none.
     *
     * @param called whether a caller waits for the child
     */
    @Nullable
    String choose(String name, boolean called) {
        NodeDirectory directory = context.directory();
        String type = NamePart.typeOf(name);
        ClusterView view = directory.view();
        Set<String> fit = fitAmong(view.members());
        StoredSpec spec = new StoredSpec(type, name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        String placed = view.among(fit).placementOf(spec, view.asker());
        if (placed != null || !called) {
            return placed;
        }
        Stream<Announcement> own = mayTake(type, true) ? Stream.of(directory.own()) : Stream.empty();
        return Stream.concat(own, directory.others().stream().sorted(Comparator.comparing(Announcement::node)))
                .filter(node -> fit.contains(node.node()) && node.takes(type))
                .min(Comparator.comparing(Announcement::warmsUp))
                .map(Announcement::node)
                .orElse(null);
    }

    /**
     * A node that the usual placement prefers to the chosen one, and that may only pause. Null if there is none. So a node that
     * warms up, or whose build has no traffic, gets no child while the others live.
     */
    @Nullable
    String preferredTo(String chosen, String name) {
        ClusterView view = context.directory().view();
        Set<String> usual = view.nodesFor(NamePart.typeOf(name), view.asker());
        return usual.contains(chosen)
                ? null
                : usual.stream().filter(this::mayReturn).findFirst().orElse(null);
    }

    private boolean mayReturn(String member) {
        ShortLeases leases = context.leases().shortLeases();
        if (member.equals(context.directory().self())) {
            return leases.own() != null && !leases.holds();
        }
        ShortLeases.Line line = leases.lineTo(member);
        return line == null || (line.isSilent() && !line.isGone());
    }

    private Set<String> fitAmong(Set<String> members) {
        ShortLeases leases = context.leases().shortLeases();
        String self = context.directory().self();
        Set<String> fit = new TreeSet<>(members);
        fit.removeAll(leases.situation().unfit());
        fit.removeIf(member -> member.equals(self) ? !leases.holds() : leases.lineTo(member) == null);
        return fit;
    }

    /** Whether this node may take a child of this type. A standby takes only entities, and only for a caller. */
    boolean mayTake(String type, boolean called) {
        LeasePromise.Kind kind = host.leasedAs(type);
        boolean isActive = context.leases().isAdmitted() && context.leases().holds();
        Standing standing = context.guard().standing();
        return (kind == LeasePromise.Kind.LISTENER
                        ? isActive
                        : kind == LeasePromise.Kind.ENTITY && (isActive || called))
                && types.offered().contains(type)
                && !host.refusesNew()
                && standing != null
                && standing.takesChildren();
    }

    /** Whether the application of a member is not ready, while that of this node is. */
    boolean isLessReady(String member) {
        ClusterView view = context.directory().view();
        return view.warmsUp(member) && !view.warmsUp(view.self());
    }
}
