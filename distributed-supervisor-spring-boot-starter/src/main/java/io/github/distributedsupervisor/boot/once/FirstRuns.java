package io.github.distributedsupervisor.boot.once;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Remembers with which initial delay the first run of each schedule was planned, so that a node can see that its own
 * delay differs. It is part of the state of a {@link ScheduledJob}.
 */
final class FirstRuns {

    private record FirstRun(Instant due, Duration delay) {}

    private final Map<String, FirstRun> byName = new TreeMap<>();

    /** A run without a delay is not kept, because it is due at once. */
    void planned(String name, Instant due, Duration delay) {
        if (delay.isZero()) {
            byName.remove(name);
        } else {
            byName.put(name, new FirstRun(due, delay));
        }
    }

    /** Whether the planned time is still that of the first run, and was calculated with another delay. */
    boolean isOutdated(String name, Instant planned, Duration delay) {
        FirstRun first = byName.get(name);
        return first != null && first.due().equals(planned) && !first.delay().equals(delay);
    }

    void retain(Set<String> names) {
        byName.keySet().retainAll(names);
    }

    /** Returns a line for each schedule. It is a text, because each codec can encode that. */
    String toText() {
        return byName.entrySet().stream()
                .map(each -> each.getValue().due() + " " + each.getValue().delay() + " " + each.getKey())
                .collect(Collectors.joining("\n"));
    }

    void read(String text) {
        text.lines()
                .map(line -> line.split(" ", 3))
                .forEach(
                        parts -> byName.put(parts[2], new FirstRun(Instant.parse(parts[0]), Duration.parse(parts[1]))));
    }
}
