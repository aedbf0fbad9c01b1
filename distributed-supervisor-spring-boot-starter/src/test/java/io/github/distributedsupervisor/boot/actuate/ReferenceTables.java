package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.micrometer.common.docs.KeyName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Creates the tables of meters, observations and health details for docs/reference/properties.md. */
public final class ReferenceTables {

    private ReferenceTables() {}

    public static List<List<String>> meters() {
        return Arrays.stream(SupervisorMeter.values())
                .map(meter -> List.of(
                        code(meter.meterName()),
                        meter.kind().name().toLowerCase(Locale.ROOT),
                        codes(Stream.concat(Stream.of(SupervisorMeter.SUPERVISOR), meter.tagKeys().stream())),
                        meter.description()))
                .toList();
    }

    public static List<List<String>> observations() {
        return Arrays.stream(SupervisorObservation.values())
                .map(observation -> List.of(
                        code(observation.observationName()),
                        keys(observation.keys()),
                        keys(observation.keysOfSpans()),
                        observation.description()))
                .toList();
    }

    public static List<List<String>> health() {
        List<List<String>> rows = new ArrayList<>();
        for (SupervisorHealthIndicator.Detail detail : SupervisorHealthIndicator.Detail.values()) {
            rows.add(List.of(code(detail.key()), detail.description()));
        }
        rows.add(List.of(
                code(SupervisorHealthIndicator.ROLE),
                "Only in the database set-up: `kind`, `since`, `reason`, `term`, `address`, `active-nodes`, and"
                        + " where they apply `remaining` and `database-problem`. A standby has the status `STANDBY`."));
        rows.add(List.of(
                code(SupervisorHealthIndicator.REASON),
                "Only in the network set-up, while the node has no lease: what it waits for."));
        rows.add(
                List.of(
                        codes(Arrays.stream(ChildStatus.values())
                                .map(status -> status.name().toLowerCase(Locale.ROOT))),
                        "The number of children with this status: those on this node, and those that run on no node and are coordinated by it."));
        return rows;
    }

    private static String keys(List<SupervisorObservation.Key> keys) {
        return codes(keys.stream().map(KeyName::asString));
    }

    private static String codes(Stream<String> texts) {
        return texts.map(ReferenceTables::code).collect(Collectors.joining(", "));
    }

    private static String code(String text) {
        return "`" + text + "`";
    }
}
