package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.TimeLimits;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is different when rows own the children: less happens in an outage, and more after the loss of the only node. */
class DatabaseRowsIT {

    private static final int CHILDREN = 20;
    private static final Duration TOLERANCE = Duration.ofSeconds(45);
    private static final Duration SOON = Duration.ofSeconds(15);

    @Test
    void outageStopsWakingsAndMovesButNoRunningChild() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rows-outage", 2, CHILDREN)) {
            Tallies tallies = startWithSleepers(cluster, 0, 1);
            cluster.processes.awaitCalm();
            NodeProcess node = cluster.node(0);
            String running = CounterChild.nameOf(0);
            long host = node.ask("where " + running).get("host");
            String move = "move " + running + " node-" + (1 - host);

            long began = System.nanoTime();
            cluster.network.cutOffDatabase(0, 1);
            assertThat(node.ask("try-call " + Tally.nameOf(Tally.BUSY, 0))).containsEntry("refused", 1L);
            assertThat(cluster.logOf(0)).containsPattern("the call failed: .*database");
            node.ask(move);
            cluster.assertStay(Kind.ACTIVE, DatabaseCluster.LEASE.multipliedBy(3), 0, 1);
            assertThat(cluster.logOf(0)).contains("no child can wake or move while the database does not answer");
            assertThat(node.ask("where " + running)).containsEntry("host", host).containsEntry("running", 1L);
            assertThat(node.ask("commit " + running + " 1")).containsEntry("count", 2L);
            assertThat(tallies.childrenThat(TallyLog.Kind.STARTED, began)).isZero();
            assertThat(cluster.states().stoppedAfter(began)).isEmpty();

            cluster.network.heal();
            assertThat(tallies.callAll(0, Tally.READ, Tally.BUSY, CHILDREN)).isEqualTo(CHILDREN);
            node.ask(move);
            Tallies.patiently("the move")
                    .until(() -> node.ask("where " + running).get("host") == 1 - host);
            assertThat(node.ask("count " + running)).containsEntry("count", 2L);
            cluster.judge(1);
        }
    }

    @Test
    void replacementOfTheOnlyNodeWaitsOnlyForWhatWasRunning() throws Exception {
        try (DatabaseCluster cluster = DatabaseCluster.create("rows-replacement", 2, CHILDREN)) {
            cluster.tolerate(TOLERANCE);
            cluster.addJobs();
            Tallies tallies = startWithSleepers(cluster, 0);
            await().until(() -> jobsBetweenRuns(cluster).size() == JobNode.JOBS);
            long killed = System.nanoTime();
            cluster.node(0).kill();
            List<String> idleJobs = jobsBetweenRuns(cluster);
            assertThat(idleJobs).isNotEmpty();

            cluster.start(1);
            long ready = System.nanoTime();
            cluster.awaitRole(1, role -> role.containsKey(Kind.ACTIVE.name()));
            assertThat(tallies.callAll(1, Tally.READ, Tally.BUSY, CHILDREN)).isEqualTo(CHILDREN);
            assertThat(tallies.callAll(1, Tally.ADD, "new", CHILDREN)).isEqualTo(CHILDREN);
            await().pollInterval(Duration.ofMillis(200))
                    .until(() -> jobsThatRan(cluster, killed), ran -> ran.containsAll(idleJobs));
            long served = System.nanoTime();
            assertThat(jobsThatRan(cluster, killed)).hasSameElementsAs(idleJobs);
            assertThat(cluster.role(1)).as("the running children still wait").containsEntry("waits", 1L);

            cluster.awaitActive(1);
            cluster.commitAll(1);
            Tallies.patiently("all jobs")
                    .until(() -> jobsThatRan(cluster, killed).size() == JobNode.JOBS);
            assertThat(cluster.processes.referee().gaps())
                    .hasSize(CHILDREN)
                    .allSatisfy(gap -> assertThat(gap.duration()).isGreaterThan(TOLERANCE));
            cluster.awaySince(killed, "running children");
            cluster.judge(1);
            System.out.println("SEEN jobs_between_runs=" + idleJobs.size() + " start_of_application_ms="
                    + Duration.ofNanos(ready - killed).toMillis());
            TimeLimits.check(
                    "until sleeping children, new ones and jobs run, after the application has started",
                    Duration.ofNanos(served - ready),
                    SOON);
        }
    }

    private static Tallies startWithSleepers(DatabaseCluster cluster, int... indexes) throws Exception {
        Tallies tallies = new Tallies(cluster);
        cluster.start(indexes);
        cluster.awaitActive(indexes);
        cluster.startChildren(0);
        tallies.callAll(0, Tally.ADD, Tally.BUSY, CHILDREN);
        tallies.awaitAsleep(Tally.BUSY, CHILDREN);
        return tallies;
    }

    /** A job that the kill has met in a run must wait like any running child. */
    private static List<String> jobsBetweenRuns(DatabaseCluster cluster) throws Exception {
        return cluster.database.query(
                "select child_name from supervised_child where position('~between-runs' in content) > 0");
    }

    private static List<String> jobsThatRan(DatabaseCluster cluster, long nanos) throws IOException {
        return JobRuns.read(cluster.processes.directory(), List.of()).begunAfter(nanos).stream()
                .filter(job -> job.startsWith(JobNode.ONCE))
                .toList();
    }
}
