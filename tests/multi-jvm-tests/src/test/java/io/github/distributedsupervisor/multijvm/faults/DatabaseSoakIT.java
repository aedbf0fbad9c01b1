package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.TimeLimits;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Test;

/**
 * No child and no stored checkpoint is lost during a long series of random faults. {@code -Dfaults.soak=30m} sets the
 * duration.
 *
 * <p>In a run of 15 minutes or more, heap, threads and file descriptors must stay within 5 %.
 */
class DatabaseSoakIT {

    private static final String NAME = "soak";
    private static final Duration LENGTH =
            Duration.parse("PT" + System.getProperty("faults.soak", "60s").toUpperCase(Locale.ROOT));
    /** In shorter runs, the use of memory and threads still grows, so it is not checked. */
    private static final Duration FLAT_FROM = Duration.ofMinutes(15);

    private static final Duration OVERLAP = Duration.ofMillis(200);
    private static final double FLAT = 0.05;
    private static final int[] NODES = {0, 1, 2, 3, 4};
    private static final int CHILDREN = Integer.getInteger("faults.children", 500);
    private static final int SPARED = 0;
    private static final List<String> RESOURCES = List.of("heap_kb", "threads", "descriptors");

    private final List<Map<String, Long>> reports = new ArrayList<>();

    @Test
    void randomFaultsLoseAndDuplicateNoChild() throws Exception {
        Random random = new Random(Scenario.SEED);
        try (DatabaseCluster cluster = DatabaseCluster.create(NAME, NODES.length, CHILDREN)) {
            cluster.start(NODES);
            cluster.awaitActive(NODES);
            cluster.startChildren(0);
            cluster.load(NODES);
            Nemesis nemesis = new Nemesis(cluster, Scenario.SEED, SPARED);
            long end = System.nanoTime() + LENGTH.toNanos();
            while (System.nanoTime() < end) {
                nemesis.strike();
                cluster.awaitAllRunningOn(NODES);
                reports.add(cluster.node(SPARED).ask("report"));
                Thread.sleep(random.nextInt(5_000));
            }
            judge(cluster, nemesis);
        }
    }

    private void judge(DatabaseCluster cluster, Nemesis nemesis) throws Exception {
        Files.write(
                FaultCluster.ROOT.resolve(NAME + "-reports.txt"),
                reports.stream().map(Map::toString).toList());
        StringBuilder growth = new StringBuilder();
        RESOURCES.forEach(each -> growth.append(String.format(
                Locale.ROOT, " %1$s=%2$d %1$s_growth=%3$.3f", each, median(each, 0.75, 1), growth(each))));
        Verdict verdict = cluster.judge(nemesis.strikes(), nemesis.summary() + growth);
        TimeLimits.check("overlap after a pause", verdict.overlap(), OVERLAP);
        if (LENGTH.compareTo(FLAT_FROM) >= 0) {
            for (String each : RESOURCES) {
                assertThat(growth(each)).as(each).isBetween(-FLAT, FLAT);
            }
        }
    }

    /** The growth from the second quarter of the reports to the last. */
    private double growth(String resource) {
        return (double) median(resource, 0.75, 1) / median(resource, 0.25, 0.5) - 1;
    }

    private long median(String resource, double from, double to) {
        int size = reports.size();
        List<Long> values =
                reports.subList((int) (from * size), Math.max((int) (from * size) + 1, (int) (to * size))).stream()
                        .map(report -> report.get(resource))
                        .sorted()
                        .toList();
        return values.get(values.size() / 2);
    }
}
