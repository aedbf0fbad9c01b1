package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.GuardedPlacement;
import io.github.distributedsupervisor.internal.cluster.MemberListener;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeEvents;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.records.MapAccess;
import io.github.distributedsupervisor.internal.records.NodeEventClaims;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.MapOperations;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The records of a node, and its view of the cluster. */
record ClusterAssembly(
        NodeContext context,
        Records records,
        HazelcastTransport transport,
        EventDispatcher events,
        @Nullable FlightRecorder recorder) {

    private static final Logger LOG = LogText.logger(ClusterAssembly.class);

    static ClusterAssembly of(Foundation base) {
        NodePlan plan = base.plan();
        Settings settings = plan.settings();
        ThreadPools threads = base.threads();
        HazelcastInstance hazelcast = plan.hazelcast();
        String node = base.identity().nameOf(hazelcast.getCluster().getLocalMember());
        FlightRecorder recorder = recorder(plan, node, base.time(), threads, base.links());
        List<SupervisorListener> listeners = new ArrayList<>(plan.listeners());
        DirectoryLinks directoryLinks = new DirectoryLinks(base.links());
        List<MemberListener> memberListeners = new ArrayList<>(List.of(directoryLinks, ofSenders(base.channels())));
        if (recorder != null) {
            listeners.add(recorder);
            memberListeners.add(recordingNodes(recorder, base.links()));
        }
        EventDispatcher events = new EventDispatcher(listeners, threads.named("listener"));
        HazelcastTransport transport =
                new HazelcastTransport(hazelcast, plan.name(), plan.codec(), settings.sizeLimits(), threads.timer());
        MapAccess maps = new MapOperations(threads.control(), threads::isControl);
        Registry registry = new Registry(
                new Registry.Place(hazelcast, maps, plan.name(), settings.backupCount(), plan.database() != null),
                threads.control(),
                threads.timer(),
                base.closed()::get);
        SetUpAssembly setUp =
                SetUpAssembly.of(plan, registry, threads, base.time(), events, new RowLinks(base.links()));
        Authority guard = setUp.guard();
        Records records = setUp.records();
        NodeEventClaims eventClaims = plan.nodeMonitoring() == NodeMonitoring.ONE_NODE
                ? new NodeEventClaims(
                        hazelcast, maps, plan.name(), settings.backupCount(), threads.timer(), base.closed()::get)
                : null;
        NodeEvents nodeEvents = new NodeEvents(events, plan.nodeMonitoring(), eventClaims, memberListeners);
        NodeDirectory directory = new NodeDirectory(
                new NodeDirectory.Parts(
                        hazelcast,
                        base.identity(),
                        transport,
                        nodeEvents,
                        GuardedPlacement.of(settings.placement(), threads.placement()),
                        guard,
                        directoryLinks,
                        announcedTypes(base)),
                base.time());
        NodeContext context =
                new NodeContext(hazelcast, directory, records, transport, threads, guard, base.time(), settings);
        if (plan.codec() instanceof DefaultCodec own) { // the builder has created it, before there was a node
            own.limitTo(settings.sizeLimits());
        }
        return new ClusterAssembly(context, records, transport, events, recorder);
    }

    private static Set<String> announcedTypes(Foundation base) {
        Set<String> types = base.types().known();
        new TenantScope(base.types(), base.plan().calls().contexts())
                .separatedTypes()
                .forEach(type -> types.add(TenantNames.prefixOf(type)));
        return types;
    }

    private static MemberListener ofSenders(Late<Channels> channels) {
        return new MemberListener() {
            @Override
            public void emptied(String node) {
                channels.get().avoid(node);
            }
        };
    }

    private static MemberListener recordingNodes(FlightRecorder recorder, BackLinks links) {
        return new MemberListener() {
            @Override
            public void joined(SupervisorNode node) {
                recorder.joined(node);
            }

            @Override
            public void left(SupervisorNode node) {
                recorder.left(node, links.context().guard().heardMillis(node.id()));
            }
        };
    }

    /** Creates the recorder. Null when the history is switched off or fails: the supervisor also works without it. */
    private static @Nullable FlightRecorder recorder(
            NodePlan plan, String node, ClusterTime time, ThreadPools threads, BackLinks links) {
        Settings settings = plan.settings();
        if (settings.historySize() == 0) {
            return null;
        }

        try {
            return new FlightRecorder(
                    plan.hazelcast(), plan.name(), settings, node, time, threads, links::recordsEndOf);
        } catch (RuntimeException e) {
            LOG.warn("this node records no history of its children", e);
            return null;
        }
    }
}
