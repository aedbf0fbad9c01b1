package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.internal.decisions.Placement;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;

/** Checks the promises of the library. For example, no older instance of a child may write after a newer one. */
final class Referee {

    /** The time between two runs of a schedule. */
    static final long PERIOD = 1_000;
    /** After a run that is later than this, missed runs may be left out. */
    private static final long LATE = 10_000;

    private static final long LONGEST_DELAY = 3_000;

    private final Simulation simulation;
    private final Map<String, List<SimulatedProcess>> alive = new HashMap<>();
    private final Map<String, Long> written = new HashMap<>();
    private final Map<String, SimulatedProcess> lastWriter = new HashMap<>();
    private final Map<UUID, Long> states = new HashMap<>();
    private final Map<UUID, Run> runs = new HashMap<>();
    /** The last instance of a job that ended by itself. */
    private SimulatedProcess finished;

    private final Set<String> mustRun = new TreeSet<>();
    private final Set<String> ending = new TreeSet<>();
    private final Set<String> mustNotRun = new TreeSet<>();
    private final Set<Integer> partitionsLost = new TreeSet<>();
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
    }

    int starts() {
        return starts;
    }

    // ---- all the time

    void begins(SimulatedProcess process) {
        starts++;
        simulation.trace(process, "begins");
        List<SimulatedProcess> others = alive.computeIfAbsent(process.name(), name -> new ArrayList<>(2));
        checkAlone(process, others);
        others.add(process);
        check(
                finished == null
                        || !finished.madeBy().equals(process.madeBy())
                        || finished.mayLeaveRuns()
                        || split
                        || !partitionsLost.isEmpty(),
                () -> "a finished job begins again: " + process + " after " + finished);
        long state = states.getOrDefault(process.madeBy(), 0L);
        if (simulation.grid.agrees()) { // else this may be a move on a node that is already cut off
            states.put(process.madeBy(), Math.max(state, process.handled()));
        }
        check(
                !partitionsLost.isEmpty() || process.handled() >= state,
                () -> "the state went back: " + process + " begins with " + process.handled() + " after " + state);
    }

    void handles(SimulatedProcess process) {
        checkAlone(process, alive.get(process.name()));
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
                later <= PERIOD || last.firedAt() - last.scheduledFor() > LATE,
                () -> "a run was lost: " + process + " for " + scheduledFor + " after " + last);
    }

    private void checkAlone(SimulatedProcess process, List<SimulatedProcess> others) {
        for (SimulatedProcess other : others) {
            check(other == process || !other.mayAct(), () -> "two instances run: " + other + " and " + process);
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

    /** Called when a child has crashed or stopped itself. A job does not begin again after that. */
    void endedByItself(SimulatedProcess process) {
        if (process.name().equals(SimulatedClients.JOB)) {
            finished = process;
        }
    }

    void ended(SimulatedProcess process) {
        simulation.trace(process, "ended");
        alive.get(process.name()).remove(process);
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
    }

    /** Called when a client was told that the child exists. */
    void started(String name) {
        if (!ending.contains(name)) {
            mustRun.add(name);
        }
    }

    void terminating(String name) {
        ending.add(name);
        mustRun.remove(name);
    }

    void terminated(String name) {
        mustNotRun.add(name);
    }

    /** Called when a cluster has no copy of a partition, or only an outdated one. */
    void mayHaveLost(int partition) {
        partitionsLost.add(partition);
    }

    // ---- at the end

    void checkConverged(SimulatedCluster cluster) {
        for (String name : Simulation.NAMES) {
            int partition = Simulation.partitionOf(name);
            SimulatedNode owner = cluster.owner(partition);
            ChildRecord record = owner.store().read(name);
            List<SimulatedProcess> running = alive.getOrDefault(name, List.of());
            check(running.size() < 2, () -> "more than one runs in the end: " + running);
            SimulatedProcess process = running.isEmpty() ? null : running.get(0);
            boolean live = record != null && record.live();
            check(live || process == null, () -> "removed, but runs: " + process + ", " + record);
            if (live && record.phase() == Phase.PASSIVE) {
                check(process == null, () -> "sleeps, but runs: " + process + ", " + record);
            } else if (live && record.phase() == Phase.QUARANTINED) {
                check(process == null && losses > 1, () -> "quarantined: " + process + ", " + record);
            } else if (live) {
                checkDescribes(record, process, homeOf(record, owner, cluster));
            }
            boolean sure = !partitionsLost.contains(partition);
            check(
                    live || !sure || !mustRun.contains(name),
                    () -> "was started and never terminated, but is lost: " + name + ", " + record);
            check(!live || !sure || !mustNotRun.contains(name), () -> "was terminated, but lives: " + record);
        }
    }

    private static String homeOf(ChildRecord record, SimulatedNode owner, SimulatedCluster cluster) {
        Set<String> members = new TreeSet<>();
        for (SimulatedNode member : cluster.members()) {
            if (record.spec().pin() != null && record.spec().pin().node().equals(member.process())) {
                return member.id();
            }
            members.add(member.id());
        }
        return Placement.choose(record.name(), owner.id(), members);
    }

    private void checkDescribes(ChildRecord record, SimulatedProcess process, String home) {
        check(process != null, () -> "runs nowhere: " + record);
        check(
                process.node().id().equals(home),
                () -> "belongs to " + home + ", but runs elsewhere: " + process + ", " + record);
        check(
                process.incarnation() == record.incarnation()
                        && process.node().id().equals(record.host()),
                () -> "the record does not describe what runs: " + process + ", " + record);
        check(process.mayAct(), () -> "may not run: " + process);
        Run last = runs.get(process.madeBy());
        check(
                record.spec().runs().isEmpty()
                        || (last != null && process.node().time().epochMillis() - last.scheduledFor() < LONGEST_DELAY),
                () -> "its schedule stands still: " + process + " since " + last);
    }

    void check(boolean holds, Supplier<String> message) {
        if (!holds) {
            simulation.broken(message.get());
        }
    }
}
