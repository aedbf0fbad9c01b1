package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.Lease;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.NodeEvents;
import io.github.distributedsupervisor.internal.cluster.NodeIdentity;
import io.github.distributedsupervisor.internal.cluster.database.GroupGuard;
import io.github.distributedsupervisor.internal.cluster.database.GroupRules;
import io.github.distributedsupervisor.internal.cluster.database.GroupSetup;
import io.github.distributedsupervisor.internal.cluster.majority.ProcessLocks;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumSetup;
import io.github.distributedsupervisor.internal.cluster.majority.WeakGuard;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.node.BackLinks;
import io.github.distributedsupervisor.internal.node.CoordinatorAssembly;
import io.github.distributedsupervisor.internal.node.DirectoryLinks;
import io.github.distributedsupervisor.internal.node.HostLinks;
import io.github.distributedsupervisor.internal.node.NodeParts;
import io.github.distributedsupervisor.internal.placement.TakenNames;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.PlainMapAccess;
import io.github.distributedsupervisor.internal.records.Records;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.records.RegistryModel;
import io.github.distributedsupervisor.internal.records.rows.RowRecords;
import io.github.distributedsupervisor.internal.records.rows.StoreSetup;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** One process of the simulated cluster. It gets a new member id when its cluster merges into a larger one. */
final class SimulatedNode {

    private static final long LEASE_MILLIS =
            Authority.holdOf(Simulation.LONGEST_LEASE).toMillis();
    private static final Duration DRAIN = Duration.ofSeconds(20);
    private static final EventDispatcher NOBODY_LISTENS = new EventDispatcher(List.of(), Thread::new);
    private static final ChildTypes TYPES = new ChildTypes(
            Map.of(SimulatedClients.TYPE, arguments -> {
                throw new UnsupportedOperationException();
            }),
            Map.of(),
            new PlainCodec(),
            SizeLimits.NONE,
            SimulatedClients.OFTEN);

    private static Settings settings(Duration lease, boolean asIfLarge) {
        return Settings.of(draft -> {
            draft.startTimeout = Duration.ofSeconds(5);
            draft.handoffTimeout = Duration.ofSeconds(1);
            draft.drainTimeout = DRAIN;
            draft.sweepInterval = Duration.ofMillis(Simulation.SWEEP);
            draft.stableAfter = Duration.ofMillis(Simulation.STABLE_AFTER);
            draft.maxConcurrentMoves = Simulation.MAX_MOVES;
            draft.minResidency = Duration.ZERO;
            draft.mailboxCapacity = 100;
            draft.maxInFlight = 100;
            draft.messageMemory = 1_000_000;
            draft.sizeLimits = SizeLimits.NONE;
            draft.childThreads = 1;
            draft.restartIntensity = SimulatedClients.OFTEN;
            draft.restartBackOff = RestartBackOff.DEFAULT;
            draft.lease = lease;
            draft.historySize = 0;
            if (asIfLarge) {
                draft.failoverSlice = 1;
                draft.directNodes = 1;
            }
        });
    }

    private final int number;
    final String build;
    private final Duration lease;
    /** How long it may take to stop the children when the lease has ended, in milliseconds. */
    private final long patience;

    private final Simulation simulation;
    private final SimulatedClock clock;
    private final ClusterTime time;
    private final SimulatedHazelcast hazelcast;
    private final SimulatedTransport transport;
    private final SimulatedThreads threads;
    private final SimulatedStore storeCalls;
    private final Authority guard;
    private final SimulatedDatabase.@Nullable Client database;
    private final Records records;
    private final NodeDirectory directory;
    private final WeakHost host;
    final BackLinks links = new BackLinks();
    final HostLinks hostLinks = new WeakHostLinks();
    final NodeMessages messages;
    final SimulatedLocks locks;
    private final NodeParts parts;
    private final Deque<Runnable> held = new ArrayDeque<>();

