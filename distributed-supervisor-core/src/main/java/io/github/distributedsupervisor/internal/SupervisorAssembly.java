package io.github.distributedsupervisor.internal;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.internal.calls.CallRules;
import io.github.distributedsupervisor.internal.child.ChildProcess;
import io.github.distributedsupervisor.internal.child.ChildThreads;
import io.github.distributedsupervisor.internal.child.ChildWatch;
import io.github.distributedsupervisor.internal.child.InstanceMaker;
import io.github.distributedsupervisor.internal.child.Observing;
import io.github.distributedsupervisor.internal.child.ProcessServices;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.GuardedPlacement;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeEvents;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.codec.ValueRules;
import io.github.distributedsupervisor.internal.decisions.Placement;
import io.github.distributedsupervisor.internal.history.FlightRecorder;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.DueRuns;
import io.github.distributedsupervisor.internal.messaging.Bottlenecks;
import io.github.distributedsupervisor.internal.messaging.Channels;
import io.github.distributedsupervisor.internal.messaging.ClusterStreams;
import io.github.distributedsupervisor.internal.messaging.Messenger;
import io.github.distributedsupervisor.internal.messaging.RegistryWhereabouts;
import io.github.distributedsupervisor.internal.messaging.TimeoutCauses;
import io.github.distributedsupervisor.internal.records.MapAccess;
import io.github.distributedsupervisor.internal.records.NodeEventClaims;
import io.github.distributedsupervisor.internal.records.RecordMergePolicy;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.store.StoreClock;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.MapOperations;
import io.github.distributedsupervisor.internal.transport.PartitionReplicas;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Creates the objects of a supervisor and connects them. */
public final class SupervisorAssembly {

    private static final Logger LOG = LoggerFactory.getLogger(SupervisorAssembly.class);

    private SupervisorAssembly() {}

    /** What the user has configured with the builder. */
    public record Plan(
            HazelcastInstance hazelcast,
            String name,
            @Nullable String nodeName,
            Map<String, ChildFactory> factories,
            Map<String, ChildSpec> onDemand,
            List<SupervisorListener> listeners,
            NodeMonitoring nodeMonitoring,
            @Nullable MessageObserver observer,
            MessageCodec codec,
            ClassLoader classLoader,
            @Nullable ChildStore store,
            Settings settings,
            CallRules calls,
            @Nullable Supplier<Optional<String>> bottleneck) {

        public Plan {
            factories = Map.copyOf(factories);
            onDemand = Map.copyOf(onDemand);
            listeners = List.copyOf(listeners);
        }
    }

