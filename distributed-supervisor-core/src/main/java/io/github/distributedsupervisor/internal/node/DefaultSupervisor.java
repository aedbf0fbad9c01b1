package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.exception.CallCycleException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.LinkedNames;
import io.github.distributedsupervisor.internal.bridge.Pausable;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.bridge.WarmUp;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeNames;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.Auditor;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.placement.DeclarationWatch;
import io.github.distributedsupervisor.internal.placement.decisions.Audit;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.topics.NamedTopic;
import io.github.distributedsupervisor.internal.topics.Topics;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.operations.AuditReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Implements the public API: checks arguments, delegates to the other classes, and converts their replies into results
 * and exceptions.
 */
public final class DefaultSupervisor
        implements DistributedSupervisor, WarmUp, Pausable, WatchSource, LinkedChildren.Source {

    private final String name;
    final Parts parts;
    private final Settings settings;
    private final CoordinatorClient coordinators;
    private final ChildStarter starter;
    private final ChildDescriptions descriptions;
    private final RecordReads reads;
    private final DefaultOperations operations;
    private final ThreadTransaction transaction = ThreadTransaction.load();
    /** The thread that created this supervisor, until {@link #join}. This node takes no children while it waits. */
    private volatile @Nullable Thread creator = Thread.currentThread();

    /** The objects that the supervisor delegates to. */
    public record Parts(
            LocalNode node,
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            CoordinatorClient coordinators,
            LeaseKeeper keeper,
            ChildQueries queries,
            Auditor auditor,
            DeclarationWatch declarations,
            IntSupplier unconvertedRecords,
            Supplier<Set<String>> storedNames,
            Messenger messenger,
            Presences presences,
            LinkedChildren.Source links,
            Topics topics,
            Channels channels,
            MessageSender.@Nullable Parts messages,
            @Nullable EntityRenamer renamer,
            EventDispatcher events,

            @Nullable FlightRecorder recorder,
            ThreadPools threads) {

        NodeDirectory directory() {
            return context.directory();
        }

        TenantScope scope() {
            return messenger.scope();
        }

        RecordLookup records() {
            return context.lookup();
        }
    }

    public DefaultSupervisor(String name, Parts parts) {
        this.name = name;
        this.parts = parts;
        this.settings = parts.context().settings();
        this.coordinators = parts.coordinators();

        this.reads = new RecordReads(parts);
        this.starter = new ChildStarter(
                coordinators,
                parts.types(),
                parts.scope(),
                reads::storedName,
                parts.records(),
                this::specIfHere,
                this::ref,
                parts.channels().capacity().space(),
                settings.startTimeout(),
                parts.threads().callbacks(),
                parts.presences());
        this.descriptions = new ChildDescriptions(
                parts.directory(), settings.sweepInterval().toMillis());
        this.operations = new DefaultOperations(parts, descriptions, child -> terminate(child, 0));
    }

    /** Returns null unless this node runs the child, and no other node can have taken it over. */
    private @Nullable StoredSpec specIfHere(String child) {
        HostedChild hosted = parts.host().find(child);
        return hosted != null
                        && parts.context().leases().holds()
                        && parts.host().hosts(child)
                ? hosted.record().spec()
                : null;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public <T> T entity(Class<T> api, String id) {
        return entity(parts.types().typeWith(api, "entity"), id, api);
    }

    @Override
    public <T> T existingEntity(Class<T> api, String id) {
        return existingEntity(parts.types().typeWith(api, "existingEntity"), id, api);
    }

    @Override
    public DurableEvents events() {
        return MessageSender.of(parts.messages()).events();
    }

    @Override
    public DurableMessages messages() {
        return MessageSender.of(parts.messages());
    }

    @Override
    public <T> Topic<T> topic(String topic, Class<T> type) {
        return NamedTopic.of(topic, type, parts::topics);
    }

    public boolean isKnownOnNodes(String type) {
        return !parts.directory().view().nodesFor(type).isEmpty();
    }

    @Override
    public ChildRef startChild(ChildSpec spec) {
        requireNodes();
        return join(starter.start(spec, Runnable::run));
    }

    /** Throws an exception instead of waiting for a node that cannot become ready while the caller waits. */
    private void requireNodes() {
        parts.directory().requireAccess();
        if (Thread.currentThread() == creator
                && parts.directory().view().readyNodes().isEmpty()) {
            throw new ChildUnavailableException(CoordinatorClient.BEFORE_START);
        }
    }

    @Override
    public CompletableFuture<ChildRef> startChildAsync(ChildSpec spec) {
        return starter.start(spec, callbacks());
    }

    /** No context travels with a start, so its future completes without one. */
    private Executor callbacks() {
        return completion -> parts.threads()
                .callbacks()
                .execute(() -> parts.scope().contexts().completeFor(Map.of(), completion));
    }

    @Override
    public List<StartResult> startChildren(Collection<ChildSpec> specs) {
        requireNodes();
        return join(startChildrenAsync(specs));
    }

    @Override
    public CompletableFuture<List<StartResult>> startChildrenAsync(Collection<ChildSpec> specs) {
        return starter.startAll(specs, callbacks());
    }

    @Override
    public ChildRef getOrStart(String child, ChildSpec spec) {
        requireNodes();
        return starter.accept(join(starter.getOrStart(spec.name(child))));
    }

    @Override
    public CompletableFuture<ChildRef> getOrStartAsync(String child, ChildSpec spec) {
        return ChildStarter.then(starter.getOrStart(spec.name(child)), callbacks(), starter::accept);
    }

    @Override
    public ChildRef startChild(ChildSpec spec, SupervisorNode node) {
        coordinators.requireOpen(); // a closed supervisor knows no nodes
        List<SupervisorNode> nodes = nodes();
        ClusterView view = parts.directory().view();
        if (view.ready(node.id()) && !view.nodesWith(spec.type()).contains(node.id())) {
            throw new NodeUnavailableException("node '" + node.name() + "' knows no type '" + spec.type() + "'");
        }
        return startChild(spec.preferredNode(NodeNames.lasting(nodes, NodeNames.taking(nodes, node))));
    }

    /**
     * Asks the coordinator to start a child that is asleep or that starts with its first message. NONE means that there
     * is no such child.
     */
    public CompletableFuture<NodeReply> wake(String child, @Nullable StoredSpec creates) {
        return coordinators.ask(new ChildRequest.Wake(child, creates, coordinators.asker()), settings.startTimeout());
    }

    @Override
    public ChildRef update(ChildSpec spec) {
        String child = spec.name()
                .orElseThrow(
                        () -> new IllegalArgumentException("the spec needs the name of the child to update: " + spec));
        requireNodes();
        if (!reads.change(
                reads.addressOf(child),
                stored -> new ChildUpdater(parts).update(parts.types().stored(spec, stored)))) {
            throw new ChildNotFoundException(
                    "there is no child '" + child + "' to update; start it with startChild or getOrStart");
        }
        return ref(child);
    }

    @Override
    public ChildRef ensure(ChildSpec spec) {
        return ref(ensured().ensure(spec));
    }

    @Override
    public void ensureAll(String prefix, Supplier<? extends Collection<ChildSpec>> specs) {
        ensured().ensureAll(prefix, specs);
    }

    private EnsuredWorkers ensured() {
        coordinators.requireOpen();
        requireNodes();
        return new EnsuredWorkers(new WorkerRecords(parts, starter, descriptions), parts.scope(), transaction);
    }

    @Override
    public boolean releaseFromQuarantine(String written) {
        String child = reads.resolve(written);
        UUID seen = reads.record(child, settings.startTimeout())
                .filter(record -> record.phase() == Phase.QUARANTINED)
                .map(ChildRecord::startId)
                .orElse(null);
        ChildRequest.Named request = new ChildRequest.ReleaseFromQuarantine(child, seen);
        return isDone(child, join(coordinators.ask(request, settings.startTimeout())));
    }

    @Override
    public boolean terminateChild(String child) {
        return reads.change(reads.addressOf(child), stored -> terminate(stored, 0));
    }

    @Override
    public boolean terminateChild(ChildId id) {
        return terminate(reads.locate(accessible(id.name())), id.incarnation());
    }

    /** Takes a text that is a stored name for that name, without asking whether an id looks like it. */
    private TenantScope.Address accessible(String name) {
        TenantScope.Address child = parts.scope().addressOfOperation(EntityName.stored(name));
        parts.scope().requireAccess(child, () -> reads.record(child.name()));
        return child;
    }

    /**
     * Terminates the child that has the name now. The request contains the id of this child's start, because it may be
     * repeated when its reply is lost, and another child may have the name by then.
     */
    private boolean terminate(String child, long incarnation) {
        requireNotWaiting(child);
        long deadline = Time.SYSTEM.millis() + settings.startTimeout().toMillis();
        NodeReply reply;
        do {
            ChildRecord seen = reads.confirmedRecord(child, until(deadline))
                    .filter(record -> incarnation == 0 || record.incarnation() == incarnation)
                    .orElse(null);
            reply = join(coordinators.ask(ChildRequest.Terminate.of(child, seen, incarnation), until(deadline)));
        } while (reply.status() == NodeReply.Status.TAKEN); // the child was started after its record was read
        return isDone(child, reply);
    }

    static void requireNotWaiting(String child) {
        if (LinkedNames.withAncestors(CurrentChild.waiting()).contains(child)) {
            throw new CallCycleException(
                    "child '" + child + "' cannot end before this call returns, which waits for its"
                            + " end. A child ends itself for good with context.terminate(), or only stops with context.stop()");
        }
    }

    private static Duration until(long deadline) {
        return Duration.ofMillis(Math.max(1, deadline - Time.SYSTEM.millis()));
    }

    /** Returns whether the request was carried out. False when there is no such child, or nothing to do for it. */
    static boolean isDone(String child, NodeReply reply) {
        if (reply.status() == NodeReply.Status.FAILED) {
            throw new SupervisorException("child '" + child + "': " + reply.text());
        }
        return reply.isOk();
    }

    /** Whether a message would find a child. */
    boolean reaches(TenantScope.Address address, boolean creates) {
        if (creates && parts.types().startsOnDemand(address.name())) {
            return true;
        }
        String child = reads.locate(address);
        return parts.host().hosts(child)
                || reads.isAwake(child)
                || reads.record(child).isPresent();
    }

    @Override
    public ChildRef ref(String child) {
        return new NamedRef(this, EntityName.stored(child), settings.callTimeout(), parts.messenger());
    }

    @Override
    public <T> Registration register(String registered, Class<T> api, T object) {
        parts.context().guard().requireAccess();
        CompletableFuture<Registration> registration =
                parts.presences().register(registered, api, object, Runnable::run);
        try {
            return join(registration);
        } catch (RuntimeException e) {
            // after an interruption, nobody else could close it
            var unused = registration.thenAcceptAsync(Registration::close, Runnable::run);
            throw e;
        }
    }

    @Override
    public <T> CompletableFuture<Registration> registerAsync(String registered, Class<T> api, T object) {
        parts.context().guard().requireAccess();
        Map<String, String> context = parts.scope().contexts().capture(registered);
        Executor completer = completion -> parts.threads()
                .callbacks()
                .execute(() -> parts.scope().contexts().completeFor(context, completion));
        return parts.presences().register(registered, api, object, completer);
    }

    @Override
    public Watch watch(String watched, Consumer<? super PresenceChange> listener) {
        return parts.presences().watch(Wanted.name(watched), listener);
    }

    @Override
    public Watch watchPrefix(String prefix, Consumer<? super PresenceChange> listener) {
        return parts.presences().watch(Wanted.prefix(prefix, List.of()), listener);
    }

    @Override
    public Flow.Publisher<Supplier<List<PresenceChange>>> changesOf(Wanted wanted) {
        return parts.presences().changesOf(wanted);
    }

    @Override
    public LinkedChildren linkedChildrenOf(LinkedChildren.Parent parent) {
        return parts.links().linkedChildrenOf(parent);
    }

    @Override
    public Optional<ChildInfo> whereis(String child) {
        TenantScope.Address address = parts.scope().addressOfOperation(EntityName.stored(child));
        Optional<ChildRecord> found = reads.record(reads.locate(address));
        parts.scope().requireAccess(address, () -> found);
        return found.map(record -> reads.view().named(record, descriptions.describe(record)));
    }

    @Override
    public Map<String, ChildInfo> children() {
        coordinators.requireOpen();
        parts.directory().requireAccess();
        // records contain states, so all of them together may not fit into one process
        PartitionTable partitions = parts.directory().partitions();
        List<Object> keys = List.copyOf(partitions.keysWhere((partition, owner) -> true));
        int atOnce = 1 + keys.size() / Math.max(1, partitions.members().size());
        Map<String, ChildInfo> children = new TreeMap<>();
        TenantView view = reads.view();
        for (int from = 0; from < keys.size(); from += atOnce) {
            Set<Object> some = Set.copyOf(keys.subList(from, Math.min(from + atOnce, keys.size())));
            children.putAll(view.describeAll(parts.records().inPartitions(some), descriptions.ofMany()));
        }
        new TablePages(parts.records())
                .forEach(asleep -> children.putAll(view.describeAll(asleep, descriptions.ofMany())));
        return children;
    }

    @Override
    public Map<String, ChildInfo> localChildren() {
        return reads.view().describeAll(parts.host().records(), descriptions.ofMany());
    }

    @Override
    public List<SupervisorNode> nodes() {
        return parts.directory().nodes();
    }

    @Override
    public Optional<SupervisorNode> nodeFor(String child) {
        String id = parts.directory()
                .view()
                .placementOfName(parts.scope()
                        .addressOfOperation(EntityName.stored(child))
                        .name());
        return id == null ? Optional.empty() : parts.directory().nodeOf(id);
    }

    @Override
    public boolean isMine(String child) {
        return nodeFor(child).map(SupervisorNode::local).orElse(false);
    }

    @Override
    public SupervisorStatistics statistics() {
        return new SupervisorStatistics(
                parts.host().stuckChildren().size(),
                parts.host().abandonedChildren(),
                parts.messenger().droppedCasts.count()
                        + (parts.messages() == null
                                ? 0
                                : parts.messages().office().dropped()),
                parts.channels().lateReplies(),
                parts.events().dropped(),
                new AuditReport(
                        parts.auditor().count(Audit.Finding.MISSING),
                        parts.auditor().count(Audit.Finding.DUPLICATE),
                        parts.auditor().count(Audit.Finding.ORPHAN)));
    }

    @Override
    public SupervisorOperations operations() {
        return operations;
    }

    @Override
    public void join() {
        creator = null;
        parts.node().join();
    }

    @Override
    public void beginWarmUp() {
        parts.node().beginWarmUp();
    }

    @Override
    public void endWarmUp() {
        parts.node().endWarmUp();
    }

    @Override
    public boolean pause(Duration timeout) {
        return parts.node().pause(timeout);
    }

    @Override
    public void resume() {
        parts.node().resume();
    }

    @Override
    public void beginShutdown() {
        parts.messenger().streams.beginShutdown();
        parts.topics().beginShutdown();
        parts.node().beginShutdown();
    }

    @Override
    public boolean drain(Duration timeout) {
        return parts.node().drain(Settings.positive("timeout", timeout));
    }

    @Override
    public void close() {
        boolean first = true;
        try {
            NodeRuntime.await(parts.presences().close(), Presences.ROUND_MILLIS);
            first = parts.node().close(parts.channels()::hasUnsentCasts);
        } finally {
            if (first) {
                // the threads end last, after all waiting callers have got an exception
                if (parts.recorder() != null) {
                    parts.recorder().write();
                }
                coordinators.close();
                parts.messenger().streams.close();
                parts.channels().close();
                parts.messenger().droppedCasts.summarizeNow();
                parts.host().close();
                parts.threads().closeWhen(parts.node()::hasNothingToHandOff);
            }
        }
    }

    static <T> T join(CompletableFuture<T> future) {
        try {
            return ElasticExecutor.await(future);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new SupervisorException("interrupted while waiting; the request may still be carried out", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof SupervisorException known) {
                known.fillInStackTrace(); // to show the line of the caller, not a thread of the supervisor
            }
            if (e.getCause() instanceof RuntimeException known) {
                throw known;
            }
            throw new SupervisorException(
                    "no answer, because the cluster changes or this node leaves it; try again", e.getCause());
        }
    }

    @Override
    public String toString() {
        return "DistributedSupervisor[" + name + "]";
    }
}
