package io.github.distributedsupervisor.internal;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.internal.cluster.ClusterTime;
import io.github.distributedsupervisor.internal.cluster.LeaseKeeper;
import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.PeerRequests;
import io.github.distributedsupervisor.internal.cluster.QuorumGuard;
import io.github.distributedsupervisor.internal.coordinator.ActionRunner;
import io.github.distributedsupervisor.internal.coordinator.Auditor;
import io.github.distributedsupervisor.internal.coordinator.ChildDifferences;
import io.github.distributedsupervisor.internal.coordinator.ChildQueries;
import io.github.distributedsupervisor.internal.coordinator.CoordinatedRecords;
import io.github.distributedsupervisor.internal.coordinator.Coordinator;
import io.github.distributedsupervisor.internal.coordinator.OpenRequests;
import io.github.distributedsupervisor.internal.coordinator.OperatorRequests;
import io.github.distributedsupervisor.internal.coordinator.PoisonRecords;
import io.github.distributedsupervisor.internal.coordinator.ReconcileLoop;
import io.github.distributedsupervisor.internal.coordinator.RequestHandler;
import io.github.distributedsupervisor.internal.coordinator.Revival;
import io.github.distributedsupervisor.internal.coordinator.StoreRestore;
import io.github.distributedsupervisor.internal.coordinator.TakenNames;
import io.github.distributedsupervisor.internal.decisions.NodeState;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.Departure;
import io.github.distributedsupervisor.internal.host.FencedStates;
import io.github.distributedsupervisor.internal.host.RecordRepair;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Threads;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.PartitionReplicas;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * Creates the objects of a node and connects them. No method blocks: {@link NodeRuntime} decides how long to wait while
 * a node starts or leaves.
 */
public final class NodeParts {

    private static final int SWEEPS_WITHOUT_RECORD = 3;
    private static final long SOON_MILLIS = 2_000;

    public final StoreRestore restoration;
    public final ReconcileLoop loop;
    public final LeaseKeeper keeper;
    public final Drain drain;
    public final SplitMerge merge;
    public final RequestHandler requests;
    public final ChildQueries inquiries;
    public final Auditor auditor;
    final ScheduledExecutorService leaseThread;
    private final NodeDirectory directory;
    private final Transport transport;
    private final Threads threads;

    /** The objects that must exist before the others can be created. */
    public record Given(
            HazelcastInstance hazelcast,
            NodeDirectory directory,
            Transport transport,
            Registry registry,
            ChildHost host,
            ChildTypes types,
            Threads threads,
            QuorumGuard guard,
            ClusterTime time,
            Settings settings) {}

    /**
     * @param drainAsAsked handles a request of another node to drain this one
     * @param undrainAsAsked handles a request of another node to let this one take children again
     */
    public NodeParts(
            Given parts, Consumer<Consumer<NodeReply>> drainAsAsked, Consumer<Consumer<NodeReply>> undrainAsAsked) {
        this.directory = parts.directory();
        this.transport = parts.transport();
        this.threads = parts.threads();
        Settings settings = parts.settings();
        ChildHost host = parts.host();
        Departure departure = new Departure(parts.registry(), parts.host(), transport, threads, parts.time(), settings);
        CoordinatedRecords records = new CoordinatedRecords(parts.registry(), threads, parts.time());
        this.restoration = new StoreRestore(parts.registry(), directory.partitions(), parts.time(), threads.store());
        PeerRequests others = new PeerRequests(transport, threads);
        FencedStates fenced = new FencedStates(
                parts.registry(),
                directory,
                others,
                host,
                threads,
                parts.time(),
                settings.quorum().isOn());
        // a host writes missing records again at each sweep, so a name without a record is free after a few sweeps
        TakenNames taken =
                new TakenNames(SWEEPS_WITHOUT_RECORD * settings.sweepInterval().toMillis());
        Coordinator coordinator = new Coordinator(
                parts.types(),
                records,
                restoration,
                host,
                departure,
                directory,
                others,
                parts.guard(),
                fenced,
                taken,
                parts.time());
        Revival revival = new Revival(records, coordinator, parts.types(), directory, parts.time());
        ChildDifferences childDifferences = new ChildDifferences(host, directory);
        this.auditor = new Auditor(others, childDifferences, threads.audits());
        LostNodes lost = new LostNodes(parts.time(), parts.guard());
        PoisonRecords poisonRecords = new PoisonRecords(parts.registry(), host.events, lost::nameOf, parts.time());
        RecordRepair repair = new RecordRepair(parts.registry(), host, directory, threads, parts.time());
        OpenRequests open = new OpenRequests(threads);
        directory.hangsWhen(threads::controlHangs);
        ActionRunner runner = new ActionRunner(
                parts.registry(),
                directory,
                host,
                coordinator,
                revival,
                repair,
                departure,
                poisonRecords,
                others,
                parts.guard());
        this.loop = new ReconcileLoop(
                parts.registry(),
                restoration,
                directory,
                lost,
                host,
                runner,
                auditor,
                open,
                taken,
                parts.guard(),
                parts.time(),
                settings,
                threads);
        runner.wakes(loop::wake);
        coordinator.onMissingRecord(loop::wake);
        directory.onChange(loop::wake);
        this.drain = new Drain(
                parts.hazelcast(), directory, parts.host(), departure, fenced, threads, parts.time(), loop::wake);
        OperatorRequests relocation = new OperatorRequests(host, records, coordinator, departure, directory, others);
        this.inquiries = new ChildQueries(
                host,
                parts.types(),
                directory,
                parts.guard(),
                childDifferences,
                () -> new PartitionReplicas(parts.hazelcast()),
                threads);
        this.requests = new RequestHandler(
                host,
                coordinator,
                revival,
                departure,
                runner,
                relocation,
                inquiries,
                fenced,
                drainAsAsked,
                undrainAsAsked,
                directory,
                parts.guard(),
                open);
        Runnable stopChildren = () -> threads.control().execute(() -> {
            runner.expectAgain(host.snapshot());
            host.fencing.begin(fenced::keep);
        });
        Runnable letChildrenRun = () -> {
            threads.control().execute(host.fencing::end); // on the control thread, so after an earlier stop
            loop.wake();
            threads.control().execute(fenced::settle);
        };
        this.leaseThread = threads.ownThread("lease");
        this.keeper = new LeaseKeeper(
                directory, transport, parts.guard(), settings.lease(), stopChildren, letChildrenRun, leaseThread);
        host.confirmsChangesBy(keeper::confirmation);
        this.merge = new SplitMerge(host, fenced, directory, parts.guard(), keeper, threads);
        host.catalog.coordinatedHere(name -> directory.self().equals(directory.coordinatorOf(name)));
    }

    /**
     * Connects this node with the others. It takes no children yet. Completes when the others know of this node, after
     * two seconds at the latest.
     */
    public CompletableFuture<Boolean> attach() {
        transport.attach(requests);
        return become(NodeState.ABSENT);
    }

    /**
     * Lets this node take part: announces it if it takes children, asks for the first lease and starts the
     * {@link ReconcileLoop}. Waits at most two seconds for the other nodes, and two more for the lease.
     */
    public CompletableFuture<Void> join(boolean takesChildren) {
        return (takesChildren ? become(NodeState.READY) : CompletableFuture.completedFuture(true))
                .thenComposeAsync(known -> threads.within(SOON_MILLIS, keeper.start()), Runnable::run)
                .thenRunAsync(loop::start, Runnable::run);
    }

    private CompletableFuture<Boolean> become(NodeState state) {
        return threads.within(SOON_MILLIS, directory.become(state));
    }
}