    /**
     * Creates a supervisor that can communicate with other nodes but has not
     * {@linkplain DistributedSupervisor#join joined}.
     */
    public static DistributedSupervisor assemble(Plan plan) {
        HazelcastInstance hazelcast = plan.hazelcast();
        String name = plan.name();
        MessageCodec codec = plan.codec();
        Settings settings = plan.settings();
        SizeLimits limits = settings.sizeLimits();
        HazelcastChecks.check(hazelcast);
        // created before the threads, because it can throw an exception
        if (codec instanceof DefaultCodec own) { // for the arguments of templates, until NodeRuntime adds the listeners
            own.follow(ValueRules.standalone(settings.behaviour().strictValues()));
        }
        ChildTypes types =
                new ChildTypes(plan.factories(), plan.onDemand(), codec, limits, settings.restartIntensity());
        NodeIdentity identity = new NodeIdentity(plan.nodeName(), CommonSettings.of(plan));
        ChildWatch watch = watchOn(hazelcast);
        ClusterTime time = timeOf(plan, identity, watch.clock());
        ThreadPools threads =
                new ThreadPools(name, settings.childThreads(), settings.virtualThreads(), plan.classLoader());
        AtomicReference<DefaultSupervisor> supervisor = new AtomicReference<>();
        AtomicBoolean closed = new AtomicBoolean();
        HazelcastTransport transport = new HazelcastTransport(hazelcast, name, codec, limits);
        FlightRecorder recorder = recorder(plan, identity, time, threads);
        List<SupervisorListener> listeners = new ArrayList<>(plan.listeners());
        if (recorder != null) {
            listeners.add(recorder);
        }
        EventDispatcher events = new EventDispatcher(listeners, threads.named("listener"));

        MapAccess maps = new MapOperations(threads.control(), threads::isControl);
        Registry registry = new Registry(
                new Registry.Place(hazelcast, maps, name, settings.backupCount(), plan.store() != null),
                threads.control(),
                threads.timer(),
                closed::get);
        Ownership ownership = Ownership.of(plan, registry, threads, time, events);
        Authority guard = ownership.guard();
        Records records = ownership.records();
        HeapWarning.watch(registry, records, threads);
        NodeEvents nodeEvents = nodeEvents(plan, maps, events, threads, closed);
        AtomicReference<NodeRuntime> runtime = new AtomicReference<>();
        if (settings.quorum().isOn()) {
            RecordMergePolicy.expectQuorum(hazelcast);
        }
        NodeDirectory directory = new NodeDirectory(
                new NodeDirectory.Parts(
                        hazelcast,
                        identity,
                        transport,
                        nodeEvents,
                        GuardedPlacement.of(settings.placement(), threads.placement()),
                        guard,
                        types.known()),
                time);
        transport.sendsBatchesTo(directory::readsBatches, threads.timer());
        if (recorder != null) {
            recorder.recordsNodesWhere(node -> {
                Set<String> others = directory.view().readyNodes();
                others.remove(node); // it may be ready until it has left
                return directory.self().equals(Placement.rendezvous(node, others));
            });
            nodeEvents.onChange(recorder::joined, node -> recorder.left(node, guard.heardMillis(node.id())));
        }
        watch.attach(threads.control());
        watch.attach(threads.timer());
        Observing observing = plan.observer() == null ? null : new Observing(name, plan.observer());
        SharedSpace space = new SharedSpace(settings.messageMemory());
        Streams streams = new Streams(new Streams.Parts(
                new ClusterStreams(directory, transport, threads.timer()),
                codec,
                ClusterStreams.threads(name, plan.classLoader()),
                time,
                space,
                settings.maxStreams()));
        transport.receivesThrough(streams);
        ProcessServices services = new ProcessServices(
                watch.hold(threads.children()),
                threads.timer(),
                codec,
                limits,
                time,
                () -> Objects.requireNonNull(supervisor.get()),
                directory::localNode,
                child -> Objects.requireNonNull(supervisor.get()).ref(child),
                error -> fatal(error, Objects.requireNonNull(runtime.get())),
                name,
                observing,
                guard::holds,
                plan.calls(),
                streams.invoker());
        ChildThreads shared = new ChildThreads(services.executor(), watch.hold(threads.reserve()), false);
        ChildThreads urgent = new ChildThreads(watch.hold(threads.urgentChildren()), task -> {}, true);
        ChildHost host = new ChildHost(new ChildHost.Parts(
                records,
                transport::control,
                (record, mailbox) -> {
                    InstanceMaker maker =
                            watch.watch(record.name(), record.incarnation(), types.makerOf(record.spec()));
                    return new ChildProcess(
                            record.name(),
                            record.incarnation(),
                            mailbox,
                            services,
                            maker,
                            types.isUrgent(record.spec().type()) ? urgent : shared);
                },
                events,
                threads,
                time,
                new ChildHost.Limits(settings)));

        Set<String> announcing = new HashSet<>(plan.factories().keySet());
        announcing.removeIf(
                type -> !Objects.requireNonNull(plan.factories().get(type)).actsOnlyInRuns());
        DueRuns.announceRunsOf(host, record -> announcing.contains(record.spec().type()));
        RegistryWhereabouts whereabouts = new RegistryWhereabouts(
                directory,
                records,
                host,
                types,
                // a node that has left needs no lease to ask the coordinators
                () -> guard.isCutOff() && !Objects.requireNonNull(runtime.get()).hasLeft(),
                (child, creates) -> Objects.requireNonNull(supervisor.get()).wake(child, creates));
        Channels channels = new Channels(
                directory::self,
                whereabouts,
                (to, envelope, replyTo) -> streams.transmit(to, envelope, replyTo, host::deliver),
                time,
                threads.timer(),
                new Channels.Capacity(settings.mailboxCapacity(), settings.maxInFlight(), space));
        directory.onEmptied(channels::avoid);
        NodeRuntime node = new NodeRuntime(
                new NodeContext(hazelcast, directory, records, transport, threads, guard, time, settings),
                host,
                types,
                events,
                closed);
        watch.attach(node.leaseThread());
        runtime.set(node);
        Bottlenecks bottlenecks = new Bottlenecks(directory, time);
        Optional.ofNullable(plan.bottleneck())
                .ifPresent(own -> bottlenecks.watch(own, threads.timer().on(threads.queries())));
        TimeoutCauses causes = new TimeoutCauses(
                host, settings.childThreads(), threads::childrenWait, node.hostList::problem, bottlenecks, time);
        Messenger messenger = new Messenger(
                channels,
                streams,
                codec,
                limits,
                time,
                threads.callbacks(),
                observing,
                plan.calls(),
                causes,
                settings.behaviour().expireCasts());
        node.atEachSweep(causes::watchThreads);
        node.atEachSweep(messenger.droppedCasts::summarize);
        channels.start();
        DefaultSupervisor assembled = new DefaultSupervisor(
                name,
                new DefaultSupervisor.Parts(
                        node,
                        directory,
                        records,
                        host,
                        types,
                        transport,
                        messenger,
                        channels,
                        causes,
                        events,
                        new PartitionReplicas(hazelcast),
                        recorder,
                        threads),
                settings);
        supervisor.set(assembled);
        return assembled;
    }

