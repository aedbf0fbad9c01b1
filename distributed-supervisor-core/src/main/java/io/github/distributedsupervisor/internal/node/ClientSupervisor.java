package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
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
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.internal.cluster.ClientMember;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.topics.NamedTopic;
import io.github.distributedsupervisor.operations.AuditReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorStatistics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The supervisor of a process that hosts nothing. Its first call assembles the parts of a node on a lite member. Those parts
 * send requests, but never ask for a lease, coordinate a name or poll for messages.
 */
final class ClientSupervisor implements DistributedSupervisor {

    private final NodePlan plan;
    private final ClientMember member;
    private final Function<NodePlan, DefaultSupervisor> assembly;
    private final ChildTypes types;
    private final Optional<ClientSender> sender;

    private volatile Optional<DefaultSupervisor> started = Optional.empty();
    private volatile boolean closed;

    ClientSupervisor(NodePlan plan, ClientMember member, Function<NodePlan, DefaultSupervisor> assembly) {
        this.assembly = assembly;
        this.plan = plan;
        this.member = member;
        this.types = plan.types();
        this.sender = plan.messages()
                .map(table -> new ClientSender(
                        plan,
                        member,
                        types,
                        table,
                        plan.time(Time.SYSTEM, "client"),
                        type -> joined().isKnownOnNodes(type),
                        () -> started.map(supervisor -> supervisor.parts.messages())));
    }

    private DefaultSupervisor joined() {
        requireOpen();
        HazelcastInstance hazelcast = member.joined();
        DefaultSupervisor supervisor = started.orElseGet(() -> start(hazelcast));
        supervisor.join();
        return supervisor;
    }

    private synchronized DefaultSupervisor start(HazelcastInstance hazelcast) {
        requireOpen();
        if (started.isEmpty()) {
            started = Optional.of(assembly.apply(plan.ofClient(hazelcast)));
        }
        return started.orElseThrow();
    }

    private void requireOpen() {
        if (closed) {
            throw new SupervisorClosedException("the supervisor is closed");
        }
    }

    // ---- without the cluster

    @Override
    public void join() {}

    @Override
    public void beginShutdown() {
        started.ifPresent(DistributedSupervisor::beginShutdown);
    }

    @Override
    public synchronized void close() {
        closed = true;
        started.ifPresent(DistributedSupervisor::close);
    }

    @Override
    public DurableEvents events() {
        return MessageSender.of(sender.orElse(null)).events();
    }

    @Override
    public DurableMessages messages() {
        return MessageSender.of(sender.orElse(null));
    }

    @Override
    public <T> Topic<T> topic(String name, Class<T> type) {
        return NamedTopic.of(name, type, () -> joined().parts.topics());
    }

    @Override
    public String name() {
        return plan.name();
    }

    @Override
    public ChildRef ref(String name) {
        return new ClientRef(this, EntityName.stored(name), () -> joined().ref(name));
    }

    @Override
    public <T> T entity(Class<T> api, String id) {
        return entity(types.typeWith(api, "entity"), id, api);
    }

    @Override
    public <T> T existingEntity(Class<T> api, String id) {
        return existingEntity(types.typeWith(api, "existingEntity"), id, api);
    }

    @Override
    public SupervisorOperations operations() {
        return Deferred.of(SupervisorOperations.class, this, () -> joined().operations());
    }

    @Override
    public Map<String, ChildInfo> localChildren() {
        return Map.of();
    }

    @Override
    public boolean isMine(String name) {
        return false;
    }

    @Override
    public boolean drain(Duration timeout) {
        return true;
    }

    @Override
    public SupervisorStatistics statistics() {
        return started.map(DistributedSupervisor::statistics)
                .orElseGet(() -> new SupervisorStatistics(0, 0, 0, 0, 0, new AuditReport(0, 0, 0)));
    }

    @Override
    public String toString() {
        return "DistributedSupervisor[" + name() + ", client]";
    }

    // ---- through the cluster

    /** Makes a reference equal to those of {@link #ref}. */
    private ChildRef own(ChildRef ref) {
        return ref(ref.name());
    }

    private List<StartResult> own(List<StartResult> results) {
        return results.stream()
                .map(each -> each.failure() == null ? new StartResult(each.name(), ref(each.name()), null) : each)
                .toList();
    }

    @Override
    public ChildRef startChild(ChildSpec spec) {
        return own(joined().startChild(spec));
    }

    @Override
    public ChildRef startChild(ChildSpec spec, SupervisorNode node) {
        return own(joined().startChild(spec, node));
    }

    @Override
    public CompletableFuture<ChildRef> startChildAsync(ChildSpec spec) {
        return joined().startChildAsync(spec).thenApplyAsync(this::own, Runnable::run);
    }

    @Override
    public List<StartResult> startChildren(Collection<ChildSpec> specs) {
        return own(joined().startChildren(specs));
    }

    @Override
    public CompletableFuture<List<StartResult>> startChildrenAsync(Collection<ChildSpec> specs) {
        return joined().startChildrenAsync(specs).thenApplyAsync(this::own, Runnable::run);
    }

    @Override
    public ChildRef getOrStart(String name, ChildSpec spec) {
        return own(joined().getOrStart(name, spec));
    }

    @Override
    public CompletableFuture<ChildRef> getOrStartAsync(String name, ChildSpec spec) {
        return joined().getOrStartAsync(name, spec).thenApplyAsync(this::own, Runnable::run);
    }

    @Override
    public ChildRef update(ChildSpec spec) {
        return own(joined().update(spec));
    }

    @Override
    public ChildRef ensure(ChildSpec spec) {
        return own(joined().ensure(spec));
    }

    @Override
    public void ensureAll(String prefix, Supplier<? extends Collection<ChildSpec>> specs) {
        joined().ensureAll(prefix, specs);
    }

    @Override
    public boolean terminateChild(String name) {
        return joined().terminateChild(name);
    }

    @Override
    public boolean terminateChild(ChildId id) {
        return joined().terminateChild(id);
    }

    @Override
    public boolean releaseFromQuarantine(String name) {
        return joined().releaseFromQuarantine(name);
    }

    @Override
    public <T> Registration register(String name, Class<T> api, T object) {
        return joined().register(name, api, object);
    }

    @Override
    public <T> CompletableFuture<Registration> registerAsync(String name, Class<T> api, T object) {
        return joined().registerAsync(name, api, object);
    }

    @Override
    public Watch watch(String name, Consumer<? super PresenceChange> listener) {
        return joined().watch(name, listener);
    }

    @Override
    public Watch watchPrefix(String prefix, Consumer<? super PresenceChange> listener) {
        return joined().watchPrefix(prefix, listener);
    }

    @Override
    public Optional<ChildInfo> whereis(String name) {
        return joined().whereis(name);
    }

    @Override
    public Map<String, ChildInfo> children() {
        return joined().children();
    }

    @Override
    public List<SupervisorNode> nodes() {
        return joined().nodes();
    }

    @Override
    public Optional<SupervisorNode> nodeFor(String name) {
        return joined().nodeFor(name);
    }
}
