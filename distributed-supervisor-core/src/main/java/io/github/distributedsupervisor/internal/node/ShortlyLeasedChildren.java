package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.placement.DirectPath;
import java.util.List;
import java.util.Map;

/** Passes what the keeper of the short lease asks of its children to the control thread. */
record ShortlyLeasedChildren(NodeContext context, ChildHost host, UnsavedStates unsaved, DirectPath direct)
        implements ShortLeases.Held {

    @Override
    public void returnCalls() {
        onControl(host.leaseStops()::returnCalls);
    }

    @Override
    public void goOn() {
        onControl(host.leaseStops()::goOn);
        onControl(unsaved::settle);
    }

    @Override
    public void stopWithoutLease() {
        onControl(() -> host.leaseStops().stopWithoutLease(unsaved));
    }

    @Override
    public void stopListeners() {
        onControl(() -> host.leaseStops().stopListeners(unsaved));
    }

    @Override
    public void yieldTo(Map<String, String> askers, boolean alsoIdle) {
        if (host.count() > 0) {
            onControl(() -> host.leaseStops().yieldTo(askers, alsoIdle));
        }
    }

    @Override
    public void recover(List<String> names) {
        names.stream().filter(host::hasNothingOf).forEach(name -> onControl(() -> direct.releaseIfLeftBehind(name)));
    }

    @Override
    public void yieldAfterMerge() {
        onControl(() -> host.leaseStops().yieldAfterMerge(context.directory()::self));
    }

    private void onControl(Runnable step) {
        context.threads().control().execute(step);
    }
}
