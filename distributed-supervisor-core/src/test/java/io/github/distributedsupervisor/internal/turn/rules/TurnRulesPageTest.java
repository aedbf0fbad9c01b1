package io.github.distributedsupervisor.internal.turn.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Caller;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.ChildKind;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Instance;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Outcome;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table in the manual says what {@link TurnRules} decides, for each turn that can happen. */
class TurnRulesPageTest {

    private record Row(String end, String place, String saved, String caller, String retried, String instance) {

        boolean fits(ChildKind child, WorkKind work, End given) {
            return end.equals(textOf(given))
                    && Stream.of(place.split(": ", -1)).allMatch(each -> isFor(each, child) || names(each, work));
        }

        private static boolean isFor(String place, ChildKind child) {
            return switch (place) {
                case "" -> true;
                case "plain child" -> child == ChildKind.PLAIN;
                case "transactional child" -> child.isTransactional();
                case "`@SupervisedEntity`" -> child.isEntity();
                default -> false;
            };
        }

        String retryOf(WorkKind work) {
            return Stream.of(retried.split("; ", -1))
                    .map(each -> each.split(": ", -1))
                    .filter(each -> names(each[0], work))
                    .map(each -> each[1])
                    .findFirst()
                    .orElse("");
        }

        private static boolean names(String list, WorkKind work) {
            return List.of(list.split(", ", -1)).contains(nameOf(work));
        }
    }

    @Test
    void theFirstRowThatFitsHasTheDecisionAndEachRowIsNeeded() throws IOException {
        List<Row> rows = Files.readAllLines(Path.of("../docs/design/turns.md")).stream()
                .dropWhile(line -> !line.startsWith("| The turn ends with"))
                .skip(2)
                .takeWhile(line -> line.startsWith("|"))
                .map(line -> line.split(" *\\| *", -1))
                .map(cells -> new Row(cells[1], cells[2], cells[3], cells[4], cells[5], cells[6]))
                .toList();
        Set<Row> used = new HashSet<>();

        for (ChildKind child : ChildKind.values()) {
            for (WorkKind work : WorkKind.values()) {
                Stream.of(End.values())
                        .filter(end -> canHappen(child, work, end))
                        .forEach(end -> used.add(check(rows, child, work, end)));
            }
        }

        assertThat(used).containsExactlyInAnyOrderElementsOf(rows);
    }

    private static boolean canHappen(ChildKind child, WorkKind work, End end) {
        return (work != WorkKind.MESSAGE || child.isTransactional())
                && (work != WorkKind.ONCE_CALL || child != ChildKind.PLAIN)
                && (end != End.SEPARATE_SQL || child.isEntity())
                && (end != End.INTERRUPTION || work == WorkKind.ONCE_CALL || work == WorkKind.RUN);
    }

    private static Row check(List<Row> rows, ChildKind child, WorkKind work, End end) {
        String turn = child + " " + work + " " + end;
        Row row = rows.stream()
                .filter(each -> each.fits(child, work, end))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no row for " + turn));
        Outcome outcome =
                child.isEntity() ? TurnRules.decideContained(child, work, end) : TurnRules.decide(child, work, end);

        assertThat(row.saved())
                .as(turn)
                .isEqualTo((end == End.UNKNOWN_COMMIT ? "all or " : "") + textOf(outcome.saved()));
        assertThat(row.retryOf(work)).as(turn).isEqualTo(textOf(outcome.retry()));
        assertThat(row.instance()).as(turn).isEqualTo(textOf(outcome.instance()));
        if (work.hasCaller() && outcome.retry() == Retry.NO) {
            assertThat(row.caller()).as(turn).isEqualTo(textOf(outcome.caller()));
        }
        return row;
    }

    private static String nameOf(Enum<?> kind) {
        return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private static String textOf(End end) {
        return switch (end) {
            case RESULT -> "a result";
            case BUSINESS_EXCEPTION -> "an answer exception";
            case COMMITTING_EXCEPTION -> "an answer exception that Spring commits";
            case SEPARATE_SQL -> "SQL without `@Transactional`, or a change in a `readOnly` method";
            case ROLLBACK -> "a rollback";
            case RETRY_LATER -> "`RetryLaterException`";
            case CRASH -> "an unexpected exception";
            case FATAL_ERROR -> "a fatal error of the JVM";
            case ABNORMAL_STOP -> "`stopAbnormally` in a durable child";
            case ABNORMAL_STOP_WITH_ANSWER -> "`stopAbnormally` and an answer exception";
            case INTERRUPTION -> "an interruption of a once-call or run by a stop";
            case TRANSIENT_FAILURE -> "a transient failure";
            case NO_TRANSACTION -> "no connection to begin with";
            case FAILED_COMMIT -> "a failed commit";
            case REFUSED_COMMIT -> "a failed commit whose exception is listed";
            case UNKNOWN_COMMIT -> "a commit with an unknown outcome";
            case BROKEN_TRANSACTION -> "a transaction that your code has ended";
        };
    }

    private static String textOf(Saved saved) {
        return switch (saved) {
            case ALL -> "all";
            case ANSWER -> "the answer";
            case NOTHING -> "nothing";
        };
    }

    private static String textOf(Caller caller) {
        return switch (caller) {
            case OUTCOME -> "the outcome";
            case EXCEPTION -> "the exception";
            case CRASH -> "the crash";
            case RETRY_LATER -> "`RetryLaterException`";
            case UNKNOWN -> "`OutcomeUnknownException`";
        };
    }

    private static String textOf(Retry retry) {
        return switch (retry) {
            case NO -> "";
            case SOON -> "soon";
            case BACK_OFF -> "with back-off";
            case ATTEMPT -> "next attempt";
            case SET_ASIDE -> "refused";
            case DEAD_LETTER -> "dead letter";
        };
    }

    private static String textOf(Instance instance) {
        return switch (instance) {
            case CONTINUES -> "continues";
            case NEW_IF_CHANGED -> "new if changed";
            case NEW -> "new";
            case NEW_AFTER_PAUSE -> "new after a pause";
            case UNCOUNTED_CRASH -> "crashes, uncounted";
            case CRASH -> "crashes";
        };
    }
}
