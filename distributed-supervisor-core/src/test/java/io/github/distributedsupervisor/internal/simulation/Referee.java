package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.placement.decisions.Placement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Checks the promises of the library. For example, no older instance of a child may write after a newer one. */
final class Referee {

    /** The time between two runs of a schedule. */
    static final long PERIOD = 1_000;
    /** After a run that is later than this, missed runs may be left out. */
    private static final long LATE = 10_000;

    private static final long LONGEST_DELAY = 3_000;

    final TurnReferee turns;

    private final Simulation simulation;
    private final Map<String, List<SimulatedProcess>> alive = new HashMap<>();
    private final Map<String, Long> written = new HashMap<>();
    private final Map<String, SimulatedProcess> lastWriter = new HashMap<>();
    private final Map<UUID, Long> states = new HashMap<>();
    private final Map<UUID, Long> checkpoints = new HashMap<>();
    private final Map<UUID, Long> storedCheckpoints = new HashMap<>();
    /** The children whose termination the database has. */
    private final Set<String> storedEnds = new TreeSet<>();

    private final Map<UUID, Run> runs = new HashMap<>();
    /** The last instance of a job that ended by itself. */
    private SimulatedProcess finished;

    private final Set<String> mustRun = new TreeSet<>();
    private final Set<String> ending = new TreeSet<>();
    private final Set<String> mustNotRun = new TreeSet<>();
    private final Set<Integer> partitionsLost = new TreeSet<>();
    private final Set<Integer> copiesLost = new TreeSet<>();
    private Consumer<SimulatedProcess> onBegin = process -> {};
    private int starts;
    private int losses;
    private boolean split;

    /**
     * The last run of a schedule.
     *
     * @param known the planned time of the last run that all nodes could know of
     */
    private record Run(SimulatedProcess process, long scheduledFor, long firedAt, long known) {}

    Referee(Simulation simulation) {
        this.simulation = simulation;
        this.turns = new TurnReferee(simulation);
    }

    /** Shows the instances that begin from now on. */
    void onBegin(Consumer<SimulatedProcess> watcher) {
        onBegin = watcher;
    }

    int losses() {
        return losses;
    }

    int starts() {
        return starts;
    }

    // ---- all the time

    void begins(SimulatedProcess process) {
        starts++;
        onBegin.accept(process);
        simulation.builds.begins(process);
        simulation.trace(process, "begins");
        List<SimulatedProcess> others = alive.computeIfAbsent(process.name(), name -> new ArrayList<>(2));
        checkAlone(process, others);
        others.add(process);
        check(!process.node().drained(), () -> "begins on a node that was drained: " + process);
        long stored = storedCheckpoints.getOrDefault(process.madeBy(), 0L);
        check(
                process.handled() >= stored,
                () -> "a stored checkpoint was lost: " + process + " begins with " + process.handled() + " after "
                        + stored);
        long confirmed = checkpoints.getOrDefault(process.madeBy(), 0L);
        check(
                process.handled() >= confirmed || hasLostAllCopies(process.name()),
                () -> "a confirmed checkpoint was lost: " + process + " begins with " + process.handled() + " after "
                        + confirmed);
        check(
                finished == null
                        || !finished.madeBy().equals(process.madeBy())
                        || finished.mayLeaveRuns()
                        || split
                        || !partitionsLost.isEmpty(),
                () -> "a finished job begins again: " + process + " after " + finished);
        long state = states.getOrDefault(process.madeBy(), 0L);
        // a node that is already cut off may still start children until its lease ends
        if (simulation.grid.agrees() && process.node().seesQuorum()) {
            states.put(process.madeBy(), Math.max(state, process.handled()));
        }
        check(
                !partitionsLost.isEmpty() || process.handled() >= state,
                () -> "the state went back: " + process + " begins with " + process.handled() + " after " + state);
    }

    boolean hasLostAllCopies(String name) {
        return copiesLost.contains(Simulation.partitionOf(name));
    }

    /** A standby gets only what the store has. */
    void standbyTakesOver() {

        lost();
        IntStream.range(0, Simulation.PARTITIONS).forEach(this::hasLost);
    }

    void confirmed(SimulatedProcess process, long state, Checkpoint where) {
        simulation.trace(process, "has a checkpoint:", state, where);
        if (simulation.mode == Mode.ROWS && where == Checkpoint.STORED) {
            storedCheckpoints.merge(process.madeBy(), state, Math::max);
        }
        checkpoints.merge(process.madeBy(), state, Math::max);
    }

