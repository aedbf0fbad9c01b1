package io.github.distributedsupervisor.internal.linked;

import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.internal.turn.work.Invoker;

/**
 * What the linked children of a node share.
 *
 * @param space the memory for the messages of all
 * @param afterOrders follows the orders to their processes. The test kit, which has no threads, runs these here
 */
public record LinkParts(
        Tracker tracker,
        ChildTypes types,
        ChildThreads threads,
        Invoker invoker,
        SharedSpace space,
        EventDispatcher events,
        Settings settings,
        Runnable afterOrders)
        implements LinkedChildren.Source {

    @Override
    public LinkedChildren linkedChildrenOf(LinkedChildren.Parent parent) {
        return new LinkedGroup(this, parent);
    }
}
