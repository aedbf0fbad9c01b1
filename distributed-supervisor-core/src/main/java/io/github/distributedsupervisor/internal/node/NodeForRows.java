package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Answers the questions of the rows from the parts of this node, which are created after them. */
public record NodeForRows(Supplier<NodeParts> parts) implements RowNode {

    @Override
    public NodeContext context() {
        return parts.get().context;
    }

    @Override
    public void findEnded(Map<String, Long> incarnations, Consumer<Set<String>> then) {
        parts.get().assignments.findEnded(incarnations, then);
    }

    @Override
    public @Nullable ChildRecord hosted(String name) {
        HostedChild child = parts.get().host.find(name);
        return child == null || child.abandoned() ? null : child.record();
    }

    @Override
    public List<ChildRecord> hosted() {
        return parts.get().host.records();
    }

    @Override
    public boolean isCrowded() {
        return parts.get().host.stops().idle.isCrowded();
    }

    @Override
    public void check(Collection<String> names) {
        parts.get().checks.names(names, 0);
    }

    @Override
    public boolean found(List<ChildRecord> records) {
        return parts.get().onSleeping.test(records);
    }

    @Override
    public Predicate<ChildRecord> mustWait() {
        ClusterView view = context().directory().view();
        return record -> record.spec().runs().isEmpty()
                ? parts.get().claims.postponesExpiry(record)
                : view.placementOf(record.spec()) == null;
    }
}
