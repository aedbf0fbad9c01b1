package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.TallyLog.Kind;
import io.github.distributedsupervisor.multijvm.faults.TallyLog.Line;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A call is written as its kind, its beginning, its end and its answer. {@code SENT} has no outcome. */
class CounterHistoryTest {

    private static List<String> violations(String calls) {
        List<Line> lines = new ArrayList<>();
        for (String call : calls.split("; ", -1)) {
            Line line = Line.parse(call.replaceFirst(" ", " ann "));
            if (line.kind() == Kind.ADDED || line.kind() == Kind.REFUSED) {
                lines.add(new Line(Kind.SENT, line.name(), line.began(), line.began(), 0));
            }
            lines.add(line);
        }
        return CounterHistory.violations(lines);
    }

    @ParameterizedTest
    @CsvSource({
        "calls in turn, READ 1 2 0; ADDED 3 4 1; READ 5 6 1; ADDED 7 8 2",
        "overlapping increments, ADDED 1 9 2; ADDED 2 3 1",
        "reads during an increment, ADDED 1 9 1; READ 2 5 1; READ 4 6 0",
        "an open increment without effect, SENT 1 1 0; ADDED 2 3 1",
        "an open increment with a late effect, SENT 1 1 0; ADDED 2 3 1; READ 4 5 1; READ 6 7 2",
        "open increments of two processes, SENT 5 5 0; SENT 1 1 0; READ 2 3 1; ADDED 6 7 3"
    })
    void accepts(String what, String calls) {
        assertThat(violations(calls)).as(what).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "a stale read, ADDED 1 2 1; READ 3 4 0, lower value",
        "a read that goes back, SENT 1 1 0; READ 2 3 1; READ 4 5 0, lower value",
        "a read that goes back by two, SENT 1 1 0; ADDED 2 3 2; READ 4 5 0, lower value",
        "a lost increment, ADDED 1 2 1; ADDED 3 4 1, was lost",
        "a lost increment behind an open one, SENT 1 1 0; ADDED 2 3 2; ADDED 4 5 1, lower value",
        "an increment that counts twice, ADDED 1 2 1; READ 3 4 2, no increment",
        "a refused increment that counts, REFUSED 1 2 0; READ 3 4 1, no increment",
        "an effect before its call, READ 1 2 1; SENT 3 3 0, lower value"
    })
    void finds(String what, String calls, String finding) {
        assertThat(violations(calls)).as(what).singleElement().asString().contains("ann", finding);
    }
}