    /**
     * Handles a fatal error of the JVM. Gives the children to other nodes, if there are any. Also calls the
     * uncaught-exception handler, in which an application can end the process.
     */
    private static void fatal(VirtualMachineError error, NodeRuntime node) {
        node.withdraw(error);
        Thread current = Thread.currentThread();
        current.getUncaughtExceptionHandler().uncaughtException(current, error);
    }

    private static ClusterTime timeOf(Plan plan, NodeIdentity identity, Time clock) {
        String node = identity.nameOf(plan.hazelcast().getCluster().getLocalMember());
        return new ClusterTime(
                clock, plan.store() == null ? 0 : StoreClock.correctionMillis(plan.store(), clock, node));
    }

    private static ChildWatch watchOn(HazelcastInstance hazelcast) {
        return hazelcast.getUserContext().get(ChildWatch.KEY) instanceof ChildWatch watch ? watch : ChildWatch.NONE;
    }

    /** Creates the recorder. Null when the history is switched off or fails: the supervisor also works without it. */
    private static @Nullable FlightRecorder recorder(
            Plan plan, NodeIdentity identity, ClusterTime time, ThreadPools threads) {
        Settings settings = plan.settings();
        if (settings.historySize() == 0) {
            return null;
        }
        String node = identity.nameOf(plan.hazelcast().getCluster().getLocalMember());
        try {
            return new FlightRecorder(
                    plan.hazelcast(), plan.name(), settings.historySize(), settings.backupCount(), node, time, threads);
        } catch (RuntimeException e) {
            LOG.warn("this node records no history of its children", e);
            return null;
        }
    }

    private static NodeEvents nodeEvents(
            Plan plan, MapAccess maps, EventDispatcher events, ThreadPools threads, AtomicBoolean closed) {
        NodeEventClaims claims = plan.nodeMonitoring() == NodeMonitoring.ONE_NODE
                ? new NodeEventClaims(
                        plan.hazelcast(),
                        maps,
                        plan.name(),
                        plan.settings().backupCount(),
                        threads.timer(),
                        closed::get)
                : null;
        return new NodeEvents(events, plan.nodeMonitoring(), claims);
    }
}