    /** Called when a child is stopped for good. A very late copy of its start request may create it again. */
    void stopsForGood(SimulatedProcess process) {
        checkpoints.remove(process.madeBy());
        storedCheckpoints.remove(process.madeBy());
    }

    void handles(SimulatedProcess process) {
        check(!process.node().over(), () -> "runs without its Hazelcast member: " + process);
        checkAlone(process, alive.get(process.name()));
        if (process.isReplacedEarly()) {
            return;
        }
        long highest = written.getOrDefault(process.name(), 0L);
        SimulatedProcess before = lastWriter.put(process.name(), process);
        written.put(process.name(), process.incarnation());
        check(
                process.incarnation() >= highest || process.node().knowsNoOther(),
                () -> "the incarnation went back: " + process + " writes after " + highest + " of " + before);
        check(
                process.incarnation() > highest || before == process,
                () -> "two instances have one incarnation: " + process + " and " + before);
    }

    /** Each planned run must happen once. It may be repeated after a crash, and left out only when it is very late. */
    void runs(SimulatedProcess process, long scheduledFor, long firedAt) {
        simulation.trace(process, "runs", scheduledFor);
        simulation.unrest.access(Unrest.Access.RUN, process.name());
        checkAlone(process, alive.get(process.name()));
        Run last = runs.get(process.madeBy());
        boolean whole = simulation.network.isWhole() && simulation.grid.quiet();
        long known = last == null || whole ? scheduledFor : last.known();
        runs.put(process.madeBy(), new Run(process, scheduledFor, firedAt, known));
        if (last == null || !partitionsLost.isEmpty()) {
            return;
        }
        long later = scheduledFor - last.scheduledFor();
        boolean crashed = later == 0 && last.process().mayLeaveRuns();
        // a node that is cut off continues until its lease ends, and the others do not know of these runs
        boolean cutOff = split && scheduledFor >= last.known();
        check(
                later > 0 || (last.process() != process && (crashed || cutOff)),
                () -> "a run came twice: " + process + " for " + scheduledFor + " after " + last);
        check(
                later <= process.period() || last.firedAt() - last.scheduledFor() > LATE,
                () -> "a run was lost: " + process + " for " + scheduledFor + " after " + last);
    }

    private void checkAlone(SimulatedProcess process, List<SimulatedProcess> others) {
        for (SimulatedProcess other : others) {
            check(
                    other == process
                            || !other.mayAct()
                            || other.isBetweenRuns()
                            || other.isReplacedEarly()
                            || process.isReplacedEarly(),
                    () -> "two instances run: " + other + " and " + process);
        }
    }

    /** Called while a node has no lease. From then on, its children may run on other nodes. */
    void mustHaveStoppedChildren(SimulatedNode node) {
        for (List<SimulatedProcess> each : alive.values()) {
            for (SimulatedProcess process : each) {
                check(
                        process.node() != node || process.isToldToStop(),
                        () -> "was not told to stop when its node had lost its lease: " + process);
            }
        }
    }

    /** A worker or a job is stopped only for the lease of its node, which lasts for the long tolerance. */
    void fenced(SimulatedProcess process) {
        SimulatedNode node = process.node();
        check(
                simulation.mode != Mode.ROWS
                        || node.stopsEarly(process.name())
                        || node.leasesLost() > 0
                        || node.leaseIsOver()
                        || node.merging(),
                () -> "was stopped although its node has never lost its lease: " + process);
    }

    /** Called when a child has crashed or stopped itself. A job does not begin again after that. */
    void endedByItself(SimulatedProcess process) {
        if (process.name().equals(SimulatedClients.JOB)) {
            finished = process;
            stopsForGood(process);
        }
    }

    void ended(SimulatedProcess process) {
        simulation.trace(process, "ended");
        alive.get(process.name()).remove(process);
        if (finished != null
                && finished.name().equals(process.name())
                && !finished.madeBy().equals(process.madeBy())) {
            finished = null; // from now on, a very late copy of its start request may start it again
        }
    }

    void gone(SimulatedNode node) {
        alive.values().forEach(each -> each.removeIf(process -> process.node() == node));
    }

    /** Called when the other members have lost a node, even if it still runs. */
    void lost() {
        losses++;
    }

    /** Called when the cluster has split. From then on, both sides may change the same record. */
    void split() {
        split = true;
        lost();
    }

