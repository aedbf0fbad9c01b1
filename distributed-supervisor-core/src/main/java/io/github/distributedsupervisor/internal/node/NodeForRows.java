package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.coordinator.Assignments;
import io.github.distributedsupervisor.internal.coordinator.Checks;
import io.github.distributedsupervisor.internal.coordinator.Claims;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.store.RowNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Answers the questions of the rows from the parts of this node. */
record NodeForRows(
        NodeContext context,
        ChildHost host,
        Assignments assignments,
        Claims claims,
        Checks checks,
        Predicate<List<ChildRecord>> onFound)
        implements RowNode {

    @Override
    public String self() {
        return context.directory().self();
    }

    @Override
    public Set<String> members() {
        return context.directory().members();
    }

    @Override
    public Group list() {
        return Objects.requireNonNull(context.guard().standing()).row();
    }

    @Override
    public boolean isActive() {
        return context.leases().isAdmitted()
                && !context.leases().lease().isOver()
                && context.takeovers().beginRead(this::members).getAsBoolean();
    }

    @Override
    public long lowestIncarnation() {
        return context.takeovers().lowestIncarnation(context.time().epochMillis());
    }

    @Override
    public boolean mayForget(long incarnation, long removedAt) {
        return context.takeovers().mayForget(incarnation, removedAt);
    }

    @Override
    public CompletableFuture<List<Optional<Long>>> termsWithoutHost(List<ChildRecord> records) {
        CompletableFuture<List<Optional<Long>>> terms = new CompletableFuture<>();
        long term = context.takeovers().term(); // if it ends before the question, the database refuses the take
        Map<String, Long> incarnations =
                records.stream().collect(Collectors.toMap(ChildRecord::name, ChildRecord::incarnation, Math::min));
        context.threads()
                .control()
                .execute(() -> assignments.findEnded(incarnations, ended -> {
                    Set<String> members = members();
                    terms.complete(records.stream()
                            .map(record -> ended.contains(record.name()) && !members.contains(record.host())
                                    ? Optional.of(term)
                                    : Optional.<Long>empty())
                            .toList());
                }));
        return context.threads().timer().limit(terms, context.takeovers().promiseMillis());
    }

    @Override
    public @Nullable ChildRecord hosted(String name) {
        HostedChild child = host.find(name);
        return child == null || child.abandoned() ? null : child.record();
    }

    @Override
    public List<ChildRecord> hosted() {
        return host.records();
    }

    @Override
    public boolean isCrowded() {
        return host.stops().idle.isCrowded();
    }

    @Override
    public Set<Object> ownPartitions() {
        ClusterView view = context.directory().view();
        return context.directory()
                .partitions()
                .keysWhere((partition, owner) -> view.self().equals(view.coordinatorOf(partition, owner)));
    }

    @Override
    public void check(Collection<String> names) {
        checks.names(names, 0);
    }

    @Override
    public boolean found(List<ChildRecord> records) {
        return onFound.test(records);
    }

    @Override
    public Predicate<ChildRecord> mustWait() {
        ClusterView view = context.directory().view();
        return record -> record.spec().runs().isEmpty()
                ? claims.postponesExpiry(record)
                : view.placementOf(record.spec()) == null;
    }
}
