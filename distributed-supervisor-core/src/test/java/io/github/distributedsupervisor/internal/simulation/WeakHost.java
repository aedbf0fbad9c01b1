package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.records.ChildRecord;

/** A child host whose rules can be switched off. */
final class WeakHost extends ChildHost {

    private final Simulation simulation;

    WeakHost(HostParts parts, Simulation simulation) {
        super(parts);
        this.simulation = simulation;
    }

    @Override
    protected boolean hasLeft(ChildRecord record) {
        return super.hasLeft(record) && simulation.uses(Mitigation.ONCE_ON_A_NODE);
    }

    @Override
    public boolean hasNothingOf(String name) {
        return super.hasNothingOf(name) || !simulation.uses(Mitigation.REMOVE_WHEN_GONE);
    }

    @Override
    public void refuseNew() {
        if (simulation.uses(Mitigation.REFUSES_NEW)) {
            super.refuseNew();
        }
    }
}
