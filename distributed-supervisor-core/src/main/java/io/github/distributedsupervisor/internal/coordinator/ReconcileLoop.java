package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.cluster.LostNodes;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.decisions.Action;
import io.github.distributedsupervisor.internal.decisions.ClusterView;
import io.github.distributedsupervisor.internal.decisions.LocalChild;
import io.github.distributedsupervisor.internal.decisions.OverdueClaims;
import io.github.distributedsupervisor.internal.decisions.PoisonSuspects;
import io.github.distributedsupervisor.internal.decisions.ReconcileInput;
import io.github.distributedsupervisor.internal.decisions.Reconciler;
import io.github.distributedsupervisor.internal.host.ChildDescriptions;
import io.github.distributedsupervisor.internal.host.Host;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Registry;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the records with the members of the cluster and the children of this node, and has the differences repaired.
 * One comparison is called a pass. A pass runs at regular intervals, and soon after {@link #wake}. The regular passes
 * are called sweeps. If an event is missed, the next sweep finds the difference.
 */
public final class ReconcileLoop {

    private static final Logger LOG = LoggerFactory.getLogger(ReconcileLoop.class);
    private static final long OVERDUE_MILLIS = 1_500;
    /** Longer than the time that a store has to save a new child before its start fails. */
    private static final long OVERDUE_STORED_MILLIS = 15_000;

    /** A pass was aborted if it has no step for the time of a read and for so many more sweeps. */
    private static final int GRACE_SWEEPS = 3;

    private static final long GATHER_MILLIS = 10;
    private static final long RETRY_MILLIS = 100;
    private static final int SWEEPS_AHEAD = 2;
    private static final long SUSPECT_MILLIS = 250;
    private static final long TOMBSTONE_MILLIS = 3_600_000;

    private final NodeContext context;
    private final Registry registry;
    private final NodeDirectory directory;
    private final LostNodes lost;
    private final Host host;
    private final ActionRunner runner;
    private final Auditor auditor;
    private final OpenRequests open;
    private final TakenNames taken;
    private final Settings settings;
    private final Time time;
    private final ScheduledExecutorService thread;
    private final StoreRestore storeRestore;
    private final OverdueClaims overdueClaims;
    private final FailoverSearch search;
    private final PassReads reads;
    private final QuietSweeps quiet = new QuietSweeps();
    private final AtomicBoolean woken = new AtomicBoolean();
    private volatile boolean news = true;
    private boolean sweep;
    private boolean underWay;
    /** Whether the records that the current pass has read are fit for decisions. */
    private BooleanSupplier trusted = () -> false;
    /** Counts sweeps instead of time, so that a slow step or a pause does not let a second pass begin. */
    private int sweepsSinceStep;

    private long plannedMillis = Long.MAX_VALUE;

    private volatile boolean closed;
    private volatile RecordListener listener = (compared, coordinated, hosted) -> {};

    public ReconcileLoop(
            NodeContext context,
            StoreRestore storeRestore,
            LostNodes lost,
            Host host,
            ActionRunner runner,
            Auditor auditor,
            OpenRequests open,
            TakenNames taken) {
        this.context = context;
        this.registry = context.registry();
        this.overdueClaims =
                new OverdueClaims(OVERDUE_MILLIS, registry.isStored() ? OVERDUE_STORED_MILLIS : OVERDUE_MILLIS);
        this.storeRestore = storeRestore;
        this.directory = context.directory();
        this.lost = lost;
        this.host = host;
        this.runner = runner;
        this.auditor = auditor;
        this.open = open;
        this.taken = taken;
        this.settings = context.settings();
        this.time = context.time();
        this.search = new FailoverSearch(settings.failoverSlice());
        this.thread = context.threads().ownThread("reconcile");
        this.reads = new PassReads(context, thread, this::step);
    }

    /** Gets the records that a pass has read, on the thread of the loop. */
    public interface RecordListener {
        /** @param compared the names that the pass compares; null for all */
        void see(@Nullable Set<String> compared, List<ChildRecord> coordinated, List<ChildRecord> hosted);
    }

    public void showsRecordsTo(RecordListener newListener) {
        this.listener = newListener;
    }

    public void start() {
        thread.scheduleWithFixedDelay(this::sweep, 0, settings.sweepInterval().toMillis(), TimeUnit.MILLISECONDS);
    }

    /** Starts a pass soon. Any thread. */
    public void wake() {
        news = true;
        again();
    }

    /**
     * Starts a pass after this time or earlier. The caller must call this again if that pass comes too early. Any
     * thread.
     */
    void wakeAfter(long millis) {
        thread.execute(() -> {
            news = true;
            againAfter(millis);
        });
    }

    /** Starts a pass soon, which may compare only some of the records. */
    private void again() {
        if (!woken.getAndSet(true)) {
            passSoon();
        }
    }

    /** Waits for a moment before the pass, because a migration causes one event for each partition. */
    private void passSoon() {
        thread.schedule(this::pass, GATHER_MILLIS, TimeUnit.MILLISECONDS);
    }

    public void close() {
        closed = true;
    }

    // ---- reconcile thread

    /** Never throws, because the scheduler would then stop the sweeps. */
    private void sweep() {
        try {
            sweep = true;
            woken.set(true);
            long sweepsPerRead =
                    PassReads.READ_MILLIS / settings.sweepInterval().toMillis();
            if (++sweepsSinceStep > sweepsPerRead + GRACE_SWEEPS) {
                underWay = false; // the last pass was aborted, for example because there was no memory
            }
            pass();
        } catch (Throwable e) {
            // the next sweep tries again
        }
    }

    private void pass() {
        if (!underWay && !closed && woken.getAndSet(false)) {
            underWay = true;
            step(this::begin);
        }
    }

    private void begin() {
        boolean sweeps = sweep;
        sweep = false;
        if (news) {
            news = false;
            quiet.disturb();
        }
        if (!context.guard().memberRuns()) {
            over(); // the Hazelcast member has shut down
            return;
        }
        open.answerIfControlHangs();
        directory.prune();
        if (sweeps) {
            directory.repeatAnnouncement();
            host.lookForStuckChildren();
        }
        trusted = context.guard().beginRead(directory::members);
        if (context.guard().holds() && trusted.getAsBoolean()) {
            // must be taken before the records are read
            Set<String> names = quiet.begin(
                    directory.partitions().look(),
                    registry.takeChanged(),
                    auditor.isUnderWay(),
                    auditor.problems(),
                    sweeps);
            if (names == null) {
                compareAll(sweeps);
            } else {
                names.addAll(runner.expected());
                compareOnly(names, sweeps);
            }
        } else {
            over(); // the loop is woken when this node gets a lease, or has compared the records
        }
    }

    private void over() {
        underWay = false;
        if (woken.get()) {
            passSoon();
        }
    }

    /**
     * Runs a part of a pass. If it throws anything, ends the pass, so that the next pass can start. Otherwise this node
     * would not take over children any more.
     */
    private void step(Runnable action) {
        sweepsSinceStep = 0;
        try {
            action.run();
        } catch (RuntimeException e) {
            if (!closed) {
                LOG.warn("cannot compare the records with the cluster, and will try again: {}", e.toString());
                LOG.debug("cannot compare the records with the cluster", e);
                wakeAfter(RETRY_MILLIS);
            }
            over();
        } catch (Error e) {
            FatalError.survived(LOG, "reconciling", e); // the next sweep tries again
            over();
        }
    }

    /**
     * Plans a pass, unless an earlier one is planned. Each pass plans the next one, so separate timers would multiply.
     */
    private void againAfter(long millis) {
        long due = time.millis() + millis;
        if (due < plannedMillis) {
            thread.schedule(() -> againIfPlanned(due), millis, TimeUnit.MILLISECONDS);
            plannedMillis = due;
        }
    }

    private void againIfPlanned(long due) {
        if (due == plannedMillis) {
            plannedMillis = Long.MAX_VALUE;
            again();
        }
    }

    private void compareAll(boolean sweeps) {
        ClusterView before = directory.view();
        Set<Object> mine = directory
                .partitions()
                .keysWhere((partition, owner) -> before.self().equals(before.coordinatorOf(partition, owner)));
        storeRestore.check(mine, before.members(), sweeps, this::wake);
        int records = Math.max(reads.lastRecords(), host.count());
        Set<Object> slice = sliceToSearch(before, mine, records);
        if (slice == null && !runner.waitingClaims.any()) {
            readAll(mine, sweeps);
        } else if (search.lastsTooLong(records, time.millis())) {
            search.end();
            runner.waitingClaims.clear();
            readAll(mine, sweeps);
        } else if (slice != null) {
            compareUnhosted(slice);
        } else {
            over(); // the loop is woken when no claim waits any more
        }
    }

    private @Nullable Set<Object> sliceToSearch(ClusterView view, Set<Object> mine, int records) {
        search.see(view, context.guard().isClear(view.members()));
        Set<Object> unreadable = directory.partitions().keysWhere((partition, owner) -> !view.alive(owner));
        Set<Object> readable = new HashSet<>(mine);
        readable.removeAll(unreadable);
        return search.next(
                new FailoverSearch.Partitions(readable, unreadable.isEmpty(), records), runner.waitingClaims.any());
    }

    /** Decides only about the children of lost nodes in some partitions. */
    private void compareUnhosted(Set<Object> partitionKeys) {
        if (!partitionKeys.isEmpty()) {
            wake(); // for the next slice
        }
        reads.read(() -> registry.inPartitions(partitionKeys), records -> {
            List<ChildRecord> unhosted = records.stream()
                    .filter(record -> record.host() != null && !directory.isMember(record.host()))
                    .toList();
            decide(
                    unhosted.stream().map(ChildRecord::name).collect(Collectors.toSet()),
                    false,
                    List.of(),
                    unhosted,
                    List.of());
        });
    }

    private void readAll(Set<Object> mine, boolean sweeps) {
        search.completePassBegins();
        String self = directory.self();
        List<LocalChild> children = host.snapshot();
        reads.all(mine, coordinated -> {
            quiet.read(
                    coordinated,
                    Math.max(0, directory.members().size() - settings.directNodes()),
                    time.epochMillis() + restMillis(),
                    settings.sweepInterval().toMillis());
            storeRestore.retryUnreadable(coordinated, sweeps, this::wake);
            storeRestore.compareAgain(taken.see(coordinated, time.millis()));
            readHosted(self, coordinated, children, hosted -> decide(null, sweeps, children, coordinated, hosted));
        });
    }

    private void compareOnly(Set<String> names, boolean sweeps) {
        if (sweeps) {
            auditor.skip();
            registry.checkStore();
            runner.passivateIdle();
        }
        if (names.isEmpty()) {
            checkSample(sweeps ? quiet.sample() : null);
            return;
        }
        String self = directory.self();
        List<LocalChild> children = host.snapshot(names);
        Set<String> mine = names.stream()
                .filter(name -> self.equals(directory.coordinatorOf(name)))
                .collect(Collectors.toSet());
        reads.read(() -> registry.named(mine), coordinated -> {
            taken.seeSome(coordinated);
            readHosted(self, coordinated, children, hosted -> decide(names, false, children, coordinated, hosted));
        });
    }

    /** Compares all records if this one is missing, because somebody may have cleared the map. */
    private void checkSample(@Nullable String sample) {
        if (sample == null) {
            over();
            return;
        }
        reads.read(() -> registry.named(Set.of(sample)), found -> {
            if (found.isEmpty()) {
                wake();
            }
            over();
        });
    }

    /**
     * Reads the records of the children of this node, and the records that name this node as the host. Most of them are
     * already in {@code coordinated}. The others are read by name. Their coordinators tell this node the names, see
     * {@link ActionRunner#expect}.
     */
    private void readHosted(
            String self, List<ChildRecord> coordinated, List<LocalChild> children, Consumer<List<ChildRecord>> then) {
        Set<String> settled = new HashSet<>(runner.expected());
        Set<String> wanted = new HashSet<>(settled);
        children.forEach(child -> wanted.add(child.name()));
        List<ChildRecord> hosted = new ArrayList<>();
        for (ChildRecord record : coordinated) {
            if (wanted.remove(record.name()) || record.hostedBy(self)) {
                hosted.add(record);
            }
        }
        reads.read(() -> registry.named(wanted), others -> {
            hosted.addAll(others);
            hosted.stream().filter(record -> record.hostedBy(self)).forEach(record -> settled.remove(record.name()));
            children.stream().filter(LocalChild::settled).forEach(child -> settled.add(child.name()));
            runner.expectNoMore(settled);
            then.accept(hosted);
        });
    }

    /** @param names the names that this pass compares; null for all */
    private void decide(
            @Nullable Set<String> names,
            boolean sweeps,
            List<LocalChild> children,
            List<ChildRecord> coordinated,
            List<ChildRecord> hosted) {
        directory.partitions().look();
        // must be taken after the records are read: they may already name a node that has just joined, and it would be
        // considered dead if it were missing in the view
        ClusterView view = directory.view();
        lost.see(view, directory.nodes());
        if (!trusted.getAsBoolean()) {
            over();
            return;
        }
        listener.see(names, coordinated, hosted);
        host.catalog()
                .coordinates(
                        names,
                        coordinated,
                        record -> !view.alive(record.host()),
                        record -> ChildDescriptions.statusOf(record, record.host() != null, () -> view));
        if (sweeps) {
            runner.passivateIdle();
            auditor.sweep(view, coordinated);
        }
        Set<String> overdue = overdueClaims.find(coordinated, hosted, time.millis());
        Map<String, Long> lostAt = lost.hostsOf(coordinated, view);
        Consumer<List<ChildRecord>> then = known -> act(new ReconcileInput(
                view,
                coordinated,
                hosted,
                children,
                runner.moving(),
                overdue,
                time.epochMillis(),
                new ReconcileInput.Limits(
                        settings.stableAfter().toMillis(),
                        settings.maxConcurrentMoves(),
                        TOMBSTONE_MILLIS,
                        settings.minResidency().toMillis(),
                        SWEEPS_AHEAD * settings.sweepInterval().toMillis(),
                        host.coldStart().comesAlone(time.millis())),
                new PoisonSuspects(lostAt, lost.deathsWith(known), known)));
        List<ChildRecord> suspects = coordinated.stream()
                .filter(record -> record.underSuspicion() && !view.alive(record.host()))
                .toList();
        if (!suspects.isEmpty()) {
            if (suspects.stream().anyMatch(record -> view.placementOf(record.spec()) != null)) {
                wakeAfter(SUSPECT_MILLIS); // whether a suspect may start also depends on children of other coordinators
            }
            reads.read(registry::suspects, then);
        } else {
            then.accept(List.of());
        }
    }

    private void act(ReconcileInput input) {
        List<Action> actions = Reconciler.decide(input);
        if (!actions.isEmpty()) {
            LOG.debug("reconcile: {} actions, first {}", actions.size(), actions.get(0));
        }
        long alone = host.coldStart().decided(input, actions, time.millis());
        if (alone > 0) {
            wakeAfter(alone);
        }
        runner.run(actions, input);
        boolean waitsForStability =
                input.view().stableMillis() < settings.stableAfter().toMillis();
        // overdue claims need no early pass: this pass has handled them, or they wait for a node that is missing
        boolean waitsForClaims = overdueClaims.anyClaimPending();
        if (waitsForStability || waitsForClaims) {
            againAfter(Math.max(50, settings.stableAfter().toMillis() / 4));
        }
        boolean moves = !input.moving().isEmpty() || actions.stream().anyMatch(Action.RequestRelease.class::isInstance);
        if (!waitsForStability && !moves && isInOrder(input.view())) {
            quiet.foundInOrder(Reconciler.unsettled(input, actions, input.now() + restMillis()));
        }
        over();
    }

    /** A sleeping child whose run is due within this time may have to wake before all records are compared again. */
    private long restMillis() {
        return (QuietSweeps.PERIOD + SWEEPS_AHEAD) * settings.sweepInterval().toMillis();
    }

    private boolean isInOrder(ClusterView view) {
        return context.guard().isClear(view.members()) && ownsWhatItCoordinates(view) && storeRestore.isComplete();
    }

    /**
     * Whether this node owns all partitions that it coordinates. If it does not, {@link Registry#takeChanged} misses
     * changes of their records.
     */
    private boolean ownsWhatItCoordinates(ClusterView view) {
        String self = view.self();
        return directory
                .partitions()
                .keysWhere(
                        (partition, owner) -> !self.equals(owner) && self.equals(view.coordinatorOf(partition, owner)))
                .isEmpty();
    }
}
