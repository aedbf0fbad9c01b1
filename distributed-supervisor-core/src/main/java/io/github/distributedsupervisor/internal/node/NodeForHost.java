package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.decisions.UnreadableStates;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the host of a node. The host is created before the parts that answer, and asks only after the node is
 * attached.
 *
 * @param announcing the types of children that act only in their runs
 */
record NodeForHost(NodeContext context, Set<String> announcing, Supplier<NodeRuntime> runtime)
        implements HostParts.Node {

    @Override
    public CompletableFuture<@Nullable Void> confirmation() {
        return runtime.get().node.keeper.confirmation();
    }

    @Override
    public @Nullable CompletableFuture<Optional<StoredSpec>> beforeStart(ChildRecord record) {
        return runtime.get().declarations.beforeStart(record);
    }

    @Override
    public @Nullable String nextReaderOf(ChildRecord record) {
        if (!context.settings().behaviour().strictValues()) {
            return null;
        }
        return UnreadableStates.nextNode(
                record,
                context.directory().view(),
                context.hazelcast().getCluster().getMembers().stream()
                        .map(member -> member.getUuid().toString())
                        .toList());
    }

    @Override
    public void replacedHasLeft(String name) {
        runtime.get().node.checks.names(List.of(name), 0);
    }

    @Override
    public boolean announcesRuns(ChildRecord record) {
        return announcing.contains(record.spec().type());
    }
}
