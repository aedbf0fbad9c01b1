package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.OperatorAccess;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.delivery.DefaultMessages;
import io.github.distributedsupervisor.internal.delivery.SentRows;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.node.Cursor;
import io.github.distributedsupervisor.internal.node.NameSearch;
import io.github.distributedsupervisor.internal.node.Purge;
import io.github.distributedsupervisor.internal.node.StateForms;
import io.github.distributedsupervisor.internal.node.TenantAssignment;
import io.github.distributedsupervisor.internal.node.TenantView;
import io.github.distributedsupervisor.internal.node.WrittenNames;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.operations.ChildCounts;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.LossForecast;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.OpenStreams;
import io.github.distributedsupervisor.operations.PlacementExplanation;
import io.github.distributedsupervisor.operations.PresenceCounts;
import io.github.distributedsupervisor.operations.RegistrationPage;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.SpecDifference;
import io.github.distributedsupervisor.operations.StuckChild;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.operations.SupervisorOverview;
import io.github.distributedsupervisor.operations.TopicStatistics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The operations of a supervisor without a cluster. They answer like those of a single node. */
record LocalOperations(LocalSupervisor supervisor, LocalNode node) implements SupervisorOperations {

    private static final SupervisorNode NODE = ProbedLife.NODE;
    private static final OpenStreams NO_STREAMS = new OpenStreams(0, 0, 0);

    /** Returns the stored name, if the current thread may reach that child. */
    String resolve(String name) {
        TenantScope scope = node.scope();
        TenantScope.Address child = WrittenNames.resolve(
                name, scope, other -> recordOf(other.name()).isPresent());
        scope.requireAccess(child, () -> recordOf(child.name()));
        return child.name();
    }

    Optional<ChildRecord> recordOf(String stored) {
        return node.threads.get(() -> node.children().find(stored).map(ProbedLife::record));
    }

    TenantView view() {
        return TenantView.of(node.scope(), name -> node.children().known(name).map(ProbedLife::record));
    }

    private <T> Optional<T> with(String name, Function<ProbedLife, T> function) {
        String child = resolve(name);
        return node.threads.get(() -> node.children().find(child).map(function));
    }

    private boolean change(String name, Predicate<ProbedLife> change) {
        CurrentChild.requireNoTransaction(name, false);
        return with(name, change::test).orElse(false);
    }

    // ---- questions

    @Override
    public NodeReport local() {
        return new NodeReport(
                NODE,
                false,
                new NodeReport.Lease(true, 1, 1),
                counts(),
                Map.of(),
                node.types().known(),
                NodeReport.Store.IN_STEP);
    }

    /** Starts no declared child, because meters and health checks ask at any time. */
    private ChildCounts counts() {
        return node.threads.get(() ->
                node.used().map(children -> children.world.roster().counts()).orElse(new ChildCounts(Map.of())));
    }

    @Override
    public RegistrationPage registrations(String prefix, @Nullable String after, int limit) {
        return node.presence.presences.list(prefix, after, limit);
    }

    @Override
    public PresenceCounts presence() {
        return node.presence.presences.tracker().counts();
    }

    @Override
    public SupervisorOverview overview() {
        long running = OperatorAccess.get(
                        () -> children(ChildQuery.ALL.node(NODE.id()).limit(1)))
                .total();
        return new SupervisorOverview(Map.of(NODE, running), Map.of(), counts(), List.of());
    }

    @Override
    public ChildPage children(ChildQuery query) {
        String after = query.after() == null ? "" : Cursor.nameOf(query.after());
        if (query.node() != null && !NODE.isCalled(query.node())) {
            throw new NodeUnavailableException("there is no node '" + query.node() + "'");
        }
        node.threads.run(() -> node.children().startDeclared());
        TenantView view = view();
        return node.threads.get(() -> page(query, after, view));
    }

