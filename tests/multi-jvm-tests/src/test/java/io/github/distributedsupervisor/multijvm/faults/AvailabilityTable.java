package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.Outcome.Work;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects a row of Markdown for each scenario in a file, which the runs on several databases share. */
final class AvailabilityTable {

    private static final Path FILE = Path.of("target/faults/availability.txt");
    private static final String HEADER = """
            | Event | Database | Plain | Entity | Listener | Job | Failed probes |
            |---|---|---|---|---|---|---|
            """;

    private AvailabilityTable() {}

    static void add(String event, Outcomes outcomes) throws IOException {
        String cells = Stream.of(Work.PLAIN, Work.ENTITY, Work.LISTENER, Work.JOB)
                .map(work -> cell(outcomes, work))
                .collect(Collectors.joining(" | "));
        String row = "| " + event + " | " + database() + " | " + cells + " | "
                + outcomes.failures(Work.PROBE).size() + " |\n";
        System.out.print("SCENARIO " + row);
        Files.writeString(FILE, (Files.exists(FILE) ? Files.readString(FILE) : HEADER) + row);
    }

    private static String cell(Outcomes outcomes, Work work) {
        String gap = Math.max(1, Math.round(outcomes.longestGap(work).toMillis() / 1000.0)) + " s";
        int failed = outcomes.failures(work).size();
        return failed == 0
                ? gap
                : gap + " (" + failed + " of " + outcomes.of(work).count() + ")";
    }

    static String database() {
        return switch (System.getProperty("mariadb.product", "")) {
            case "mariadb" -> "MariaDB";
            case "mysql" -> "MySQL";
            default -> Shop.POOLED ? "PgBouncer" : "PostgreSQL";
        };
    }
}
