package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.calls.ClusterStreams;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.linked.LinkParts;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.presence.WorkerEvents;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** The parts for registrations, watches and linked children. */
record PresenceAssembly(Presences presences, PresenceLinks links, LinkParts linkedChildren) {

    static PresenceAssembly of(Foundation base, ClusterAssembly cluster, HostAssembly children) {
        NodePlan plan = base.plan();
        NodeDirectory directory = cluster.context().directory();
        PresenceLinks links = new PresenceLinks(cluster.context(), children.host());
        String node = base.identity().nameOf(plan.hazelcast().getCluster().getLocalMember());
        Set<String> workers = WorkerEvents.workerTypesIn(plan.factories());
        Tracker tracker = new Tracker(new Tracker.Parts(
                links,
                new OldNodeListings(cluster.context(), workers),
                links,
                base.threads().ownThread("presence"),
                base.time(),
                node));
        cluster.events().tellAtOnce(new WorkerEvents(tracker, workers));
        Presences presences = new Presences(
                tracker,
                new Presences.Calls(
                        children.withoutLease(),
                        children.streams().invoker(),
                        plan.settings().mailboxCapacity(),
                        children.host().mailboxSpace()),
                new ChildNames(
                        base.types(), type -> directory.others().stream().anyMatch(other -> other.hasType(type))),
                ClusterStreams.threads(plan.name(), plan.classLoader()));
        LinkParts linked = new LinkParts(
                tracker,
                base.types(),
                HostAssembly.sharedThreads(base.threads(), base.watch()),
                children.streams().invoker(),
                children.host().mailboxSpace(),
                cluster.events(),
                plan.settings(),
                () -> {});
        return new PresenceAssembly(presences, links, linked);
    }

    /** Waits for the registrations of the other nodes, so that the first call finds them. */
    void catchUp() {
        NodeRuntime.await(presences.tracker().catchUp(), Presences.ROUND_MILLIS);
    }

    /** Takes the messages for registered objects before the children do. */
    BiConsumer<Envelope, Consumer<Reply>> before(BiConsumer<Envelope, Consumer<Reply>> children) {
        return (envelope, replyTo) -> presences.deliver(envelope, replyTo, children);
    }

    /** Takes the updates of other nodes, and lets the streams see each message for a registered object. */
    Receiver receiver(Streams streams, Receiver children) {
        Receiver others =
                new HazelcastTransport.ThroughStreams(streams, new Forwarding(before(children::deliver), children));
        return new Forwarding(
                (envelope, replyTo) -> {
                    if (Tracker.isUpdate(envelope)) {
                        presences.tracker().receive(envelope, replyTo);
                    } else {
                        others.deliver(envelope, replyTo);
                    }
                },
                others);
    }

    private record Forwarding(BiConsumer<Envelope, Consumer<Reply>> messages, Receiver requests) implements Receiver {

        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
            messages.accept(envelope, replyTo);
        }

        @Override
        public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
            requests.control(request, replyTo);
        }

        @Override
        public boolean isOnActiveSide() {
            return requests.isOnActiveSide();
        }
    }
}