    private ChildPage page(ChildQuery query, String after, TenantView view) {
        Roster roster = node.children().world.roster();
        NameSearch search = NameSearch.of(
                query, view, literal -> roster.find(query, literal, "").total() > 0);
        Roster.Found found = roster.find(query, search, after);
        return new ChildPage(
                found.names().stream()
                        .limit(query.limit())
                        .flatMap(name -> node.children().known(name).stream())
                        .map(life -> view.readable(life.record(), LocalSupervisor.describe(life.record())))
                        .toList(),
                found.names().size() > query.limit() ? Cursor.at(found.names().get(query.limit() - 1)) : null,
                found.total(),
                List.of());
    }

    @Override
    public Optional<ChildReport> child(String name) {
        TenantView view = view();
        return with(name, life -> {
            ChildRecord record = life.record();
            RestartIntensity intensity = record.spec().intensity();
            long begin = node.time().epochMillis() - intensity.within().toMillis();
            HostedChild hosted = life.host.find(life.name());
            return new ChildReport(
                    view.readable(record, LocalSupervisor.describe(record)),
                    (int) record.history().recent().stream()
                            .filter(time -> time > begin)
                            .count(),
                    intensity,
                    record.spec().limitsRestarts(),
                    null,
                    hosted == null
                            ? null
                            : new ChildReport.MailboxReport(
                                    hosted.mailbox.size(), hosted.mailbox.capacity(), Duration.ZERO),
                    ChildDescriptions.schedulesOf(record.spec()),
                    record.spec().paused());
        });
    }

    @Override
    public Optional<PlacementExplanation> explain(String name) {
        return with(
                name,
                life -> new PlacementExplanation(
                        EntityName.readable(life.name()),
                        life.record().host() == null ? null : NODE,
                        NODE,
                        PlacementExplanation.Reason.PARTITION_OWNER,
                        life.record().spec().pin(),
                        NODE,
                        List.of(new PlacementExplanation.Loss(NODE, null, true))));
    }

    @Override
    public LossForecast ifLost(SupervisorNode lost) {
        List<LossForecast.Move> moves = supervisor.localChildren().keySet().stream()
                .map(child -> new LossForecast.Move(EntityName.readable(child), null))
                .toList();
        return new LossForecast(NODE, Map.of(), moves.size(), moves);
    }

    @Override
    public List<HistoryEvent> history(String name) {
        return history();
    }

    @Override
    public List<HistoryEvent> history() {
        throw LocalSupervisor.needsNode("the history");
    }

    /** An application may register its listener at its start. The listener gets no event. */
    @Override
    public void onHistoryEvent(Consumer<HistoryEvent> listener) {}

    @Override
    public List<SpecDifference> differences() {
        return List.of();
    }

    @Override
    public List<StuckChild> stuckChildren() {
        return List.of();
    }

    @Override
    public int unconvertedRecords() {
        return 0;
    }

    @Override
    public Optional<NodeRole> role() {
        return Optional.empty();
    }

    @Override
    public OpenStreams localStreams() {
        return node.threads.get(() -> node.used().stream()
                .flatMap(children -> children.all().stream())
                .map(life -> life.streams.count())
                .reduce(
                        NO_STREAMS,
                        (one, other) -> new OpenStreams(
                                one.served() + other.served(),
                                one.read() + other.read(),
                                one.bufferedBytes() + other.bufferedBytes())));
    }

    @Override
    public Map<String, OpenStreams> streams() {
        return Map.of(NODE.id(), localStreams());
    }

    @Override
    public TopicStatistics localTopics() {
        return node.topics.statistics();
    }

    @Override
    public Map<String, TopicStatistics> topics() {
        return Map.of(NODE.id(), localTopics());
    }

    @Override
    public MessageOperations messages() {
        return messagesOfNode();
    }

    private DefaultMessages messagesOfNode() {
        return new DefaultMessages(
                node,
                node.types()::knows,
                () -> node.used().isEmpty()
                        ? Map.of()
                        : node.table().backlog(node.time().epochMillis()),
                () -> {});
    }

    // ---- actions

    @Override
    public void declare(Collection<ChildSpec> specs) {
        node.types().declare(specs);
    }

    @Override
    public boolean applyDeclaration(String name) {
        return change(name, life -> {
            StoredSpec spec = node.types().declarations().of(life.name());
            if (spec == null) {
                throw new NodeUnavailableException(
                        "child '" + name + "' stays as it is: it has no declaration or template");
            }
            life.update(spec);
            return true;
        });
    }