    private String id;
    private int timesMerged;
    private RegistryModel store;
    private boolean running;
    private boolean over;
    private boolean foreign;
    private boolean leaving;
    private boolean drained;
    private long endedAt;
    private boolean paused;
    private long pausedAt;
    private long resumedAt;
    private long stoodStillAt;
    private long clockSetAt;
    private long pauses;
    private boolean merging;
    /** Is added to the number of children that it announces. */
    int pretendedChildren;

    private boolean leaseWasOver;
    private long leasesLost;
    /** When this node noticed that it had no lease, or continued after a pause. */
    private long lostLeaseAt;

    SimulatedNode(int number, Simulation simulation, SimulatedClock clock) {
        this.number = number;
        this.build = simulation.builds.ofNode.apply(number);
        this.lease = simulation.leases.get(number % simulation.leases.size());
        this.patience = Authority.marginOf(lease).toMillis();
        Settings settings = settings(lease, simulation.asIfLarge);
        this.simulation = simulation;
        this.clock = clock;
        this.locks = new SimulatedLocks(this, simulation);
        takeNewId();
        this.hazelcast = new SimulatedHazelcast(this, simulation);
        this.transport = new SimulatedTransport(this, simulation);
        this.storeCalls = new SimulatedStore(this, simulation);
        this.threads = new SimulatedThreads(this, simulation);
        this.time = simulation.uses(Mitigation.CLUSTER_TIME)
                ? new ClusterTime(clock, 0)
                : new ClusterTime(clock, 0) {
                    @Override
                    public long epochMillis() {
                        return clock.epochMillis();
                    }
                };
        this.database = simulation.database == null ? null : simulation.database.new Client(this);
        Registry map = new Registry(
                new Registry.Place(
                        hazelcast.instance(),
                        new PlainMapAccess(),
                        simulation.database == null ? "plain" : "stored",
                        2,
                        simulation.database != null),
                threads.control(),
                threads.timer(),
                this::over);
        RowRecords rows = database == null ? null : new WeakRowRecords(this, map, storeSetup(database), simulation);
        this.guard = newAuthority(rows);
        this.records = rows == null ? new WeakRecords(this, map, simulation) : rows;
        this.messages = new NodeMessages(this, simulation);
        DirectoryLinks directoryLinks = new WeakDirectoryLinks();
        this.directory = new WeakDirectory(
                new NodeDirectory.Parts(
                        hazelcast.instance(),
                        new NodeIdentity(process(), build, Map.of("lease", lease.toString())),
                        transport,
                        new NodeEvents(NOBODY_LISTENS, NodeMonitoring.NONE, null, List.of(directoryLinks, messages)),
                        PlacementStrategy.partitionOwner(),
                        guard,
                        directoryLinks,
                        TYPES.known()),
                time,
                simulation);
        EventDispatcher ofChildren =
                simulation.presence == null ? NOBODY_LISTENS : new EventDispatcher(List.of(), Thread::new);
        this.host = new WeakHost(
                new HostParts(
                        records,
                        transport::control,
                        (record, mailbox) -> SimulatedProcess.of(record, mailbox, this, simulation),
                        hostLinks,
                        ofChildren,
                        threads,
                        time,
                        settings),
                simulation);
        NodeContext context =
                new NodeContext(hazelcast.instance(), directory, records, transport, threads, guard, time, settings);
        this.parts = CoordinatorAssembly.coordinate(
                context,
                host,
                TYPES,
                takenNames(context),
                links,
                new CoordinatorAssembly.Surroundings(
                        reply -> {},
                        reply -> {},
                        update -> CompletableFuture.failedFuture(new AssertionError("there are no declarations")),
                        messages::sweep));
        messages.assemble(context, database);
        if (simulation.presence != null) {
            simulation.presence.assemble(this, context, host, ofChildren);
        }
    }

    private TakenNames takenNames(NodeContext context) {
        return simulation.uses(Mitigation.TAKEN_NAMES)
                ? CoordinatorAssembly.takenNames(context)
                : new TakenNames(0, directory.partitions()::partitionOf, () -> true) {
                    @Override
                    protected boolean isTaken(String name, long nowMillis) {
                        return false;
                    }
                };
    }

    private final class WeakDirectoryLinks extends DirectoryLinks {

        WeakDirectoryLinks() {
            super(links);
        }

