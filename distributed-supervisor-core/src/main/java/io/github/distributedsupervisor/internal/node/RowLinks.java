package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers what the records in rows ask of the host and the coordinator of their node. */
public final class RowLinks implements RowNode {

    private final BackLinks links;

    public RowLinks(BackLinks links) {
        this.links = links;
    }

    @Override
    public NodeContext context() {
        return links.context();
    }

    @Override
    public void findEnded(Map<String, Long> incarnations, Consumer<Set<String>> then) {
        links.parts.get().assignments().findEnded(incarnations, then);
    }

    @Override
    public @Nullable ChildRecord hosted(String name) {
        HostedChild child = links.parts.get().host().find(name);
        return child == null || child.abandoned() ? null : child.record();
    }

    @Override
    public List<ChildRecord> hosted() {
        return links.parts.get().host().records();
    }

    @Override
    public CompletableFuture<Boolean> hasChild(String node, String name, long mostMillis) {
        return node.equals(links.context().directory().self())
                ? CompletableFuture.completedFuture(links.parts.get().host().find(name) != null)
                : links.context()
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
        links.context()
                .threads()
                .control()
                .execute(() -> links.parts.get().host().stops().stopOutdated(own));
    }

    @Override
    public boolean lacksRoomFor(ChildRecord record) {
        return isCrowded() && links.parts.get().host().stops().room.limits(record);
    }

    @Override
    public boolean isCrowded() {
        return links.parts.get().host().stops().room.isCrowded();
    }

    @Override
    public void check(Collection<String> names) {
        links.parts.get().checks().names(names, 0);
    }

    @Override
    public boolean found(List<ChildRecord> records) {
        links.parts.get().conversion().ifPresent(conversion -> conversion.see(Set.of(), records, List.of()));
        return links.parts.get().declarations().seeSleeping(records);
    }

    @Override
    public Predicate<ChildRecord> mustWait() {
        ClusterView view = links.context().directory().view();
        return record -> record.spec().runs().isEmpty()
                ? links.parts.get().claims().postponesExpiry(record)
                : view.placementOf(record.spec()) == null;
    }

    @Override
    public CompletableFuture<Boolean> tellOfSleepers(String counter, long changes) {
        String node = links.context().directory().coordinatorOf(counter);
        long patience = links.context().settings().sweepInterval().toMillis();
        return node == null
                ? CompletableFuture.completedFuture(false)
                : links.context()
                        .peers()
                        .answer(node, new Query.SleepersChanged(changes), patience)
                        .handleAsync((reply, failure) -> reply != null && reply.isOk(), Runnable::run);
    }

    @Override
    public long unfinished() {
        return links.parts.get().declarations().unfinished();
    }

    @Override
    public CompletableFuture<Outcome> end(ChildRecord child, Supplier<CompletableFuture<Outcome>> tombstone) {
        return links.messages().map(each -> each.end(child, tombstone)).orElseGet(tombstone);
    }
}
