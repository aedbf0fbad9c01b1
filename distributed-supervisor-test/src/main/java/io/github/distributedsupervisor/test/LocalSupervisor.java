package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.PresenceChange;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.Topic;
import io.github.distributedsupervisor.Watch;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.DifferentArgumentsException;
import io.github.distributedsupervisor.internal.bridge.WatchSource;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.node.EnsuredWorkers;
import io.github.distributedsupervisor.internal.node.NodePlan;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.topics.NamedTopic;
import io.github.distributedsupervisor.internal.turn.hosting.LinkedChildren;
import io.github.distributedsupervisor.operations.AuditReport;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import io.github.distributedsupervisor.test.internal.probe.CallingThreads;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Flow;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The supervisor that an application gets in a test without a cluster. */
final class LocalSupervisor implements DistributedSupervisor, WatchSource, LinkedChildren.Source {

    final LocalNode node;

    LocalSupervisor(NodePlan plan, CallingThreads threads, LocalNode.Application application) {
        this.node = new LocalNode(plan, threads, application, () -> this);
    }

    @Override
    public String name() {
        return node.plan.name();
    }

    @Override
    public ChildRef startChild(ChildSpec spec) {
        ChildRef ref = ref(nameOf(spec));
        if (!startIfMissing(ref.name(), spec, UUID.randomUUID())) {
            throw new ChildAlreadyStartedException(ref);
        }
        return ref;
    }

    @Override
    public ChildRef startChild(ChildSpec spec, SupervisorNode on) {
        return startChild(spec);
    }

    private static String nameOf(ChildSpec spec) {
        return spec.name().orElseGet(() -> UUID.randomUUID().toString());
    }

    boolean startIfMissing(String given, ChildSpec spec, UUID startId) {
        CurrentChild.requireNoTransaction(given, false);
        TenantScope scope = node.scope();
        String tenant = scope.current();
        TenantScope.Address address = scope.addressOf(given, tenant);
        scope.requireStart(tenant, address, spec.type());
        String name = address.name();
        return node.threads.get(() -> {
            join(node.presence.presences.requireUnregistered(name));
            boolean missing = node.children().find(name).isEmpty();
            if (missing) {
                node.children()
                        .start(scope.startedBy(tenant, address, node.types().stored(spec, name)), startId);
            }
            return missing;
        });
    }

    @Override
    public CompletableFuture<ChildRef> startChildAsync(ChildSpec spec) {
        return CompletableFuture.supplyAsync(() -> startChild(spec), Runnable::run);
    }

    @Override
    public List<StartResult> startChildren(Collection<ChildSpec> specs) {
        return specs.stream().map(spec -> tryToStart(nameOf(spec), spec)).toList();
    }

    private StartResult tryToStart(String name, ChildSpec spec) {
        try {
            return new StartResult(name, startChild(spec.name(name)), null);
        } catch (RuntimeException e) {
            return new StartResult(name, null, e);
        }
    }

    @Override
    public CompletableFuture<List<StartResult>> startChildrenAsync(Collection<ChildSpec> specs) {
        return CompletableFuture.completedFuture(startChildren(specs));
    }

    @Override
    public ChildRef getOrStart(String name, ChildSpec spec) {
        ChildRef ref = ref(name);
        startIfMissing(name, spec, UUID.randomUUID());
        Optional<byte[]> present = operations()
                .recordOf(node.scope().addressOfOperation(name).name())
                .map(record -> record.spec().arguments());
        SameArguments arguments = new SameArguments(node.types().codec());
        if (present.isPresent()
                && arguments.contradict(node.types().stored(spec, name).arguments(), present.get())) {
            throw new DifferentArgumentsException(name);
        }
        return ref;
    }

    @Override
    public CompletableFuture<ChildRef> getOrStartAsync(String name, ChildSpec spec) {
        return CompletableFuture.supplyAsync(() -> getOrStart(name, spec), Runnable::run);
    }

    @Override
    public boolean terminateChild(String name) {
        return change(operations().resolve(name), life -> true, ProbedLife::end);
    }

    @Override
    public boolean terminateChild(ChildId id) {
        return change(
                operations().resolve(EntityName.stored(id.name())),
                life -> life.incarnation() == id.incarnation(),
                ProbedLife::end);
    }

    @Override
    public ChildRef update(ChildSpec spec) {
        String name =
                spec.name().orElseThrow(() -> new IllegalArgumentException("an update needs the name of its child"));
        String stored = operations().resolve(name);
        if (!change(stored, life -> true, life -> life.update(node.types().stored(spec, stored)))) {
            throw new ChildNotFoundException("there is no child '" + name + "'");
        }
        return ref(name);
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
        return new EnsuredWorkers(new LocalWorkers(this), node.scope(), node.callers.thread());
    }

