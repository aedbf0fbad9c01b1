package io.github.distributedsupervisor.multijvm.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Collects rows of Markdown in a file that several runs share. The rows of one event stay together. */
final class ReplicaFaultTable {

    private static final Path FILE = Path.of("target/faults/replica-faults.txt");
    private static final List<String> HEADER = List.of(
            "| Event | Database | Version | Entities | Listeners | Slowest event | Longest call | Calls | Runs"
                    + " | Failed plain calls | Failed with `@Once` or a key |",
            "|---|---|---|---|---|---|---|---|---|---|---|");

    private ReplicaFaultTable() {}

    static void add(String event, CallPeriod period) throws IOException {
        String beginning = "| " + event + " | ";
        String row = beginning
                + String.join(
                        " | ",
                        AvailabilityTable.database(),
                        ShopReplicas.LAST_RELEASE ? "last release" : "this build",
                        seconds(period.entityGap()),
                        seconds(period.listenerGap()),
                        seconds(period.slowestEvent()),
                        seconds(period.longestCall()),
                        Long.toString(period.calls().count()),
                        Long.toString(period.runsOfMethods()),
                        Integer.toString(period.plainFailures().size()),
                        Integer.toString(period.keyedFailures().size()))
                + " |";
        System.out.println("SCENARIO " + row);
        List<String> rows = new ArrayList<>(Files.exists(FILE) ? Files.readAllLines(FILE) : HEADER);
        int last =
                rows.stream().map(each -> each.startsWith(beginning)).toList().lastIndexOf(true);
        rows.add(last < 0 ? rows.size() : last + 1, row);
        Files.write(FILE, rows);
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.1f s", time.toMillis() / 1000.0);
    }
}
