package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.calls.CallRules;
import io.github.distributedsupervisor.internal.child.ChildProcess;
import io.github.distributedsupervisor.internal.child.ChildThreads;
import io.github.distributedsupervisor.internal.child.ChildWatch;
import io.github.distributedsupervisor.internal.child.InstanceMaker;
import io.github.distributedsupervisor.internal.child.Invoker;
import io.github.distributedsupervisor.internal.child.Mailbox;
import io.github.distributedsupervisor.internal.child.Observing;
import io.github.distributedsupervisor.internal.child.ProcessServices;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.client.CoordinatorClient;
import io.github.distributedsupervisor.internal.client.DefaultSupervisor;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.ClockWatch;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.GuardedPlacement;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.MemberListener;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeEvents;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.internal.codec.ValueRules;
import io.github.distributedsupervisor.internal.coordinator.ActionRunner;
import io.github.distributedsupervisor.internal.coordinator.Arrivals;
import io.github.distributedsupervisor.internal.coordinator.Assignments;
import io.github.distributedsupervisor.internal.coordinator.Auditor;
import io.github.distributedsupervisor.internal.coordinator.Checks;
import io.github.distributedsupervisor.internal.coordinator.ChildDifferences;
import io.github.distributedsupervisor.internal.coordinator.ChildQueries;
import io.github.distributedsupervisor.internal.coordinator.ChildRequestHandler;
import io.github.distributedsupervisor.internal.coordinator.Claims;
import io.github.distributedsupervisor.internal.coordinator.CoordinatedRecords;
import io.github.distributedsupervisor.internal.coordinator.Coordinator;
import io.github.distributedsupervisor.internal.coordinator.Moves;
import io.github.distributedsupervisor.internal.coordinator.OpenRequests;
import io.github.distributedsupervisor.internal.coordinator.OperatorRequests;
import io.github.distributedsupervisor.internal.coordinator.PoisonRecords;
import io.github.distributedsupervisor.internal.coordinator.ReconcileLoop;
import io.github.distributedsupervisor.internal.coordinator.RequestHandler;
import io.github.distributedsupervisor.internal.coordinator.RestoredPartitions;
import io.github.distributedsupervisor.internal.coordinator.TakenNames;
import io.github.distributedsupervisor.internal.database.GroupGuard;
import io.github.distributedsupervisor.internal.database.GroupSetup;
import io.github.distributedsupervisor.internal.declarations.DeclarationWatch;
import io.github.distributedsupervisor.internal.declarations.SameArguments;
import io.github.distributedsupervisor.internal.group.ClientMember;
import io.github.distributedsupervisor.internal.group.GroupRules;
import io.github.distributedsupervisor.internal.group.ListChanges;
import io.github.distributedsupervisor.internal.group.LockFiles;
import io.github.distributedsupervisor.internal.group.Successors;
import io.github.distributedsupervisor.internal.history.FlightRecorder;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.host.RecordRepair;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.messaging.Bottlenecks;
import io.github.distributedsupervisor.internal.messaging.CallerTransactions;
import io.github.distributedsupervisor.internal.messaging.Channels;
import io.github.distributedsupervisor.internal.messaging.ClusterStreams;
import io.github.distributedsupervisor.internal.messaging.MessageSender;
import io.github.distributedsupervisor.internal.messaging.Messenger;
import io.github.distributedsupervisor.internal.messaging.PostOffice;
import io.github.distributedsupervisor.internal.messaging.RegistryWhereabouts;
import io.github.distributedsupervisor.internal.messaging.RequestLimit;
import io.github.distributedsupervisor.internal.messaging.TimeoutCauses;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest;
import io.github.distributedsupervisor.internal.quorum.NoQuorum;
import io.github.distributedsupervisor.internal.quorum.QuorumGuard;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.MapAccess;
import io.github.distributedsupervisor.internal.records.NodeEventClaims;
import io.github.distributedsupervisor.internal.records.RecordMergePolicy;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.memory.MapRecords;
import io.github.distributedsupervisor.internal.records.memory.StoreSync;
import io.github.distributedsupervisor.internal.records.migration.SwitchedRecords;
import io.github.distributedsupervisor.internal.records.rows.RowNode;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.records.rows.RowRules;
import io.github.distributedsupervisor.internal.store.ClusterDatabase;
import io.github.distributedsupervisor.internal.store.Refusing;
import io.github.distributedsupervisor.internal.store.StoreSetup;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transactions.ChildClass;
import io.github.distributedsupervisor.internal.transactions.RequestThreads;
import io.github.distributedsupervisor.internal.transport.DisconnectedMembers;
import io.github.distributedsupervisor.internal.transport.HazelcastTransport;
import io.github.distributedsupervisor.internal.transport.MapOperations;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Creates the objects of a node and connects them, only through their constructors. Where two parts need each other, the
 * earlier one gets {@link BackLinks} or a {@link Late} reference.
 */
