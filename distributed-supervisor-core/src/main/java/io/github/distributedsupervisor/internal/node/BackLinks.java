package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.MemberListener;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.delivery.PostOffice;
import io.github.distributedsupervisor.internal.delivery.WaitingMessages;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.placement.decisions.Placement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the parts of a node that are created first, from those that are created later. They ask only after the node is
 * attached to the transport.
 */
public class BackLinks implements RowNode, HostParts.Node, NodeDirectory.Load, MemberListener {

    final Late<NodeParts> parts = new Late<>();
    private final Set<String> announcing;
    private final Set<String> failingOverFast;
    private final Set<String> withShortTolerance;

    /** Empty in a set-up without durable messages. */
    private volatile Optional<WaitingMessages> messages = Optional.empty();

    /**
     * @param announcing the types of children that act only in their runs
     * @param failingOverFast those whose class has {@code fastFailover}
     * @param withShortTolerance those of entities and listeners
     */
    public BackLinks(Set<String> announcing, Set<String> failingOverFast, Set<String> withShortTolerance) {
        this.withShortTolerance = Set.copyOf(withShortTolerance);
        this.failingOverFast = Set.copyOf(failingOverFast);
        this.announcing = Set.copyOf(announcing);
    }

    // ---- durable messages

    public void follow(PostOffice office) {
        messages = Optional.of(office.waiting);
    }

    CompletableFuture<Boolean> hasMessages(String name) {
        return messages.map(each -> each.keep(name)).orElseGet(() -> CompletableFuture.completedFuture(false));
    }

    @Override
    public void failedOver(String name) {
        messages.ifPresent(each -> each.failedOver(name));
    }

    @Override
    public CompletableFuture<Outcome> end(ChildRecord child, Supplier<CompletableFuture<Outcome>> tombstone) {
        return messages.map(each -> each.end(child, tombstone)).orElseGet(tombstone);
    }

    // ---- the directory

    @Override
    public int children() {
        return parts.get().host().count();
    }

    @Override
    public boolean hangs() {
        return context().threads().controlHangs() || parts.get().merge().isSlow();
    }

    @Override
    public void changed() {
        parts.get().checks().all();
    }

    @Override
    public void removed(String node) {
        parts.get().host().forgetSender(node);
    }

    /** Whether this node is the one that writes into the history that another one leaves. */
    boolean recordsEndOf(String node) {
        Set<String> others = context().directory().view().readyNodes();
        others.remove(node); // it may be ready until it has left
        return context().directory().self().equals(Placement.rendezvous(node, others));
    }

    // ---- the host

    @Override
    public CompletableFuture<@Nullable Void> confirmation() {
        return parts.get().keeper().confirmation();
    }

    @Override
    public @Nullable CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record) {
        return parts.get().declarations().beforeStart(record);
    }

    @Override
    public int countNodesFor(String type) {
        return context().directory().view().nodesFor(type).size();
    }

    @Override
    public @Nullable String nextNodeFor(ChildRecord record) {
        return FailedStarts.nextNode(
                record,
                context().directory().view(),
                context().hazelcast().getCluster().getMembers().stream()
                        .map(member -> member.getUuid().toString())
                        .toList());
    }

    @Override
    public void replacedHasLeft(String name) {
        parts.get().checks().names(List.of(name), 0);
    }

    @Override
    public boolean announcesRuns(ChildRecord record) {
        return announcing.contains(record.spec().type());
    }

    @Override
    public boolean failsOverFast(ChildRecord record) {
        return failingOverFast.contains(record.spec().type());
    }

    @Override
    public boolean hasShortTolerance(ChildRecord record) {
        return withShortTolerance.contains(record.spec().type());
    }

    @Override
    public boolean coordinates(String name) {
        NodeDirectory directory = context().directory();
        return directory.self().equals(directory.coordinatorOf(name));
    }

    @Override
    public void rests(String name) {
        parts.get()
                .checks()
                .names(List.of(name), context().settings().sweepInterval().toMillis());
    }

    // ---- the rows

    @Override
    public NodeContext context() {
        return parts.get().context();
    }

    @Override
    public void findEnded(Map<String, Long> incarnations, Consumer<Set<String>> then) {
        parts.get().assignments().findEnded(incarnations, then);
    }

    @Override
    public @Nullable ChildRecord hosted(String name) {
        HostedChild child = parts.get().host().find(name);
        return child == null || child.abandoned() ? null : child.record();
    }

    @Override
    public List<ChildRecord> hosted() {
        return parts.get().host().records();
    }

    @Override
    public CompletableFuture<Boolean> hasChild(String node, String name, long mostMillis) {
        return node.equals(context().directory().self())
                ? CompletableFuture.completedFuture(parts.get().host().find(name) != null)
                : context()
                        .peers()
                        .answer(node, new Query.Inspect(name), mostMillis)
                        .handleAsync(
                                (reply, failure) -> reply != null
                                        && reply.status() != NodeReply.Status.NONE
                                        && reply.status() != NodeReply.Status.RETRY,
                                Runnable::run);
    }

    @Override
    public void stopOutdated(ChildRecord own) {
        context().threads().control().execute(() -> parts.get().host().stops().stopOutdated(own));
    }

    @Override
    public boolean lacksRoomFor(ChildRecord record) {
        return isCrowded() && parts.get().host().stops().room.limits(record);
    }

    @Override
    public boolean isCrowded() {
        return parts.get().host().stops().room.isCrowded();
    }

    @Override
    public void check(Collection<String> names) {
        parts.get().checks().names(names, 0);
    }

    @Override
    public boolean found(List<ChildRecord> records) {
        parts.get().conversion().ifPresent(conversion -> conversion.see(Set.of(), records, List.of()));
        return parts.get().declarations().seeSleeping(records);
    }

    @Override
    public Predicate<ChildRecord> mustWait() {
        ClusterView view = context().directory().view();
        return record -> record.spec().runs().isEmpty()
                ? parts.get().claims().postponesExpiry(record)
                : view.placementOf(record.spec()) == null;
    }

    @Override
    public CompletableFuture<Boolean> tellOfSleepers(String counter, long changes) {
        String node = context().directory().coordinatorOf(counter);
        long patience = context().settings().sweepInterval().toMillis();
        return node == null
                ? CompletableFuture.completedFuture(false)
                : context()
                        .peers()
                        .answer(node, new Query.SleepersChanged(changes), patience)
                        .handleAsync((reply, failure) -> reply != null && reply.isOk(), Runnable::run);
    }

    @Override
    public long unfinished() {
        return parts.get().declarations().unfinished();
    }
}