    /** Called when it is not known whether a child exists. */
    void unknown(String name) {
        ending.remove(name);
        mustRun.remove(name);
        mustNotRun.remove(name);
        storedEnds.remove(name);
    }

    /** Called when a client was told that the child exists. */
    void started(String name) {
        if (!ending.contains(name)) {
            mustRun.add(name);
        }
    }

    boolean mustExist(String name) {
        return mustRun.contains(name);
    }

    void terminating(String name) {
        ending.add(name);
        mustRun.remove(name);
    }

    void terminated(String name) {
        mustNotRun.add(name);
        if (simulation.database != null && simulation.database.hasTombstone(name)) {
            storedEnds.add(name);
        }
    }

    /** Called when a cluster has no copy of a partition, or only an outdated one. */
    void mayHaveLost(int partition) {
        partitionsLost.add(partition);
    }

    /** Called when a cluster that may run children has no copy of a partition. */
    void hasLost(int partition) {
        mayHaveLost(partition);
        copiesLost.add(partition);
    }

    // ---- at the end

    /** Describes a promise that is broken when the cluster is at rest; null when there is none. */
    @Nullable
    String problem(SimulatedCluster cluster) {
        long children = 0;
        for (String name : simulation.names) {
            SimulatedNode owner = cluster.owner(Simulation.partitionOf(name));
            ChildRecord entry = owner.store().read(name);
            ChildRecord record = recordOf(name, cluster);
            List<SimulatedProcess> running = alive.getOrDefault(name, List.of());
            boolean live = record != null && record.live();
            String problem = live
                    ? problemOfLive(record, running, homeOf(record, running, owner, cluster))
                    : problemOfRemoved(name, record, running);
            if (problem != null) {
                return problem + ": " + name + ", " + running + ", " + record;
            }
            if (simulation.mode == Mode.ROWS && (problem = problemOfRow(record, entry, owner)) != null) {
                return problem + ": " + record + ", " + entry;
            }
            children += live ? 1 : 0;
        }
        long counted = cluster.members().stream()
                .mapToLong(node -> node.host().catalog().counts().total())
                .sum();
        return counted == children ? null : "the nodes count wrongly: " + counted + " of " + children + " children";
    }

    @Nullable
    ChildRecord recordOf(String name, SimulatedCluster cluster) {
        return simulation.mode == Mode.ROWS
                ? simulation.database.recordOf(name)
                : cluster.owner(Simulation.partitionOf(name)).store().read(name);
    }

    /** Describes what is still to happen to the account; null when it is gone, and the nodes have had time to count that. */
    @Nullable
    String workOfAccount(SimulatedCluster cluster) {
        if (simulation.callers.unanswered() > 0) {
            return "a call has no answer";
        }
        ChildRecord record = recordOf(Account.NAME, cluster);
        String message = simulation.messages == null ? null : simulation.messages.work();
        if (message != null) {
            return messagesMayWait(record, cluster) ? null : message; // while it waits, the account does not expire
        }
        ChildRecord row = simulation.database == null ? null : simulation.database.recordOf(Account.NAME);
        if (record == null
                && row != null
                && row.hasReceipts(cluster.owner(0).time().epochMillis())) {
            return "its record was removed from the map, and is not restored";
        }
        if (record == null || record.phase() == Phase.QUARANTINED) {
            return null;
        }
        SimulatedNode owner = cluster.owner(Simulation.partitionOf(Account.NAME));
        long age = owner.time().epochMillis() - record.changedAt();
        boolean plannedByOtherClock = record.phase() == Phase.PASSIVE
                && hasSlowerClock(owner)
                && record.dueAt() - owner.time().epochMillis() > SimulatedClients.RARELY;
        return plannedByOtherClock || (!record.live() && Math.abs(age) > 2 * Simulation.SWEEP)
                ? null
                : record.toString();
    }

    private boolean messagesMayWait(@Nullable ChildRecord account, SimulatedCluster cluster) {
        SimulatedNode owner = cluster.owner(Simulation.partitionOf(Account.NAME));
        boolean plannedByOtherClock = hasSlowerClock(owner)
                && simulation.messages.areHeldBack(owner.time().epochMillis() + SimulatedClients.RARELY);
        return plannedByOtherClock || (account != null && account.phase() == Phase.QUARANTINED);
    }