public final class SupervisorAssembly {

    private static final Logger LOG = LogText.logger(SupervisorAssembly.class);

    private static final long HEAP_MILLIS = 5_000;
    /** A host writes missing records again at each sweep, so a name without a record is free after a few sweeps. */
    private static final int SWEEPS_WITHOUT_RECORD = 3;

    private SupervisorAssembly() {}

    /** What the test kit gives a builder in the place of Hazelcast. */
    public interface Replacement {
        DistributedSupervisor assemble(NodePlan plan);
    }

    /**
     * Creates a supervisor that can communicate with other nodes but has not
     * {@linkplain DistributedSupervisor#join joined}.
     */
    public static DistributedSupervisor assemble(NodePlan plan) {
        if (plan.hazelcast() instanceof Replacement ofTest) {
            return ofTest.assemble(plan);
        }
        return plan.hazelcast() instanceof ClientMember member
                ? new ClientSupervisor(plan, member, SupervisorAssembly::assembleOnMember)
                : assembleOnMember(plan);
    }

    private static DefaultSupervisor assembleOnMember(NodePlan plan) {
        HazelcastInstance hazelcast = plan.hazelcast();
        String name = plan.name();
        MessageCodec codec = plan.codec();
        Settings settings = plan.settings();
        SizeLimits limits = settings.sizeLimits();
        HazelcastChecks.check(hazelcast);
        // created before the threads, because it can throw an exception
        ChildTypes types = plan.types();
        NodeIdentity identity = new NodeIdentity(plan.nodeName(), CommonSettings.of(plan));
        String node = identity.nameOf(hazelcast.getCluster().getLocalMember());
        ChildWatch watch =
                hazelcast.getUserContext().get(ChildWatch.KEY) instanceof ChildWatch set ? set : ChildWatch.NONE;
        ClusterTime time = plan.time(watch.clock(), node);
        ThreadPools threads =
                new ThreadPools(name, settings.childThreads(), settings.virtualThreads(), plan.classLoader());

        BackLinks links = new BackLinks(
                typesWhere(plan, ChildFactory::actsOnlyInRuns),
                typesWhere(
                        plan,
                        factory -> factory.childClass()
                                .filter(found -> ChildClass.of(found).fastFailover())
                                .isPresent()));
        Late<NodeRuntime> runtime = new Late<>();
        Late<DefaultSupervisor> supervisor = new Late<>();
        Late<Channels> channels = new Late<>();
        AtomicBoolean closed = new AtomicBoolean();

        // the records, and the view of the cluster
        FlightRecorder recorder = recorder(plan, node, time, threads, links);
        List<SupervisorListener> listeners = new ArrayList<>(plan.listeners());
        List<MemberListener> memberListeners = new ArrayList<>(List.of(links, ofSenders(channels)));
        if (recorder != null) {
            listeners.add(recorder);
            memberListeners.add(recordingNodes(recorder, links));
        }
        EventDispatcher events = new EventDispatcher(listeners, threads.named("listener"));
        HazelcastTransport transport = new HazelcastTransport(
                hazelcast,
                name,
                codec,
                limits,
                new HazelcastTransport.Batching(
                        to -> links.context().directory().readsBatches(to), threads.timer()));
        MapAccess maps = new MapOperations(threads.control(), threads::isControl);
        Registry registry = new Registry(
                new Registry.Place(hazelcast, maps, name, settings.backupCount(), plan.store() != null),
                threads.control(),
                threads.timer(),
                closed::get);
        Ownership ownership = ownership(plan, registry, threads, time, events, links);
        Authority guard = ownership.guard();
        Records records = ownership.records();
        NodeEventClaims eventClaims = plan.nodeMonitoring() == NodeMonitoring.ONE_NODE
                ? new NodeEventClaims(hazelcast, maps, name, settings.backupCount(), threads.timer(), closed::get)
                : null;
        NodeEvents nodeEvents = new NodeEvents(events, plan.nodeMonitoring(), eventClaims, memberListeners);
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
                        links,
                        types.known()),
                time);
        NodeContext context = new NodeContext(hazelcast, directory, records, transport, threads, guard, time, settings);
        if (codec instanceof DefaultCodec own) { // the builder has created it, before there was a node
            own.follow(ValueRules.ofNode(settings, time, events));
            own.writesNewestWhen(directory::allReadNewestFormat);
        }

        // the children of this node
        CallRules calls = plan.calls().inCluster(directory::useFormat8);
        Observing observing = plan.observing();
        SharedSpace space = new SharedSpace(settings.messageMemory());
        Streams streams = new Streams(new Streams.Parts(
                new ClusterStreams(directory, transport, threads.timer()),
                codec,
                ClusterStreams.threads(name, plan.classLoader()),
                time,
                space,
                settings.maxStreams()));
        watch.attach(threads.control());
        watch.attach(threads.timer());
        ProcessServices services = new ProcessServices(
                watch.hold(threads.children()),
                threads.timer(),
                codec,
                limits,
                time,
                supervisor::get,
                directory::localNode,
                child -> supervisor.get().ref(child),
                error -> runtime.get().withdraw(error),
                name,
                observing,
                guard::holds,
                calls);
        ChildHost host = new ChildHost(new HostParts(
                records,
                transport::control,
                processes(services, streams.invoker(), types, threads, watch),
                links,
                events,
                threads,
                time,
                settings));

        // messages and requests to other children
        RegistryWhereabouts whereabouts = new RegistryWhereabouts(
                directory,
                records,
                host,
                types,
                // a client, or a node that has left, needs no lease to ask the coordinators
                () -> guard.isCutOff() && !runtime.get().onlySends(),
                () -> runtime.get().onlySends() ? CompletableFuture.completedFuture(null) : host.confirmation(),
                (child, creates) -> supervisor.get().wake(child, creates),
                threads.timer());
        channels.set(new Channels(
                directory::self,
                whereabouts,
                (to, envelope, replyTo) -> streams.transmit(to, envelope, replyTo, host::deliver),
                time,
                threads.timer(),
                new Channels.Capacity(settings.mailboxCapacity(), settings.maxInFlight(), space),
                new RequestLimit(
                        plan.store() instanceof ClusterDatabase database
                                ? database.requestThreads()
                                : RequestThreads.NONE,
                        settings.behaviour().defaults().includes(Defaults.V0_6))));
        HostList hostList = new HostList(settings.nodes(), directory);
        Bottlenecks bottlenecks = new Bottlenecks(directory, time);
        CallerTransactions callers = new CallerTransactions(
                plan.store() instanceof ClusterDatabase database ? database::writingTransaction : () -> null,
                types::isTransactionalEntity);
        TimeoutCauses causes = new TimeoutCauses(
                host, settings.childThreads(), threads::childrenWait, hostList::problem, bottlenecks, callers, time);
        Messenger messenger = new Messenger(
                channels.get(),
                streams,
                codec,
                limits,
                time,
                threads.callbacks(),
                observing,
                calls,
                causes,
                settings.behaviour().expireCasts());
        MessageSender.Parts messages = plan.messages()
                .map(table -> new MessageSender.Parts(
                        context,
                        types,
                        host,
                        calls.contexts(),
                        observing,
                        table,
                        new PostOffice(context, table, channels.get(), host, types)))
                .orElse(null);
        Optional<PostOffice> office = Optional.ofNullable(messages).map(MessageSender.Parts::office);
        office.ifPresent(links::follow);
        CoordinatorClient coordinators = new CoordinatorClient(
                context, (request, replyTo) -> links.parts.get().requests().control(request, replyTo), causes);

        // the coordinator, the lease and the public API
        NodeParts parts = coordinate(
                context,
                host,
                types,
                takenNames(context),
                links,
                new Surroundings(
                        replyTo -> runtime.get().drainAsAsked(replyTo),
                        replyTo -> runtime.get().undrainAsAsked(replyTo),
                        update -> coordinators.ask(update, settings.startTimeout()),
                        () -> {
                            causes.watchThreads();
                            messenger.droppedCasts.summarize();
                            office.ifPresent(each -> each.sweep.begin());
                        }));
        runtime.set(new NodeRuntime(parts, hostList, events, closed));
        supervisor.set(new DefaultSupervisor(
                name,
                new DefaultSupervisor.Parts(
                        runtime.get(),
                        context,
                        host,
                        types,
                        coordinators,
                        parts.keeper(),
                        parts.queries(),
                        parts.auditor(),
                        parts.declarations(),
                        () -> parts.conversion().map(RecordConversion::left).orElse(0),
                        plan.store() == null ? Set::of : plan.store()::names,
                        messenger,
                        channels.get(),
                        messages,
                        events,
                        recorder,
                        threads)));

        // all parts exist, so they may begin to call each other
        watch.attach(parts.leaseThread());
        threads.timer().on(threads.readers()).repeat(HEAP_MILLIS, HEAP_MILLIS, records::checkHeap);
        transport.attach(new HazelcastTransport.ThroughStreams(streams, parts.requests()));
        runtime.get().attach();
        channels.get().start();
        if (directory.isClient()) {
            runtime.get().sweepAsClient(messenger.droppedCasts::summarize);
        }
        if (plan.store() instanceof ClusterDatabase database) {
            database.watchStillMembers(new DisconnectedMembers(hazelcast)::removeAmong);
        }
        if (plan.bottleneck() != null || plan.store() != null) {
            bottlenecks.watch(() -> bottleneck(plan, context), threads.ownThread("bottleneck"));
        }
        if (plan.store() != null) {
            boolean catchesUp = settings.behaviour().defaults().includes(Defaults.V0_5);
            new ClockWatch(
                            time,
                            plan.store()::readClock,
                            catchesUp,
                            () -> threads.control().execute(directory::announceAnew))
                    .start(threads.ownThread("clock"), settings.sweepInterval().toMillis());
        }
        return supervisor.get();
    }

    /**
     * What the {@link NodeParts} need from the rest of a supervisor.
     *
     * @param drain handles a request of another node to drain this one
     * @param undrain handles a request of another node to let this one take children again
     * @param updates sends a request to the coordinator of its child
     * @param atEachSweep must not block
     */
    public record Surroundings(
            Consumer<Consumer<NodeReply>> drain,
            Consumer<Consumer<NodeReply>> undrain,
            Function<NodeRequest.ChildRequest.Update, CompletableFuture<NodeReply>> updates,
            Runnable atEachSweep) {}

    /** Creates the coordinator and the lease of a node, and completes the links. The simulation runs these parts too. */
    public static NodeParts coordinate(
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            TakenNames taken,
            BackLinks links,
            Surroundings surroundings) {
        NodeDirectory directory = context.directory();
        Authority guard = context.guard();
        Threads threads = context.threads();
        Time time = context.time();
        DeclarationWatch declarations =
                new DeclarationWatch(context, types, new SameArguments(types.codec()), surroundings.updates());
        Optional<RecordConversion> conversion = types.codec() instanceof DefaultCodec codec
                ? Optional.of(new RecordConversion(context, host, codec))
                : Optional.empty();

        RestoredPartitions restored = new RestoredPartitions(context);
        CoordinatedRecords records = new CoordinatedRecords(context);
        UnsavedStates unsaved = host.newUnsavedStates(context);
        Checks checks = new Checks(
                time,
                directory.partitions().count(),
                () -> links.parts.get().loop().look());
        Arrivals arrivals = new Arrivals(threads);
        Claims claims = new Claims(context, types, records, host, unsaved, arrivals, links::hasMessages);
        Assignments assignments = new Assignments(context, host, claims, checks, arrivals);
        Moves moves = new Moves(context, host, checks, arrivals);
        Coordinator coordinator =
                new Coordinator(context, types, records, restored, host, claims, taken, assignments, checks);
        ChildDifferences differences = new ChildDifferences(host, directory);
        Auditor auditor = new Auditor(context, differences, checks);
        LostNodes lost = new LostNodes(time, guard);
        PoisonRecords poisonRecords = new PoisonRecords(context.claims(), host.events, lost::nameOf, time);
        OpenRequests open = new OpenRequests(threads);
        RecordRepair repair = host.newRecordRepair(context);
        ActionRunner runner =
                new ActionRunner(context, host, checks, coordinator, claims, repair, poisonRecords, assignments, moves);
        ReconcileLoop.RecordListener readers = (compared, coordinated, hosted) -> {
            conversion.ifPresent(each -> each.see(compared, coordinated, hosted));
            declarations.see(
                    Stream.concat(coordinated.stream(), hosted.stream()).toList());
        };
        Runnable atEachSweep = () -> {
            declarations.sweep();
            surroundings.atEachSweep().run();
        };
        ReconcileLoop loop = new ReconcileLoop(
                context,
                new ReconcileLoop.Parts(
                        checks,
                        host,
                        restored,
                        lost,
                        taken,
                        auditor,
                        assignments,
                        moves,
                        runner,
                        open,
                        readers,
                        atEachSweep));

        Timer leaseThread = threads.ownThread("lease");
        LeaseKeeper keeper =
                new LeaseKeeper(context, new LeasedChildren(context, host, unsaved, checks, restored), leaseThread);
        OperatorRequests operators = new OperatorRequests(context, directory, host, records, coordinator);
        ChildQueries queries = new ChildQueries(context, host, types, differences, declarations::answer);
        RequestHandler requests = new RequestHandler(
                host,
                new ChildRequestHandler(
                        host,
                        coordinator,
                        claims,
                        moves,
                        operators,
                        unsaved,
                        surroundings.drain(),
                        surroundings.undrain(),
                        guard,
                        open),
                queries,
                directory,
                guard,
                keeper.policy,
                assignments,
                checks);
        Drain drain = new Drain(context, host, unsaved, checks::all);
        SplitMerge merge = new SplitMerge(context, host, unsaved, keeper);
        return links.parts.set(new NodeParts(
                context,
                host,
                restored,
                checks,
                claims,
                assignments,
                auditor,
                lost,
                loop,
                drain,
                queries,
                declarations,
                conversion,
                leaseThread,
                keeper,
                merge,
                requests));
    }

    public static TakenNames takenNames(NodeContext context) {
        return new TakenNames(
                SWEEPS_WITHOUT_RECORD * context.settings().sweepInterval().toMillis(),
                context.directory().partitions()::partitionOf,
                () -> !context.records().evictsEntries());
    }

    /** Who decides which nodes run children, and where the valid record of a child is. */
    private record Ownership(Authority guard, Records records) {}

    private static Ownership ownership(
            NodePlan plan, Registry map, Threads threads, ClusterTime time, EventDispatcher events, RowNode node) {
        Settings settings = plan.settings();
        Lease lease = new Lease(settings.lease(), time.clock(), plan.hazelcast().getLifecycleService()::isRunning);
        Function<ChildStore, StoreSetup> setupOf = store -> new StoreSetup(
                store,
                threads.store(),
                threads.timer(),
                time,
                problem -> events.dispatch(listener -> listener.storeWentBack(problem)));
        if (!(plan.store() instanceof ClusterDatabase database)) {
            StoreSync sync = plan.store() == null ? null : new StoreSync(map, setupOf.apply(plan.store()));
            return new Ownership(
                    settings.quorum().isOn()
                            ? new QuorumGuard(settings.quorum(), time, lease)
                            : new NoQuorum(time, lease),
                    new MapRecords(map, sync, threads.control()));
        }
        String id = GroupSetup.newId(NodeIdentity.addressOf(map.localMember()));
        StoreSetup store = setupOf.apply(database.fencedFor(id));
        StoreSync sync = new StoreSync(map, store);
        MapRecords inMap = new MapRecords(map, sync, threads.control());
        SwitchedRecords switched = database.rowsFor(id)
                .map(table -> new RowRecords.Setup(
                        table,
                        new RowRules(),
                        threads.store(),
                        settings.sweepInterval().toMillis(),
                        node))
                .map(rows -> new SwitchedRecords(map, inMap, sync, new RowRecords(map, store, rows), threads.timer()))
                .orElse(null);
        Path locks = database.lockDirectory();
        GroupSetup setup = new GroupSetup(
                id,
                database.openGroup(),
                switched == null ? sync : switched,
                switched,
                locks == null ? Successors.NONE : new LockFiles(locks),
                database.toleranceMillis(),
                settings.behaviour().defaults().includes(Defaults.V0_6),
                role -> events.dispatch(listener -> listener.roleChanged(role)));
        GroupRules rules = new GroupRules();
        return new Ownership(
                new GroupGuard(setup, rules, new ListChanges(rules), time, lease), switched == null ? inMap : switched);
    }

    private static BiFunction<ChildRecord, Mailbox, RunningChild> processes(
            ProcessServices services, Invoker invoker, ChildTypes types, ThreadPools threads, ChildWatch watch) {
        ChildThreads shared = new ChildThreads(services.executor(), watch.hold(threads.reserve()), false);
        ChildThreads urgent = new ChildThreads(watch.hold(threads.urgentChildren()), task -> {}, true);
        return (record, mailbox) -> {
            InstanceMaker maker = watch.watch(record.name(), record.incarnation(), types.makerOf(record.spec()));
            return new ChildProcess(
                    record.name(),
                    record.incarnation(),
                    mailbox,
                    services,
                    maker,
                    invoker,
                    types.isUrgent(record.spec().type()) ? urgent : shared);
        };
    }

    private static Set<String> typesWhere(NodePlan plan, Predicate<ChildFactory> wanted) {
        return plan.factories().entrySet().stream()
                .filter(each -> wanted.test(each.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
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

    /** The store comes first, because what waits for it soon exhausts pools and threads too. */
    private static Optional<String> bottleneck(NodePlan plan, NodeContext context) {
        return Optional.ofNullable(context.saves().outage())
                .map(cause -> "the database does not answer: " + cause)
                .or(() -> plan.store() instanceof Refusing store ? store.refusal() : Optional.empty())
                .or(Objects.requireNonNullElse(plan.bottleneck(), Optional::empty));
    }
}