    @Override
    public boolean restart(String name) {
        return change(name, life -> {
            boolean runs = life.record().host() != null;
            if (runs) {
                life.move();
            }
            return runs;
        });
    }

    @Override
    public boolean move(String name, SupervisorNode to) {
        return change(name, life -> true);
    }

    @Override
    public boolean unpin(String name) {
        return change(name, life -> true);
    }

    @Override
    public boolean runNow(String name, String schedule) {
        return change(name, life -> {
            StoredSpec planned = RunPlanner.runNow(
                    life.record().spec(), schedule, node.time().epochMillis());
            if (planned != null && life.status() == ChildStatus.QUARANTINED) {
                throw new NodeUnavailableException(
                        "child '" + name + "' stays as it is: it is in quarantine; release it first");
            } else if (planned != null) {
                life.change(spec -> planned);
                node.children().pass(Duration.ZERO);
            }
            return planned != null;
        });
    }

    @Override
    public boolean pauseSchedules(String name) {
        return setPaused(name, true);
    }

    @Override
    public boolean resumeSchedules(String name) {
        return setPaused(name, false);
    }

    /** A job runs only when the test says so, so its pause changes nothing. */
    private boolean setPaused(String name, boolean paused) {
        return node.children().jobs().contains(name)
                || change(name, life -> {
                    boolean hasRuns = !life.record().spec().runs().isEmpty()
                            || life.record().spec().paused();
                    if (hasRuns) {
                        life.change(spec -> spec.paused(paused));
                    }
                    return hasRuns;
                });
    }

    @Override
    public void drain(SupervisorNode drained) {
        throw new NodeUnavailableException(
                "node '" + drained.name() + "' is not drained: no other node could run its children");
    }

    @Override
    public void undrain(SupervisorNode drained) {
        throw new NodeUnavailableException("node '" + drained.name() + "' is not undrained: it was not drained");
    }

    @Override
    public int acceptLostNodes() {
        return 0;
    }

    // ---- states

    private StateForms forms() {
        return new StateForms(node.types(), node.settings().sizeLimits(), NODE.name());
    }

    @Override
    public Optional<SavedState> state(String name) {
        return with(name, life -> forms().describe(life.record(), ChildDescriptions.statusOf(life.record())));
    }

    @Override
    public void replaceState(String name, String version, Object state) {
        boolean found = change(name, life -> {
            life.replace(forms().replaced(life.record(), ChildDescriptions.statusOf(life.record()), version, state));
            return true;
        });
        if (!found) {
            throw new ChildNotFoundException("there is no child '" + name + "' whose state could be replaced");
        }
    }

    @Override
    public boolean purge(String name) {
        String child = resolve(name);
        Purge.requireOtherThread(child);
        return node.threads.get(() -> {
            boolean found = eraseSent(child);
            found |= messagesOfNode().deleteAll(child);
            found |= node.children().erase(child);
            for (String type : node.types().known()) {
                var unused = node.children()
                        .known(type + ":" + DurableListener.ID)
                        .map(life -> life.host.recallEvents(type, child));
            }
            return found;
        });
    }

    /** No entity of a test is saved without its tenant. */
    @Override
    public boolean assignTenant(String name, Object tenant) {
        var unused = TenantAssignment.tenantOf(node.scope(), EntityName.stored(name), tenant);
        return false;
    }

    /** A node waits for the messages that the child has sent and that are due, so they are delivered here. */
    private boolean eraseSent(String child) {
        SentRows sent = new SentRows(node.table(), node.scope(), child, child);
        if (!sent.inTheWay().isEmpty() && sent.goSoon(node.time().epochMillis())) {
            Set<String> receivers =
                    sent.inTheWay().stream().map(StoredMessage::receiver).collect(Collectors.toSet());
            node.delivery().deliver(receivers::contains);
            sent = sent.again();
        }
        if (!sent.inTheWay().isEmpty()) {
            throw sent.refusal();
        }
        return sent.deleteEvents();
    }
}
