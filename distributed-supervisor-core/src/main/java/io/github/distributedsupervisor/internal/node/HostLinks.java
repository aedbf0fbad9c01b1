package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.host.OtherHost;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.Standing;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Answers what the host asks of the rest of its node. */
public class HostLinks implements HostParts.Node {

    private final BackLinks links;
    private final Set<String> announcing;
    private final Map<String, LeasePromise.Kind> leased;

    /**
     * Creates the answers for the types of a node.
     *
     * @param announcing the types of children that act only in their runs
     * @param leased those that a short lease holds
     */
    public HostLinks(BackLinks links, Set<String> announcing, Map<String, LeasePromise.Kind> leased) {
        this.links = links;
        this.announcing = Set.copyOf(announcing);
        this.leased = Map.copyOf(leased);
    }

    @Override
    public CompletableFuture<@Nullable Void> confirmation() {
        return links.parts.get().keeper().confirmation();
    }

    @Override
    public @Nullable CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record) {
        return links.parts.get().declarations().beforeStart(record);
    }

    @Override
    public int countNodesFor(String type) {
        return links.context().directory().view().nodesWith(type).size();
    }

    @Override
    public @Nullable String nextNodeFor(ChildRecord record) {
        return FailedStarts.nextNode(
                record,
                links.context().directory().view(),
                links.context().hazelcast().getCluster().getMembers().stream()
                        .map(member -> member.getUuid().toString())
                        .toList());
    }

    @Override
    public OtherHost otherHostFor(ChildRecord record) {
        NodeDirectory directory = links.context().directory();
        NodePin pin = record.spec().pin();
        try {
            Standing standing = directory.own().standing();
            if (standing == null || (pin != null && pin.required())) {
                return OtherHost.NONE;
            }
            boolean hasType = directory.view().nodesWith(record.spec().type()).stream()
                    .anyMatch(node -> !node.equals(directory.self()));
            return new OtherHost(hasType, standing.silenceMillis(), standing.leaseMillis());
        } catch (HazelcastInstanceNotActiveException e) {
            return OtherHost.NONE;
        }
    }

    @Override
    public boolean isOfOtherBuild(String sender) {
        return links.context().directory().isOfOtherBuild(sender);
    }

    @Override
    public @Nullable String nodeOfCaller(ChildRecord record, String sender, long quietMillis) {
        NodeContext context = links.context();
        if (!context.leases().holds() || context.saves().whyNothingStarts() != null) {
            return null; // the state could not be written
        }
        return context.directory()
                .view()
                .nodeOfCaller(record, sender, quietMillis, context.time().epochMillis());
    }

    @Override
    public void replacedHasLeft(String name) {
        links.parts.get().checks().names(List.of(name), 0);
    }

    @Override
    public boolean announcesRuns(ChildRecord record) {
        return announcing.contains(record.spec().type());
    }

    @Override
    public ShortLeases shortLeases() {
        return links.context().leases().shortLeases();
    }

    @Override
    public @Nullable LeasePromise promiseOf(String type, String lease) {
        LeasePromise.Kind kind = leased.get(type);
        return kind == null || !shortLeases().exist()
                ? null
                : new LeasePromise(lease, kind, links.context().takeovers().promiseMillis());
    }

    @Override
    public boolean coordinates(String name) {
        NodeDirectory directory = links.context().directory();
        return directory.self().equals(directory.coordinatorOf(name));
    }

    @Override
    public void rests(String name) {
        links.parts
                .get()
                .checks()
                .names(List.of(name), links.context().settings().sweepInterval().toMillis());
    }

    @Override
    public void failedOver(String name) {
        links.messages().ifPresent(each -> each.failedOver(name));
    }
}
