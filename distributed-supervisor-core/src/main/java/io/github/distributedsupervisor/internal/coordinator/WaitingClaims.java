package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.support.ControlThread;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * The children of lost nodes that wait for their claim. They are claimed in slices. If all were claimed at once, most
 * writes would time out in the queues of Hazelcast, and would delay the other children. Any thread.
 */
final class WaitingClaims {

    /** At this interval the next slices begin anyway, because children may take long to start. */
    private static final long LONGEST_MILLIS = 500;

    private final int sliceSize;
    private final ControlThread threads;
    private final Function<Slice, CompletableFuture<Boolean>> claim;
    private final Runnable onEmpty;
    private final Queue<Slice> waiting = new ArrayDeque<>();
    private final List<Slice> underWay = new ArrayList<>();
    private boolean waits;

    /** @param view the cluster for which the actions were decided */
    record Slice(List<Action.Assign> children, ClusterView view) {}

    /**
     * @param claim claims a slice. Completes with false when nothing can be claimed now; the waiting slices are then
     *     dropped
     * @param onEmpty runs when children have waited, and none waits any more
     */
    WaitingClaims(
            int sliceSize, ControlThread threads, Function<Slice, CompletableFuture<Boolean>> claim, Runnable onEmpty) {
        this.sliceSize = sliceSize;
        this.threads = threads;
        this.claim = claim;
        this.onEmpty = onEmpty;
    }

    /** An empty list is passed on as one empty slice. */
    synchronized void add(List<Action.Assign> children, ClusterView view) {
        int from = 0;
        do {
            int to = Math.min(children.size(), from + sliceSize);
            waiting.add(new Slice(children.subList(from, to), view));
            from = to;
        } while (from < children.size());
        next();
    }

    synchronized boolean any() {
        return !waiting.isEmpty();
    }

    synchronized void clear() {
        waiting.clear();
    }

    private void next() {
        while (any() && childrenUnderWay() <= sliceSize) {
            Slice slice = waiting.remove();
            CompletableFuture<Boolean> claimed = claim.apply(slice);
            underWay.add(slice);
            claimed.whenCompleteAsync((done, failure) -> ended(slice, failure == null && done), Runnable::run);
        }
        if (any() && !waits) {
            waits = true;
            threads.after(LONGEST_MILLIS, this::stopWaiting);
        }
    }

    private int childrenUnderWay() {
        return underWay.stream().mapToInt(slice -> slice.children().size()).sum();
    }

    private synchronized void ended(Slice slice, boolean claimed) {
        underWay.removeIf(each -> each == slice);
        if (any()) {
            if (!claimed) {
                waiting.clear();
            }
            goOn();
        }
    }

    private synchronized void stopWaiting() {
        waits = false;
        if (any()) {
            underWay.clear();
            goOn();
        }
    }

    private void goOn() {
        next();
        if (!any()) {
            onEmpty.run();
        }
    }
}