        @Override
        public int children() {
            return super.children() + pretendedChildren;
        }
    }

    private final class WeakHostLinks extends HostLinks {

        WeakHostLinks() {
            super(links, Set.of(), Set.of(), Set.of());
        }

        @Override
        public CompletableFuture<@Nullable Void> confirmation() {
            return simulation.uses(Mitigation.CONFIRMATION) && simulation.uses(Mitigation.AGREED_CHECKPOINT)
                    ? super.confirmation()
                    : CompletableFuture.completedFuture(null);
        }

        @Override
        public boolean announcesRuns(ChildRecord record) {
            return record.name().equals(SimulatedClients.ANNOUNCING);
        }

        @Override
        public boolean hasShortTolerance(ChildRecord record) {
            return stopsEarly(record.name());
        }

        /** Some nodes know the class only when they have made the object. */
        @Override
        public boolean failsOverFast(ChildRecord record) {
            return record.name().equals(Account.NAME) && hasFastFailover() && number % 4 != 2;
        }
    }

    private StoreSetup storeSetup(SimulatedDatabase.Client client) {
        return new StoreSetup(
                new SimulatedRows(this, simulation, client),
                storeCalls,
                threads.timer(),
                time,
                problem -> simulation.database.alarm(problem));
    }

    private QuorumSetup quorumSetup() {
        return new QuorumSetup(
                Quorum.majority(),
                simulation.uses(Mitigation.FIRST_MAJORITY) ? simulation.listed : 1,
                simulation.machines > 0 && simulation.uses(Mitigation.PROVEN_DEATH) ? locks : ProcessLocks.NONE);
    }

    private Authority newAuthority(@Nullable RowRecords rows) {
        Lease own = new Lease(lease, clock, () -> !over);
        return switch (simulation.mode) {
            case MAJORITY -> new WeakGuard(quorumSetup(), lease, time, () -> !over, simulation::uses);
            case ROWS -> {
                GroupRules rules = new WeakRules(simulation);
                long tolerance = simulation.forever
                        ? Group.FOREVER
                        : simulation.toleratedLeases.get(number % simulation.toleratedLeases.size()) * lease.toMillis();
                GroupSetup setup = new GroupSetup(
                        groupId(),
                        database,
                        rows,
                        simulation.databaseFaults.successors(),
                        tolerance,
                        role -> simulation.trace(this, role.kind()));
                yield new GroupGuard(setup, rules, simulation.databaseFaults.changes(rules), time, own) {

                    @Override
                    public synchronized boolean mayBeOvertaken(long since, Set<String> earlier, Set<String> members) {
                        return super.mayBeOvertaken(since, earlier, members)
                                && simulation.uses(Mitigation.TAKE_STAYS_LISTED);
                    }
                };
            }
        };
    }

    /** The results of its takes wait for this. */
    CompletableFuture<Boolean> takesAnswered = CompletableFuture.completedFuture(true);

    /** The id in the list of the database. */
    String groupId() {
        return process() + "@" + process();
    }

    /** Whether its process has ended. */
    boolean ended() {
        return over && !running;
    }

    String id() {
        return id;
    }

    Duration lease() {
        return lease;
    }

    int number() {
        return number;
    }

    /** Whether its class of the account has that. Each fourth node is from a deployment without it. */
    boolean hasFastFailover() {
        return simulation.fastFailover && number % 4 != 3;
    }

    /** The name of the process, which never changes. */
    String process() {
        return "" + (char) ('a' + number);
    }

    /**
     * Sets the wall clock. If that ends the lease early, the node notices it in its next round. Does nothing while a
     * lease depends on the wall clock, because the monotonic clock has stood still.
     */
    void setClock(long skew) {
        if (simulation.now() - stoodStillAt < LEASE_MILLIS) {
            return;
        }
        simulation.trace(this, "GETS ANOTHER TIME");
        clockSetAt = simulation.now();
        clock.jumpTo(skew);
        lookAtLease();
        lostLeaseAt += lease.dividedBy(4).toMillis();
    }

    ClusterTime time() {
        return time;
    }

