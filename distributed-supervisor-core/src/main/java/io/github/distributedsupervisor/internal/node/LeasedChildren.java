package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.placement.Checks;
import io.github.distributedsupervisor.internal.placement.DirectPath;
import io.github.distributedsupervisor.internal.records.ChildRecord;

/** Stops the children of this node when its lease ends, and lets them run when it has one. */
record LeasedChildren(NodeContext context, ChildHost host, UnsavedStates unsaved, Checks checks, DirectPath direct)
        implements LeaseKeeper.Children {

    @Override
    public void stop() {
        onControl(() -> {
            checks.names(host.records().stream().map(ChildRecord::name).toList(), 0);
            var unused = host.stops().fence(unsaved);
        });
    }

    @Override
    public void letRun() {
        onControl(host.stops()::endFencing); // on the control thread, so after an earlier stop
        checks.all();
        onControl(unsaved::settle);
    }

    @Override
    public ShortLeases.Held held() {
        return new ShortlyLeasedChildren(context, host, unsaved, direct);
    }

    @Override
    public boolean areGone() {
        return host.count() == 0;
    }

    @Override
    public boolean areStopped() {
        return host.needsNoLease();
    }

    @Override
    public void reconcile() {
        checks.all();
    }

    @Override
    public void handOffDurable() {
        onControl(() -> host.stops().releaseDurable(context.directory().view()));
    }

    private void onControl(Runnable step) {
        context.threads().control().execute(step);
    }
}
