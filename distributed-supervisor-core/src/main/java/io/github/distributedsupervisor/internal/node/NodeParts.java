package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.coordinator.ActionRunner;
import io.github.distributedsupervisor.internal.coordinator.Arrivals;
import io.github.distributedsupervisor.internal.coordinator.Assignments;
import io.github.distributedsupervisor.internal.coordinator.AuditRequestHandler;
import io.github.distributedsupervisor.internal.coordinator.Auditor;
import io.github.distributedsupervisor.internal.coordinator.Checks;
import io.github.distributedsupervisor.internal.coordinator.ChildDifferences;
import io.github.distributedsupervisor.internal.coordinator.ChildQueries;
import io.github.distributedsupervisor.internal.coordinator.ChildRequestHandler;
import io.github.distributedsupervisor.internal.coordinator.Claims;
import io.github.distributedsupervisor.internal.coordinator.CoordinatedRecords;
import io.github.distributedsupervisor.internal.coordinator.Coordinator;
import io.github.distributedsupervisor.internal.coordinator.MembershipRequestHandler;
import io.github.distributedsupervisor.internal.coordinator.Moves;
import io.github.distributedsupervisor.internal.coordinator.OpenRequests;
import io.github.distributedsupervisor.internal.coordinator.OperatorRequests;
import io.github.distributedsupervisor.internal.coordinator.PoisonRecords;
import io.github.distributedsupervisor.internal.coordinator.ReconcileLoop;
import io.github.distributedsupervisor.internal.coordinator.RequestHandler;
import io.github.distributedsupervisor.internal.coordinator.RestoredPartitions;
import io.github.distributedsupervisor.internal.coordinator.TakenNames;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Creates the objects of a node and connects them. No method blocks: {@link NodeRuntime} decides how long to wait while
 * a node starts or leaves.
 */
public class NodeParts {

    private static final int SWEEPS_WITHOUT_RECORD = 3;
    private static final long SOON_MILLIS = 2_000;

    public final RestoredPartitions restored;
    public final Checks checks;
    public final ReconcileLoop loop;
    public final LostNodes lost;
    public final LeaseKeeper keeper;
    public final Drain drain;
    public final SplitMerge merge;
    public final RequestHandler requests;
    public final ChildQueries queries;
    public final Auditor auditor;
    final Timer leaseThread;
    final Claims claims;
    final Assignments assignments;
    final ChildHost host;
    final NodeContext context;

    /** See {@link NodeForRows#found}. */
    volatile Predicate<List<ChildRecord>> onSleeping = records -> false;