    private @Nullable String problemOfRow(@Nullable ChildRecord row, @Nullable ChildRecord entry, SimulatedNode owner) {
        if (!simulation.database.row().marked()) {
            return "the list has no mark";
        }
        if (row == null || !row.live()) {
            return entry == null ? null : "removed, but in memory";
        }
        if (row.phase() != Phase.PASSIVE) {
            return entry != null && entry.incarnation() == row.incarnation() ? null : "the map does not tell the host";
        }
        if (row.dueAt() < owner.time().epochMillis()) {
            return "sleeps through its run";
        }
        return entry != null && row.dueAt() == Long.MAX_VALUE ? "sleeps in memory" : null;
    }

    /** Whether a child may have killed a node. */
    boolean hasSuspects(SimulatedCluster cluster) {
        return cluster.members().stream()
                .flatMap(member -> member.store().all().stream())
                .anyMatch(record -> record.history().suspicion().deaths() > 0);
    }

    private @Nullable String problemOfRemoved(
            String name, @Nullable ChildRecord record, List<SimulatedProcess> running) {
        if (!running.isEmpty()) {
            return "removed, but runs";
        }
        boolean kept = simulation.database != null || !partitionsLost.contains(Simulation.partitionOf(name));
        return kept && mustRun.contains(name) ? "was started and never terminated, but is lost" : null;
    }

    private @Nullable String problemOfLive(ChildRecord record, List<SimulatedProcess> running, String home) {
        String name = record.name();
        if (storedEnds.contains(name)
                || (mustNotRun.contains(name) && !partitionsLost.contains(Simulation.partitionOf(name)))) {
            return "was terminated, but lives";
        }
        if (record.phase() == Phase.PASSIVE) {
            return running.isEmpty() ? null : "sleeps, but runs";
        }
        if (record.phase() == Phase.QUARANTINED) {
            boolean hasReason = losses > 1 || (name.equals(SimulatedClients.FRAGILE) && simulation.hasCrashed(name));
            return running.isEmpty() && hasReason ? null : "quarantined";
        }
        if (running.size() != 1) {
            return running.isEmpty() ? "runs nowhere" : "more than one runs in the end";
        }
        SimulatedProcess process = running.get(0);
        return problemOfRunning(
                record, process, hasFailedToStart(record) ? process.node().id() : home);
    }

    /** Such a child stays on the node on which it could start. */
    private static boolean hasFailedToStart(ChildRecord record) {
        return record.history().lastFailures().stream().anyMatch(FailedStarts::isOfStart);
    }

    private static String homeOf(
            ChildRecord record, List<SimulatedProcess> running, SimulatedNode owner, SimulatedCluster cluster) {
        Set<String> members = new TreeSet<>();
        for (SimulatedNode member : cluster.members()) {
            if (record.spec().pin() != null && record.spec().pin().node().equals(member.process())) {
                return member.id();
            }
            if (!member.foreign()) {
                members.add(member.id());
            }
        }
        if (running.size() == 1
                && !owner.foreign()
                && !running.get(0).node().build.equals(owner.build)) {
            return running.get(0).node().id(); // no child changes its build for balance
        }
        return Placement.choose(record.name(), owner.id(), members);
    }

    private @Nullable String problemOfRunning(ChildRecord record, SimulatedProcess process, String home) {
        if (!process.node().id().equals(home)) {
            return "belongs to " + home + ", but runs elsewhere";
        }
        if (process.incarnation() != record.incarnation() || !home.equals(record.host())) {
            return "the record does not describe what runs";
        }
        if (!process.mayAct() || process.waits()) {
            return "may not run";
        }
        Run last = runs.get(process.madeBy());
        boolean recent = last != null && process.node().time().epochMillis() - last.scheduledFor() < LONGEST_DELAY;
        // the next run was planned by another clock, and this one has not passed it yet
        boolean early = (hasSlowerClock(process.node()) || process.period() > PERIOD)
                && record.spec().runs().stream()
                        .allMatch(run -> process.node().time().epochMillis() - run.next() < LONGEST_DELAY);
        return recent || early || record.spec().runs().isEmpty() ? null : "its schedule stands still";
    }

    void check(boolean holds, Supplier<String> message) {
        if (!holds) {
            simulation.broken(message.get());
        }
    }

    /** A node that becomes active after all others have gone keeps its own time. */
    private boolean hasSlowerClock(SimulatedNode node) {
        return simulation.mode == Mode.ROWS
                && simulation.nodes().stream()
                        .anyMatch(other ->
                                other.time().epochMillis() - node.time().epochMillis() > PERIOD);
    }
}