    SimulatedHazelcast hazelcast() {
        return hazelcast;
    }

    SimulatedTransport transport() {
        return transport;
    }

    SimulatedThreads threads() {
        return threads;
    }

    NodeDirectory directory() {
        return directory;
    }

    Records records() {
        return records;
    }

    NodeParts parts() {
        return parts;
    }

    Authority authority() {
        return guard;
    }

    /** Only with a majority. */
    WeakGuard guard() {
        return (WeakGuard) guard;
    }

    /** The records that this member keeps, as owner of their partitions or as a backup. */
    RegistryModel store() {
        return store;
    }

    SimulatedStore storeCalls() {
        return storeCalls;
    }

    WeakHost host() {
        return host;
    }

    /** Whether its process and its Hazelcast member run. */
    boolean running() {
        return running && !over;
    }

    /** Whether its threads run, even without a Hazelcast member. */
    boolean works() {
        return running && !paused;
    }

    /** Whether it is a lite member without a supervisor. */
    boolean foreign() {
        return foreign;
    }

    void becomeForeign() {
        foreign = true;
    }

    /** Whether it was told to leave. Its state changes later, and not during a pause. */
    boolean leaving() {
        return leaving;
    }

    /** Whether a drain has reported that all children have left. */
    boolean drained() {
        return drained;
    }

    boolean paused() {
        return paused;
    }

    /** Whether its Hazelcast member has ended. */
    boolean over() {
        return over;
    }

    long endedAt() {
        return endedAt;
    }

    boolean awake() {
        return works() && !over;
    }

    boolean isReady() {
        return awake() && directory.state() == NodeState.READY;
    }

    /** Whether it is ready and waits for no lost node. */
    boolean isActive() {
        return isReady()
                && guard.role().map(role -> role.kind() == NodeRole.Kind.ACTIVE).orElse(true)
                && guard.waitMillis(Group.FOREVER) == 0;
    }

    /** Whether this is a new process that has never heard of another node. */
    boolean knowsNoOther() {
        return simulation.mode == Mode.MAJORITY && guard().counted() < 2;
    }

    boolean seesQuorum() {
        return directory.members().size() >= guard.report().needed()
                && (database == null || simulation.database.row().lists(groupId()));
    }

    /** Whether the child has the short tolerance here. */
    boolean stopsEarly(String child) {
        return simulation.mode == Mode.ROWS && SimulatedClients.hasShortTolerance(child);
    }

    boolean mayRun() {
        return guard.holds() || !simulation.uses(Mitigation.LEASE_CHECK);
    }

    boolean mayRun(String child) {
        return stopsEarly(child) ? guard.holdsShort() : mayRun();
    }

    /** Whether it is paused, or has not had the two rounds since in which it stops such children. */
    boolean mayHaveOverslept() {
        return paused || simulation.now() - resumedAt <= lease.toMillis() / 2;
    }

    boolean leaseIsOver() {
        return guard.lease().isOver();
    }

    /** How often this node has noticed that its lease was over. */
    long leasesLost() {
        return leasesLost;
    }

    private void lookAtLease() {
        boolean isOver = leaseIsOver();
        if (isOver && !leaseWasOver) {
            leasesLost++;
            lostLeaseAt = simulation.now();
        }
        leaseWasOver = isOver;
        if (isOver && simulation.now() - lostLeaseAt > patience && simulation.uses(Mitigation.STOP_WHEN_LOST)) {
            simulation.referee.mustHaveStoppedChildren(this);
        }
    }

    // ---- start, pause and end

    /** Starts the supervisor when the process has become a member. */
    void begin(Set<String> members, String[] owners, long version) {
        if (over) {
            return;
        }
        beginWithoutSupervisor(members, owners, version);
        if (!foreign) {
            transport.attach(parts.requests());
            if (simulation.warmsUp) {
                directory.beginWarmUp();
                threads.timer().after(simulation.random.nextInt(3_000), () -> {
                    var unused = directory.endWarmUp();
                });
            }
            parts.announce().whenCompleteAsync((known, failure) -> parts.join(true), threads.control());
        }
    }

