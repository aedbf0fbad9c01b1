package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.FailingRuns;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.NoMessages;
import io.github.distributedsupervisor.internal.bridge.Redeclaration;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.TenantRules;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.cluster.AuthorityStatus;
import io.github.distributedsupervisor.internal.cluster.NodeCondition;
import io.github.distributedsupervisor.internal.cluster.NodeNames;
import io.github.distributedsupervisor.internal.delivery.DefaultMessages;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.TypeReplies;
import io.github.distributedsupervisor.internal.placement.ChildQueries;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.Query;
import io.github.distributedsupervisor.internal.transport.PartitionInternals;
import io.github.distributedsupervisor.operations.ChildPage;
import io.github.distributedsupervisor.operations.ChildQuery;
import io.github.distributedsupervisor.operations.ChildReport;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.LossForecast;
import io.github.distributedsupervisor.operations.MessageBacklog;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Answers operators, and passes their actions to the nodes. Runs on the thread of the caller. */
final class DefaultOperations
        implements SupervisorOperations, NodeCondition.Source, FailingRuns, Inventory, Redeclaration {

    private static final Logger LOG = LogText.logger(DefaultOperations.class);

    private static final long DECLARED_MILLIS = 10_000;
    private static final long STEP_MILLIS = 50;

    private final DefaultSupervisor.Parts parts;
    private final ChildDescriptions descriptions;
    private final Forecasts forecasts;
    private final CoordinatorClient coordinators;
    private final Settings settings;
    private final Predicate<String> terminate;
    private final RecordReads reads;
    private final NodeQuestions questions;

    /** @param terminate ends the child with this name, and tells whether there was one */
    DefaultOperations(DefaultSupervisor.Parts parts, ChildDescriptions descriptions, Predicate<String> terminate) {
        this.terminate = terminate;
        this.parts = parts;
        this.descriptions = descriptions;
        this.forecasts = new Forecasts(
                parts.directory(), new PartitionInternals(parts.context().hazelcast()));
        this.coordinators = parts.coordinators();
        this.settings = parts.context().settings();
        this.reads = new RecordReads(parts);
        this.questions = new NodeQuestions(parts);
    }

    @Override
    public NodeReport local() {
        return parts.queries()
                .report(parts.node().isDrained(), parts.context().upkeep().storeReport());
    }

    @Override
    public RegistrationPage registrations(String prefix, @Nullable String after, int limit) {
        return parts.presences().list(prefix, after, limit);
    }

    @Override
    public PresenceCounts presence() {
        return parts.presences().tracker().counts();
    }

    @Override
    public NodeCondition condition() {
        return NodeConditions.of(parts);
    }

    @Override
    public long longestPauseMillis() {
        return parts.context().leases().shortLeases().longestPauseMillis();
    }

    @Override
    public MessageOperations messages() {
        MessageSender.Parts messages = parts.messages();
        return messages == null ? NoMessages.INSTANCE : new DefaultMessages(messages);
    }

    // ---- questions

    @Override
    public SupervisorOverview overview() {
        return questions.overview();
    }

    @Override
    public ChildPage children(ChildQuery query) {
        return new ChildPages(parts, descriptions, query).read();
    }

    @Override
    public Map<String, Duration> agesOfFailingRuns() {
        return parts.host().failingRuns();
    }

    @Override
    public Optional<ChildReport> child(String name) {
        return reads.record(reads.resolve(name)).map(record -> report(record, inspect(record), reads.view()));
    }

    @Override
    public Inventory.Types types() {
        List<String> unreachable = new ArrayList<>();
        Map<SupervisorNode, NodeReply> replies =
                questions.gather(new Query.Count(), parts.directory().nodes(), unreachable);
        return TypeReplies.read(replies, unreachable.isEmpty());
    }

    @Override
    public Inventory.Pulse pulse() {
        AuthorityStatus status = parts.context().status();
        return new Inventory.Pulse(questions.silentNodes(), status.missesListedPeer(), status.awaitsLostNodes());
    }

    @Override
    public List<String> missingChildren() {
        return new MissingChildren(parts).names();
    }

    @Override
    public boolean startDeclared(String name) {
        return new MissingChildren(parts).start(reads.resolve(name));
    }

    @Override
    public List<String> pausedChildren() {
        return questions.pausedChildren();
    }

    @Override
    public TenantRules tenants() {
        return parts.scope();
    }

    @Override
    public boolean lacksOwner(String name) {
        TenantScope scope = parts.scope();
        return !TenantNames.hasTenant(name)
                && reads.record(name)
                        .map(child -> scope.separates(child.spec().type()) && scope.tenantOf(child.spec()) == null)
                        .orElseGet(() -> scope.separates(MessageTable.typeOf(name))
                                && !messages().backlogOf(name).equals(MessageBacklog.NONE));
    }

    @Override
    public List<ChildReport> reports(Collection<String> names) {
        TenantView view = reads.view();
        return reads.records(names, Duration.ofMillis(NodeQuestions.ANSWER_MILLIS)).stream()
                .map(record -> report(record, null, view))
                .toList();
    }

    private ChildReport report(ChildRecord record, @Nullable NodeReply ofHost, TenantView view) {
        RestartIntensity intensity = record.spec().intensity();
        long begin = parts.directory().epochMillis() - intensity.within().toMillis();
        long counted =
                record.history().recent().stream().filter(time -> time > begin).count();
        return new ChildReport(
                view.readable(record, descriptions.describe(record)),
                (int) counted,
                intensity,
                record.spec().limitsRestarts(),
                ofHost == null ? null : ChildQueries.nextStart(ofHost),
                ofHost == null ? null : ChildQueries.mailbox(ofHost),
                ChildDescriptions.schedulesOf(record.spec()),
                record.spec().paused());
    }

    private @Nullable NodeReply inspect(ChildRecord record) {
        SupervisorNode host = forecasts.nodeOf(record.host());
        return host == null ? null : questions.ask(host, new Query.Inspect(record.name()));
    }

    @Override
    public Optional<PlacementExplanation> explain(String name) {
        return reads.record(reads.resolve(name)).map(forecasts::explain);
    }

    @Override
    public LossForecast ifLost(SupervisorNode node) {
        coordinators.requireOpen();
        SupervisorNode there = NodeNames.present(parts.directory().nodes(), node);
        NodeReply reply = questions.ask(there, new Query.IfLost());
        if (reply == null || !reply.isOk()) {
            throw new NodeUnavailableException("node '" + there.name() + "' does not answer; try again");
        }
        LossForecast all = forecasts.ifLost(there, reply);
        TenantView view = reads.view();
        List<LossForecast.Move> moves = all.moves().stream()
                .filter(move -> view.shows(move.child()))
                .map(move -> new LossForecast.Move(view.nameOf(move.child()), move.to()))
                .toList();
        return new LossForecast(all.lost(), all.targets(), all.nowhere(), moves);
    }

    @Override
    public List<HistoryEvent> history(String name) {
        String child = reads.resolve(name);
        return history(recorder -> recorder.of(child));
    }

    @Override
    public List<HistoryEvent> history() {
        return history(FlightRecorder::latest);
    }

    @Override
    public void onHistoryEvent(Consumer<HistoryEvent> listener) {
        coordinators.requireOpen();
        FlightRecorder recorder = parts.recorder();
        if (recorder == null) {
            throw new IllegalStateException(
                    "the cluster keeps no history, so nobody can be told of events of other nodes;"
                            + " set historySize (distributed-supervisor.history-size) to more than 0");
        }
        Objects.requireNonNull(listener);
        TenantView ofCaller = reads.view();
        TenantView view = new TenantView(ofCaller.scope(), ofCaller.tenant(), ofCaller.isOwn(), reads::record);
        recorder.tell(event -> view.shown(event).ifPresent(listener));
    }

    private List<HistoryEvent> history(Function<FlightRecorder, CompletableFuture<List<HistoryEvent>>> question) {
        coordinators.requireOpen();
        FlightRecorder recorder = parts.recorder();
        if (recorder == null) {
            return List.of();
        }
        List<HistoryEvent> events =
                NodeQuestions.await(question.apply(recorder), Time.SYSTEM.millis() + NodeQuestions.ANSWER_MILLIS);
        if (events == null) {
            throw new SupervisorException("the node that keeps this part of the history does not answer; try again");
        }
        TenantView view = reads.view();
        return events.stream().flatMap(event -> view.shown(event).stream()).toList();
    }

    @Override
    public List<SpecDifference> differences() {
        TenantView view = reads.view();
        return questions.differences().stream()
                .filter(each -> view.shows(each.name()))
                .map(each -> new SpecDifference(view.nameOf(each.name()), each.difference(), each.advice()))
                .toList();
    }

    @Override
    public List<StuckChild> stuckChildren() {
        TenantView view = reads.view();
        return questions.stuckChildren().stream()
                .filter(each -> view.shows(each.name()))
                .map(each -> new StuckChild(view.nameOf(each.name()), each.node(), each.busyFor()))
                .toList();
    }

    // ---- actions

    @Override
    public void declare(Collection<ChildSpec> specs) {
        requireNode("declare children");
        if (parts.node().hasJoined()) {
            throw new IllegalStateException(
                    "declare children before the node joins: build it with joinLater(), and then call join()");
        }
        parts.types().declare(specs);
    }

    @Override
    public void redeclare(Collection<ChildSpec> specs, Set<String> withheldTypes) {
        parts.types().withhold(withheldTypes);
        parts.types().declare(specs);
        parts.directory().withhold(withheldTypes);
        parts.declarations().renew();
    }

    @Override
    public boolean applyDeclaration(String written) {
        String name = reads.resolve(written);
        requireNode("apply the declaration of child '" + name + "'");
        StoredSpec spec = parts.types().declarations().of(name);
        if (spec == null && reads.record(name).isPresent()) {
            throw new NodeUnavailableException("child '" + name + "' stays as it is: node '"
                    + parts.directory().localNode().name() + "' has no declaration or template for it");
        }
        return spec != null && new ChildUpdater(parts).update(spec);
    }

    @Override
    public boolean restart(String written) {
        String name = reads.resolve(written);
        return reads.record(name)
                .map(record -> done(new ChildRequest.Restart(name, record.incarnation())))
                .orElse(false);
    }

    @Override
    public boolean move(String name, SupervisorNode node) {
        coordinators.requireOpen(); // a closed supervisor knows no nodes
        SupervisorNode there = NodeNames.taking(parts.directory().nodes(), node);
        return done(new ChildRequest.Move(reads.resolve(name), there.id()));
    }

    @Override
    public boolean unpin(String name) {
        return done(new ChildRequest.Unpin(reads.resolve(name)));
    }

    @Override
    public boolean runNow(String written, String schedule) {
        String name = reads.resolve(written);
        boolean done =
                done(new ChildRequest.RunNow(name, schedule, parts.directory().epochMillis()));
        if (done) { // without this, a sleeping child would wait for the next sweep
            coordinators.ask(new ChildRequest.Wake(name, null), settings.startTimeout());
        }
        return done;
    }

    @Override
    public boolean pauseSchedules(String written) {
        String name = reads.resolve(written);
        ChildRequest.Pause pause = new ChildRequest.Pause(name);
        long deadline = parts.context().time().millis() + DECLARED_MILLIS;
        while (true) {
            boolean mayCome = mayGetSchedules(name);
            boolean done = done(pause);
            if (done || !mayCome) {
                return done;
            }
            if (parts.context().time().millis() > deadline || !sleep(STEP_MILLIS)) {
                throw new ChildUnavailableException("child '" + name + "' is not paused, because it has not started"
                        + " yet or has ended. Repeat the call when it runs. To keep a job off from the start, use"
                        + " @Scheduled(cron = \"-\")");
            }
        }
    }

    /** Declared children start in the background, and a node without the type of a job pauses it only once it has planned its runs. */
    private boolean mayGetSchedules(String name) {
        return parts.types().declares(name)
                && reads.record(name)
                        .map(record -> parts.types().plansRuns(record.spec().type()))
                        .orElse(true);
    }

    private static boolean sleep(long millis) {
        try {
            Thread.sleep(millis);
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public boolean resumeSchedules(String name) {
        return done(new ChildRequest.Resume(reads.resolve(name)));
    }

    private boolean done(ChildRequest.Forwarded request) {
        NodeReply reply = DefaultSupervisor.join(coordinators.ask(request, settings.startTimeout()));
        if (reply.status() == NodeReply.Status.DECLINED) {
            throw new NodeUnavailableException("child '" + request.name() + "' stays as it is: " + reply.text());
        }
        return DefaultSupervisor.isDone(request.name(), reply);
    }

    @Override
    public void drain(SupervisorNode node) {
        tell(node, new ChildRequest.Drain(), "drained");
    }

    @Override
    public void undrain(SupervisorNode node) {
        tell(node, new ChildRequest.Undrain(), "undrained");
    }

    private void tell(SupervisorNode node, ChildRequest change, String done) {
        coordinators.requireOpen();
        SupervisorNode there = NodeNames.present(parts.directory().nodes(), node);
        NodeReply reply = questions.ask(there, change);
        if (reply == null || !reply.isOk()) {
            String why = reply == null ? "it did not answer; look whether it happens all the same" : reply.text();
            throw new NodeUnavailableException("node '" + there.name() + "' is not " + done + ": " + why);
        }
    }

    // ---- states

    @Override
    public Optional<SavedState> state(String name) {
        return new SavedStates(parts, descriptions).read(reads.resolve(name));
    }

    @Override
    public void replaceState(String name, String version, Object state) {
        requireNode("replace the state of child '" + name + "'");
        new SavedStates(parts, descriptions)
                .replace(
                        reads.resolve(name),
                        Objects.requireNonNull(version, "version"),
                        Objects.requireNonNull(state, "state"));
    }

    @Override
    public boolean purge(String name) {
        requireNode("purge child '" + name + "'");
        TenantScope.Address child = reads.addressOf(name);
        Purge.requireOtherThread(reads.storedName(child));
        reads.awaitRenaming(child);
        return reads.change(child, stored -> new Purge(parts, terminate, stored, child).run());
    }

    @Override
    public boolean assignTenant(String name, Object tenant) {
        requireNode("assign child '" + name + "'");
        return new TenantAssignment(parts, EntityName.stored(name), Objects.requireNonNull(tenant, "tenant")).run();
    }

    // ---- this node

    @Override
    public OpenStreams localStreams() {
        return parts.messenger().streams.count();
    }

    @Override
    public Map<String, OpenStreams> streams() {
        return questions.askEach(parts.messenger().streams::countOn);
    }

    @Override
    public TopicStatistics localTopics() {
        return parts.topics().statistics();
    }

    @Override
    public Map<String, TopicStatistics> topics() {
        return questions.askEach(parts.topics()::statisticsOf);
    }

    @Override
    public int unconvertedRecords() {
        return parts.unconvertedRecords().getAsInt();
    }

    @Override
    public Optional<NodeRole> role() {
        return parts.context().status().role();
    }

    @Override
    public int acceptLostNodes() {
        requireNode("accept lost nodes");
        coordinators.requireOpen();
        int lost = parts.context().status().acceptLosses();
        LOG.warn("an operator has declared that the missing nodes will not come back; {} of them are known", lost);
        parts.directory().exchange();
        return lost;
    }

    private void requireNode(String action) {
        if (parts.directory().isClient()) {
            throw new IllegalStateException(
                    "a process with distributed-supervisor.role=client cannot " + action + ". Do that on a node");
        }
    }
}
