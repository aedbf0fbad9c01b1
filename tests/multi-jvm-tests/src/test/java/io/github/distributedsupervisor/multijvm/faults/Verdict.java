package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.Referee.Gap;
import io.github.distributedsupervisor.multijvm.faults.Referee.Overlap;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.assertj.core.api.Assertions;

/**
 * The result of a scenario. It is printed as one line, and written into a file with the problems found.
 *
 * @param example the last lines of a child that is lost or has several instances; empty when there is none
 */
record Verdict(
        List<Overlap> overlaps,
        List<Gap> gaps,
        List<String> lost,
        List<String> several,
        List<String> regressions,
        int handledByReplaced,
        Map<String, Long> calls,
        String example) {

    private static final int LISTED = 50;

    static {
        Assertions.setMaxElementsForPrinting(10); // the file of the scenario has more
    }

    /**
     * Waits until each child has had time to log that it runs, then reads and checks the logs.
     *
     * @param rounds how often the scenario repeated its fault
     * @param counted selects the gaps that the scenario is about
     * @param more text to add to the line, beginning with a space
     */
    static Verdict of(FaultCluster cluster, int rounds, Predicate<Gap> counted, String more) throws Exception {
        long end = System.nanoTime();
        Thread.sleep(1_500);
        Referee referee = cluster.referee();
        List<String> lost = referee.lost(end, cluster.names());
        List<String> several = referee.several(end);
        String example = Stream.concat(lost.stream(), several.stream())
                .findFirst()
                .map(name -> "at " + end + ", for example " + referee.lastLines(name))
                .orElse("");
        Verdict verdict = new Verdict(
                referee.overlaps(),
                referee.gaps().stream().filter(counted).toList(),
                lost,
                several,
                referee.regressions(),
                referee.handledByReplaced(),
                cluster.tally().calls(),
                example);
        String scenario = cluster.scenario();
        verdict.keep(
                scenario,
                verdict.line(scenario, rounds) + " healed_max_ms="
                        + cluster.slowestHeal().toMillis() + " stale_writes_refused="
                        + cluster.ledger().refused() + " seed=" + Scenario.SEED + more);
        return verdict;
    }

    /** No child was lost, none ran twice at the same time, and each new instance had a greater incarnation. */
    void assertOneInstanceOfEach() {
        assertThat(overlaps).isEmpty();
        assertThat(lost).as("lost %s", example).isEmpty();
        assertThat(several).as("several instances %s", example).isEmpty();
        assertThat(regressions).isEmpty();
    }

    Duration overlap() {
        return quantile(overlaps.stream().map(Overlap::duration).toList(), 1);
    }

    Duration gap(double fraction) {
        return quantile(gaps.stream().map(Gap::duration).toList(), fraction);
    }

    /** The duration that this fraction of all does not exceed. With 1, the longest. */
    static Duration quantile(Collection<Duration> durations, double fraction) {
        List<Duration> sorted = durations.stream().sorted().toList();
        int rank = (int) Math.ceil(fraction * sorted.size());
        return sorted.isEmpty() ? Duration.ZERO : sorted.get(Math.max(0, rank - 1));
    }

    /** The fraction of all calls that succeeded. */
    double answered() {
        long all = calls.values().stream().mapToLong(Long::longValue).sum();
        return all == 0 ? 0 : (double) calls.get("ok") / all;
    }

    private String line(String scenario, int rounds) {
        return "SCENARIO " + scenario + " rounds=" + rounds + " overlap_ms="
                + overlap().toMillis() + " lost=" + lost.size() + " gap_p50_ms="
                + gap(0.5).toMillis() + " gap_p99_ms=" + gap(0.99).toMillis() + " gap_max_ms="
                + gap(1).toMillis() + " ok=" + calls.get("ok") + " failed=" + calls.get("failed") + " unknown="
                + calls.get("unknown") + " unavailable=" + calls.get("unavailable") + " overlaps=" + overlaps.size()
                + " gaps=" + gaps.size() + " several=" + several.size() + " regressions=" + regressions.size()
                + " handled_by_replaced=" + handledByReplaced;
    }

    private void keep(String scenario, String line) throws IOException {
        System.out.println(line);
        StringBuilder text = new StringBuilder(line).append('\n');
        list(text, overlaps);
        list(text, lost);
        list(text, several);
        list(text, regressions);
        Files.writeString(FaultCluster.ROOT.resolve(scenario + ".txt"), text);
    }

    private static void list(StringBuilder text, Collection<?> found) {
        found.stream().limit(LISTED).forEach(each -> text.append(each).append('\n'));
    }
}