    void beginWithoutSupervisor(Set<String> members, String[] owners, long version) {
        running = true;
        hazelcast.enter(members, owners, version);
    }

    void drain() {
        if (leaving && database != null) {
            return;
        }
        simulation.trace(id, "LEAVES");
        leaving = true;
        parts.drain()
                .run(DRAIN, true)
                .whenCompleteAsync(
                        (empty, failure) -> {
                            simulation.trace(id, "LEFT");
                            drained = Boolean.TRUE.equals(empty);
                            parts.keeper().policy.retire(false);
                            after(simulation.chance(30) ? simulation.between(0, 3_000) : 0, this::close);
                        },
                        threads.control());
    }

    private void close() {
        Runnable end = () -> simulation.end(this, simulation.between(0, 20));
        if (database == null) {
            end.run();
        } else {
            threads.timer()
                    .within(lease.toMillis(), parts.keeper().policy.retire(true))
                    .thenRunAsync(end, Runnable::run);
        }
    }

    /** Moves all children away, as an operator can request, and takes children again later. */
    void rest() {
        simulation.trace(id, "RESTS");
        parts.drain()
                .rest(DRAIN)
                .whenCompleteAsync(
                        (empty, failure) -> after(simulation.between(0, 4_000), () -> {
                            if (!leaving) { // like NodeRuntime.undrain
                                simulation.trace(id, "TAKES CHILDREN AGAIN");
                                parts.drain().takeAgain();
                            }
                        }),
                        threads.control());
    }

    void endMember() {
        over = true;
        endedAt = simulation.now();
    }

    void end() {
        endMember();
        running = false;
        held.clear();
    }

    long pauses() {
        return pauses;
    }

    void pause() {
        pauses++;
        paused = true;
        pausedAt = simulation.now();
    }

    /** @param clockStood whether the monotonic clock stood still during the pause */
    void resume(boolean clockStood) {
        if (!paused) {
            return;
        }
        paused = false;
        resumedAt = simulation.now();
        lostLeaseAt = simulation.now();
        if (clockStood && pausedAt - clockSetAt > LEASE_MILLIS) {
            clock.standStill(simulation.now() - pausedAt);
            stoodStillAt = simulation.now();
        }
        lookAtLease();
        List<Runnable> late = List.copyOf(held);
        held.clear();
        late.forEach(action -> after(simulation.between(0, 3), action));
        threads.resume();
    }

    /** Runs an action on this node: after the pause if the process is paused, never if it has ended. */
    void run(Runnable action) {
        if (!running) {
            return;
        }
        if (paused) {
            held.add(action);
        } else {
            lookAtLease();
            action.run();
            leaseWasOver = leaseWasOver && leaseIsOver(); // a late renewal can end again before the next action
        }
    }

    void after(long delay, Runnable action) {
        simulation.after(delay, () -> run(action));
    }

    /** Called when members or partition owners have changed. */
    void onEvent() {
        if (getsEvents()) {
            parts.checks().look();
        }
    }

    void onRemoved(String member) {
        if (getsEvents()) {
            parts.lost().removed(member);
        }
    }

    private boolean getsEvents() {
        return running && !foreign && !simulation.eventsSuppressed;
    }

    // ---- merge

    boolean merging() {
        return merging;
    }

    /** @param then runs when its children have stopped */
    void merging(Runnable then) {
        merging = true;
        if (simulation.uses(Mitigation.NO_LEASE_IN_A_MERGE)) {
            parts.merge().suspend();
        }
        if (simulation.uses(Mitigation.STOP_AT_MERGING)) {
            parts.merge().stopChildren().whenCompleteAsync((done, failure) -> then.run(), threads.control());
        } else {
            then.run();
        }
    }

    void takeNewId() {
        id = new UUID((long) (number + 1) << 32 | ++timesMerged, 0).toString();
        store = new RegistryModel(Simulation::partitionOf);
    }

    /** Called when the merge has succeeded or failed. */
    void merged() {
        merging = false;
        if (!foreign) {
            parts.merge().goOn();
        }
    }

    @Override
    public String toString() {
        return id;
    }
}
