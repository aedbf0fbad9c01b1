package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the node of a new child. Each failed first start leads to another node, so that one
 * replica with a bad release or setting cannot keep a name down. Control thread only.
 */
final class FirstNodes {

    private static final int MAX_NAMES = 10_000;

    /** The node of the last attempt for each name that has failed before, because a tombstone has no host. */
    private final Map<String, String> tried = new LinkedHashMap<>() {
        @Override
        protected boolean removeEldestEntry(Map.Entry<String, String> eldest) {
            return size() > MAX_NAMES;
        }
    };

    /** Whether the next start on demand after a failed one would be on another node. */
    boolean hasAlternative(StoredSpec spec, Asker asker, ClusterView view) {
        return takingTurns(spec, true, asker, view).size() > 1;
    }

    /** An explicit start may come from a runner that needs the code of its own node, which still warms up. */
    private static Set<String> takingTurns(StoredSpec spec, boolean onDemand, Asker asker, ClusterView view) {
        if (!FailedStarts.mayRunAnywhere(spec, view)) {
            return Set.of();
        }
        return view.builds().inUse(onDemand ? view.nodesFor(spec.type()) : view.nodesWith(spec.type()), asker.build());
    }

    /** Returns null when no node can run the child now. */
    @Nullable
    String choose(StoredSpec spec, UUID start, Asker asker, @Nullable ChildRecord tombstone, ClusterView view) {
        String usual = view.placementOf(spec, asker);
        Set<String> nodes =
                hasFailed(tombstone) ? takingTurns(spec, StartIds.isOnDemand(start), asker, view) : Set.of();
        return usual != null && nodes.size() > 1
                ? FailedStarts.nodeAfter(tried.getOrDefault(spec.name(), usual), nodes)
                : usual;
    }

    /** Keeps the failure in the new record, because a move for balance would return the child to the node that failed. */
    ChildRecord withReason(ChildRecord created, Asker asker, @Nullable ChildRecord tombstone, ClusterView view) {
        ChildFailure failure = tombstone == null ? null : tombstone.history().lastFailure();
        return failure != null
                        && hasFailed(tombstone)
                        && takingTurns(created.spec(), StartIds.isOnDemand(created.startId()), asker, view)
                                        .size()
                                > 1
                ? created.movedAfter(FailedStarts.marked(FailureText.withoutStack(failure)), created.changedAt())
                : created;
    }

    /** Notes that the record for a start on this node is written. */
    void created(String name, @Nullable ChildRecord tombstone, String node) {
        if (hasFailed(tombstone)) {
            tried.put(name, node);
        } else {
            tried.remove(name);
        }
    }

    private static boolean hasFailed(@Nullable ChildRecord tombstone) {
        return tombstone != null && tombstone.onlyFailedToStart();
    }
}
