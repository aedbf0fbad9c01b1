package io.github.distributedsupervisor.internal.node;

import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.CRASHED;
import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.FELL_ASLEEP;
import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.QUARANTINED;
import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.RAN;
import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.STARTED;
import static io.github.distributedsupervisor.operations.HistoryEvent.Kind.TERMINATED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.distributedsupervisor.operations.HistoryEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The history that the real build of a release has written opens whole. */
class ReleasedHistoryTest {

    private static final Path FIXTURES =
            Path.of("../distributed-supervisor-spring-boot-starter/src/test/resources/fixtures");

    @ParameterizedTest
    @ValueSource(strings = {"f4f6c828", "2260b4f0", "bf1dc271", "129bf865", "ee0d7997"})
    void eventsOpenWhole(String release) throws IOException {
        List<String> lines = Files.readAllLines(FIXTURES.resolve(release).resolve("history.hex"));
        List<HistoryEvent> events = lines.stream()
                .map(line -> EventFormat.fromBytes(HexFormat.of().parseHex(line)))
                .toList();

        assertThat(events)
                .doesNotContainNull()
                .extracting(HistoryEvent::kind, HistoryEvent::child, HistoryEvent::node, HistoryEvent::schedule)
                .contains(
                        tuple(STARTED, "running", "node-a", null),
                        tuple(FELL_ASLEEP, "sleeping", "node-a", null),
                        tuple(CRASHED, "quarantined", "node-a", null),
                        tuple(QUARANTINED, "quarantined", "node-a", null),
                        tuple(TERMINATED, "terminated", "node-a", null),
                        tuple(RAN, "timed", "node-a", "audit"));
        assertThat(events.stream().map(event -> HexFormat.of().formatHex(EventFormat.toBytes(event))))
                .as("nothing is lost, and nodes of the release can read what this build writes")
                .containsExactlyElementsOf(lines);
    }
}
