package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import java.util.LinkedHashMap;
import java.util.Map;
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

    /** Whether the next start after a failed one would be on another node. */
    boolean hasAlternative(StoredSpec spec, ClusterView view) {
        return FailedStarts.mayRunAnywhere(spec, view)
                && view.nodesFor(spec.type()).size() > 1;
    }

    /** Returns null when no node can run the child now. */
    @Nullable
    String choose(StoredSpec spec, @Nullable ChildRecord tombstone, ClusterView view) {
        String usual = view.placementOf(spec);
        return usual != null && hasFailed(tombstone) && hasAlternative(spec, view)
                ? FailedStarts.nodeAfter(tried.getOrDefault(spec.name(), usual), spec, view)
                : usual;
    }

    /** Keeps the failure in the new record, because a move for balance would return the child to the node that failed. */
    ChildRecord withReason(ChildRecord created, @Nullable ChildRecord tombstone, ClusterView view) {
        ChildFailure failure = tombstone == null ? null : tombstone.history().lastFailure();
        return failure != null && hasFailed(tombstone) && hasAlternative(created.spec(), view)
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
