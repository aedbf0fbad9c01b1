package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Line;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;

/** Lets the nodes of a cluster call {@link Tally} children, and judges what they have logged. */
final class Tallies {

    private static final int IN_ONE_COMMAND = 1_000;

    private final DatabaseCluster cluster;

    /** The nodes that are launched from now on have such children. */
    Tallies(DatabaseCluster cluster) {
        this.cluster = cluster;
        cluster.addOption("-D" + DatabaseNode.WITH_TALLIES + "=true");
    }

    static ConditionFactory patiently(String what) {
        return await(what).atMost(Duration.ofMinutes(3)).pollInterval(Duration.ofSeconds(1));
    }

    /** Starts these nodes, which then read and increment the busy counters. */
    void startRecording(int... indexes) throws Exception {
        cluster.start(indexes);
        for (int index : indexes) {
            cluster.node(index).ask("record " + (Scenario.SEED + index));
        }
    }

    /** Asserts that all calls are answered, and returns the sum of the answers. */
    long callAll(int index, String message, String group, int count) throws InterruptedException {
        long sum = 0;
        for (int from = 0; from < count; from += IN_ONE_COMMAND) {
            String command =
                    "call-all " + message + " " + group + " " + from + " " + Math.min(count, from + IN_ONE_COMMAND);
            Map<String, Long> answer = cluster.node(index).ask(command);
            assertThat(answer).as(command).containsEntry("failed", 0L);
            sum += answer.get("sum");
        }
        return sum;
    }

    void awaitAsleep(String group, int count) {
        patiently("sleeping rows")
                .until(
                        () -> cluster.database.number(
                                "select count(*) from supervised_child where phase = 'PASSIVE' and child_name like 'tally:"
                                        + group + "-%'"),
                        rows -> rows == count);
    }

    /** How many children have logged this after a time. */
    long childrenThat(Kind kind, long nanos) throws IOException {
        return lines().stream()
                .filter(line -> line.kind() == kind && line.began() > nanos)
                .map(Line::name)
                .distinct()
                .count();
    }

    /** Waits until further counters have counted, slept and woken, and then reads all of them through a node. */
    void awaitProgress(int index) throws InterruptedException {
        long began = System.nanoTime();
        for (Kind kind : List.of(Kind.ADDED, Kind.SLEPT, Kind.STARTED)) {
            patiently(kind.name()).until(() -> childrenThat(kind, began) > TallyCalls.ALWAYS_CALLED);
        }
        callAll(index, Tally.READ, Tally.BUSY, TallyCalls.COUNTERS);
    }

    void assertLinearizable() throws IOException {
        List<Line> lines = lines();
        List<String> violations = CounterHistory.violations(lines);
        System.out.println("SCENARIO " + cluster.processes.scenario() + " "
                + new TreeMap<>(lines.stream().collect(Collectors.groupingBy(Line::kind, Collectors.counting())))
                + " violations=" + violations.size());
        assertThat(violations).isEmpty();
    }

    private List<Line> lines() throws IOException {
        return TallyLog.read(cluster.processes.directory());
    }
}
