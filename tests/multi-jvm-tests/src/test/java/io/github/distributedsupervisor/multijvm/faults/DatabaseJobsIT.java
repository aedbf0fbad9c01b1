package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.multijvm.faults.JobRuns.Counts;
import io.github.distributedsupervisor.multijvm.faults.JobRuns.Fault;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Twenty scheduled methods run once on two nodes that are killed and split. The same methods run with ShedLock on the
 * same database, to compare. All clocks are right.
 */
class DatabaseJobsIT {

    private static final int ROUNDS = Scenario.rounds(2);
    private static final Duration BETWEEN_FAULTS = Duration.ofSeconds(5);

    private final List<Fault> kills = new ArrayList<>();

    @Test
    void eachRunHappensOnceWithOnlyShortGaps() throws Exception {
        JobRuns runs = runThroughFaults();
        Predicate<String> own = job -> job.startsWith(JobNode.ONCE);
        TimeLimits.check("longest gap between two runs", runs.longestGapBetweenRuns(own), Duration.ofSeconds(2));
        // nobody can know that a run has ended with its process, so its repetition waits for the lease
        TimeLimits.check(
                "longest gap with the runs that a kill cut off", runs.count(own).longestGap(), Duration.ofSeconds(7));
    }

    private JobRuns runThroughFaults() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("jobs", 2, 20)) {
            cluster.addJobs();
            cluster.start(0, 1);
            cluster.awaitActive(0, 1);
            cluster.startChildren(0);
            cluster.load(0, 1);
            for (int round = 0; round < ROUNDS; round++) {
                kill(cluster, round % 2);
                split(cluster);
            }
            runUndisturbed(cluster);
            cluster.judge(ROUNDS);
            return judgeJobs(cluster.processes);
        }
    }

    private static void runUndisturbed(DatabaseCluster cluster) throws Exception {
        cluster.awaitSpreadOver(0, 1);
        cluster.assertStay(Kind.ACTIVE, BETWEEN_FAULTS, 0, 1);
    }

    private void kill(DatabaseCluster cluster, int victim) throws Exception {
        runUndisturbed(cluster);
        kills.add(new Fault(cluster.node(victim).id(), System.nanoTime(), Long.MAX_VALUE));
        cluster.node(victim).kill();
        cluster.awaitAllRunningOn(1 - victim);
        cluster.start(victim);
        cluster.awaitAllRunningOn(0, 1);
        cluster.load(victim);
    }

    private static void split(DatabaseCluster cluster) throws Exception {
        runUndisturbed(cluster);
        cluster.network.split(0);
        int loser = cluster.awaitStandbyAmong(0, 1);
        cluster.awaitAllRunningOn(1 - loser);
        cluster.network.heal();
    }

    /** With ShedLock only a cron expression gives a run a due time, so only those jobs are compared. */
    private JobRuns judgeJobs(FaultCluster processes) throws IOException {
        JobRuns runs = JobRuns.read(processes.directory(), kills);
        Counts once = runs.count(job -> job.startsWith(JobNode.ONCE));
        String name = processes.scenario() + "-runs";
        String verdict = "SCENARIO " + name + " faults=" + 2 * ROUNDS + " " + once
                + "\nSCENARIO " + name + "-cron " + cronRuns(runs, JobNode.ONCE)
                + "\nSCENARIO " + name + "-cron-shedlock " + cronRuns(runs, JobNode.LOCKED);
        System.out.println(verdict);
        Files.writeString(FaultCluster.ROOT.resolve(name + ".txt"), verdict);
        assertThat(once.runs()).isPositive();
        assertThat(once.twice()).isZero();
        assertThat(once.skipped()).isEmpty();
        assertThat(once.overlaps()).isZero();
        return runs;
    }

    /** Counts both kinds alike: a repeated run is double, and a due time is missed although a late run makes up for it. */
    private static String cronRuns(JobRuns runs, String kind) {
        Counts counts = runs.count(job -> job.startsWith(kind) && job.contains(".every"));
        return "runs=" + counts.runs() + " double=" + (counts.twice() + counts.repeated()) + " missed="
                + (counts.late() + counts.skipped().size()) + " overlaps=" + counts.overlaps() + " longest_gap_ms="
                + counts.longestGap().toMillis();
    }
}