    @Override
    public boolean releaseFromQuarantine(String name) {
        return change(
                operations().resolve(name),
                life -> life.status() == ChildStatus.QUARANTINED,
                life -> life.resume(StartReason.RESTART));
    }

    boolean change(String name, Predicate<ProbedLife> condition, Consumer<ProbedLife> change) {
        CurrentChild.requireNoTransaction(name, false);
        return node.threads.get(() -> {
            Optional<ProbedLife> found = node.children().find(name).filter(condition);
            found.ifPresent(change);
            return found.isPresent();
        });
    }

    @Override
    public ChildRef ref(String name) {
        return new ProbedRef(
                new LocalTarget(node, EntityName.stored(name), node.settings().callTimeout(), true, null));
    }

    @Override
    public <T> T entity(Class<T> api, String id) {
        return entity(node.types().typeWith(api, "entity"), id, api);
    }

    @Override
    public <T> T existingEntity(Class<T> api, String id) {
        return existingEntity(node.types().typeWith(api, "existingEntity"), id, api);
    }

    @Override
    public DurableEvents events() {
        return MessageSender.of(node).events();
    }

    @Override
    public DurableMessages messages() {
        return new MessageSender(node, Duration.ZERO);
    }

    @Override
    public <T> Registration register(String name, Class<T> api, T object) {
        return join(registerAsync(name, api, object));
    }

    /** Without other nodes, such a future is complete at once. */
    private static <T extends @Nullable Object> T join(CompletableFuture<T> future) {
        try {
            return future.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    @Override
    public <T> CompletableFuture<Registration> registerAsync(String name, Class<T> api, T object) {
        return node.presence.register(name, api, object);
    }

    @Override
    public Watch watch(String name, Consumer<? super PresenceChange> listener) {
        return node.presence.presences.watch(Wanted.name(name), listener);
    }

    @Override
    public Watch watchPrefix(String prefix, Consumer<? super PresenceChange> listener) {
        return node.presence.presences.watch(Wanted.prefix(prefix, List.of()), listener);
    }

    @Override
    public Flow.Publisher<Supplier<List<PresenceChange>>> changesOf(Wanted wanted) {
        return node.presence.presences.changesOf(wanted);
    }

    @Override
    public LinkedChildren linkedChildrenOf(LinkedChildren.Parent parent) {
        return node.presence.links.linkedChildrenOf(parent);
    }

    @Override
    public <T> Topic<T> topic(String name, Class<T> type) {
        return NamedTopic.of(name, type, () -> node.topics);
    }

    @Override
    public Optional<ChildInfo> whereis(String name) {
        TenantScope.Address child = node.scope().addressOfOperation(EntityName.stored(name));
        Optional<ChildRecord> found = operations().recordOf(child.name());
        node.scope().requireAccess(child, () -> found);
        return found.map(record -> operations().view().named(record, describe(record)));
    }

    static ChildInfo describe(ChildRecord record) {
        return ChildDescriptions.describe(
                record, ChildDescriptions.statusOf(record), record.host() == null ? null : ProbedLife.NODE);
    }

    @Override
    public Map<String, ChildInfo> children() {
        return childrenWhere(ChildRecord::live);
    }

    @Override
    public Map<String, ChildInfo> localChildren() {
        return childrenWhere(record -> record.live() && record.host() != null);
    }

    private Map<String, ChildInfo> childrenWhere(Predicate<ChildRecord> condition) {
        node.threads.run(() -> node.children().startDeclared());
        List<ChildRecord> records = node.threads.get(() -> node.children().all().stream()
                .map(ProbedLife::record)
                .filter(condition)
                .toList());
        return operations().view().describeAll(records, LocalSupervisor::describe);
    }

    @Override
    public List<SupervisorNode> nodes() {
        return List.of(ProbedLife.NODE);
    }

    @Override
    public Optional<SupervisorNode> nodeFor(String name) {
        return Optional.of(ProbedLife.NODE);
    }

    @Override
    public boolean isMine(String name) {
        return true;
    }

    @Override
    public SupervisorStatistics statistics() {
        return new SupervisorStatistics(0, 0, 0, 0, 0, new AuditReport(0, 0, 0));
    }

    @Override
    public LocalOperations operations() {
        return new LocalOperations(this, node);
    }

    static UnsupportedOperationException needsNode(String what) {
        return new UnsupportedOperationException(
                what + " needs a real node. Test it without @AutoConfigureTestSupervisor");
    }

    @Override
    public void join() {}

    @Override
    public boolean drain(Duration timeout) {
        throw needsNode("drain");
    }

    @Override
    public void close() {
        node.threads.run(node::reset);
    }
}
