package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Line;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides whether the reads and increments of counters are linearizable. An increment is answered with the new value, so the
 * order of the answered calls is known, and no search is needed: each value is reached as early as the calls allow, and that
 * must be before any call has returned it. An increment without an outcome may take effect at any time after it was sent, or
 * never.
 */
final class CounterHistory {

    private final NavigableMap<Long, List<Line>> answersByValue = new TreeMap<>();

    /** When the increments without an outcome were sent. */
    private final PriorityQueue<Long> open = new PriorityQueue<>();

    private CounterHistory(List<Line> lines) {
        for (Line line : lines) {
            if (line.kind() == Kind.SENT) {
                open.add(line.began());
            } else if (line.kind() == Kind.ADDED || line.kind() == Kind.REFUSED) {
                open.remove(line.began());
            }
            if (line.kind() == Kind.ADDED || line.kind() == Kind.READ) {
                answersByValue
                        .computeIfAbsent(line.value(), value -> new ArrayList<>())
                        .add(line);
            }
        }
    }

    /** The first violation of each counter. Counters begin at zero. */
    static List<String> violations(List<Line> lines) {
        List<String> found = new ArrayList<>();
        lines.stream()
                .collect(Collectors.groupingBy(Line::name))
                .forEach((name, own) -> new CounterHistory(own)
                        .firstViolation()
                        .ifPresent(violation -> found.add(name + ": " + violation)));
        return found;
    }

    private Optional<String> firstViolation() {
        long earliest = Long.MIN_VALUE;
        for (long value = 0; answersByValue.ceilingKey(value) != null; value++) {
            List<Line> answers = answersByValue.getOrDefault(value, List.of());
            List<Line> increments =
                    answers.stream().filter(line -> line.kind() == Kind.ADDED).toList();
            if (increments.size() > Math.min(1, value)) {
                return Optional.of("an increment was lost: " + increments);
            }
            if (value > 0) {
                if (increments.isEmpty() && open.isEmpty()) {
                    return Optional.of("no increment explains the value " + value);
                }
                earliest = Math.max(
                        earliest,
                        increments.isEmpty() ? open.remove() : increments.get(0).began());
            }
            long reached = earliest;
            for (Line answer : answers) {
                if (answer.at() < reached) {
                    return Optional.of("the call that began at " + reached + " still met a lower value than " + answer);
                }
                earliest = Math.max(earliest, answer.began());
            }
        }
        return Optional.empty();
    }
}