    /**
     * @param drainAsAsked handles a request of another node to drain this one
     * @param undrainAsAsked handles a request of another node to let this one take children again
     */
    public NodeParts(
            NodeContext context,
            ChildHost host,
            ChildTypes types,
            Consumer<Consumer<NodeReply>> drainAsAsked,
            Consumer<Consumer<NodeReply>> undrainAsAsked) {
        this.context = context;
        this.host = host;
        NodeDirectory directory = context.directory();
        Authority guard = context.guard();
        Threads threads = context.threads();
        Time time = context.time();
        this.restored = new RestoredPartitions(
                context.records(),
                directory.partitions(),
                time,
                threads.store(),
                context.saves().isStored(),
                guard.standing() != null);
        CoordinatedRecords records = new CoordinatedRecords(context);
        UnsavedStates unsaved = host.newUnsavedStates(context);
        this.checks = new Checks(time, directory.partitions().count());
        Arrivals arrivals = new Arrivals(threads);
        TakenNames taken = takenNames(context.settings(), directory.partitions());
        this.claims = new Claims(context, types, records, host, unsaved, arrivals);
        this.assignments = new Assignments(context, host, claims, checks, arrivals);
        Moves moves = new Moves(context, host, checks, arrivals);
        Coordinator coordinator = new Coordinator(context, types, records, restored, host, claims, taken, assignments);
        ChildDifferences differences = new ChildDifferences(host, directory);
        this.auditor = new Auditor(context, differences, checks);
        this.lost = new LostNodes(time, guard);
        PoisonRecords poisonRecords = new PoisonRecords(context.records(), host.events, lost::nameOf, time);
        OpenRequests open = new OpenRequests(threads);
        ActionRunner runner = new ActionRunner(
                context,
                host,
                checks,
                new ActionRunner.Parts(
                        coordinator, claims, host.newRecordRepair(context), poisonRecords, assignments, moves));
        this.loop = new ReconcileLoop(
                context,
                new ReconcileLoop.Parts(
                        checks, host, restored, lost, taken, auditor, assignments, moves, runner, open));
        this.drain = new Drain(context, host, unsaved, checks::all);
        OperatorRequests operators = new OperatorRequests(context, host, records, coordinator);
        this.queries = new ChildQueries(context, host, types, differences);
        this.leaseThread = threads.ownThread("lease");

        Runnable stopChildren = () -> {
            threads.control().execute(() -> {
                checks.names(host.records().stream().map(ChildRecord::name).toList(), 0);
                var unused = host.stops().fence(unsaved);
            });
            restored.checkAgain();
        };
        Runnable letChildrenRun = () -> {
            threads.control().execute(host.stops()::endFencing); // on the control thread, so after an earlier stop
            checks.all();
            threads.control().execute(unsaved::settle);
        };

        this.keeper = new LeaseKeeper(
                context,
                new LeaseKeeper.Children(
                        stopChildren,
                        letChildrenRun,
                        () -> host.count() == 0,
                        host::onlyAbandonedLeft,
                        checks::all,
                        () -> threads.control().execute(() -> host.stops().releaseDurable(directory.view()))),
                leaseThread);
        this.requests = new RequestHandler(
                host,
                new ChildRequestHandler(
                        host,
                        coordinator,
                        claims,
                        moves,
                        operators,
                        unsaved,
                        drainAsAsked,
                        undrainAsAsked,
                        guard,
                        open),
                new MembershipRequestHandler(directory, guard, keeper.policy),
                new AuditRequestHandler(assignments, queries, checks),
                queries);
        this.merge = new SplitMerge(context, host, unsaved, keeper);

        coordinator.onMissingRecord(checks::all);
        directory.onChange(checks::all);
        directory.onGone(host::forgetSender);
        directory.hangsWhen(() -> threads.controlHangs() || merge.isSlow());
        directory.countsChildrenBy(host::count);
        host.catalog()
                .coordinatedHere(
                        name -> directory.self().equals(directory.coordinatorOf(name)),
                        name -> checks.names(
                                List.of(name),
                                context.settings().sweepInterval().toMillis()));
    }

    /** A host writes missing records again at each sweep, so a name without a record is free after a few sweeps. */
    protected TakenNames takenNames(Settings settings, PartitionTable partitions) {
        return new TakenNames(
                SWEEPS_WITHOUT_RECORD * settings.sweepInterval().toMillis(),
                partitions::partitionOf,
                () -> !context.records().evictsEntries());
    }

    /**
     * Connects this node with the others. It takes no children yet. Completes when the others know of this node, after
     * two seconds at the latest.
     */
    public CompletableFuture<Boolean> attach() {
        context.transport().attach(requests);
        return become(NodeState.ABSENT);
    }

    /**
     * Lets this node take part: announces it if it takes children, asks for the first lease and starts the
     * {@link ReconcileLoop}. Waits at most two seconds for the other nodes, and a limited time for the lease.
     */
    public CompletableFuture<Void> join(boolean takesChildren) {
        return (takesChildren ? become(NodeState.READY) : CompletableFuture.completedFuture(true))
                .thenComposeAsync(known -> keeper.start(takesChildren), Runnable::run)
                .thenRunAsync(loop::start, Runnable::run);
    }

    private CompletableFuture<Boolean> become(NodeState state) {
        return context.threads().timer().within(SOON_MILLIS, context.directory().become(state));
    }
}
