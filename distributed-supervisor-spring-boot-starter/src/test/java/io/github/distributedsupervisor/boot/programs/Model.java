package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** One child as the manual describes it, without threads, nodes or a database. It applies the {@link Rules} to a few lists. */
final class Model {

    private final Kind kind;
    private final List<String> state = new ArrayList<>();
    private final Set<String> reminders = new TreeSet<>();
    private final List<String> rows = new ArrayList<>();
    private final List<String> received = new ArrayList<>();
    private final List<String> heard = new ArrayList<>();
    private final List<String> delayed = new ArrayList<>();
    private final Map<String, Ending> receipts = new HashMap<>();
    private List<String> saved = List.of();
    private int crashes;

    Model(Kind kind) {
        this.kind = kind;
    }

    /**
     * Returns what must be seen after a step. An aspect is missing where nothing is promised.
     *
     * @param sendWasRefused counts only for a send from another thread, which the library may either refuse or commit with the turn
     */
    Map<Aspect, Object> take(Step step, boolean sendWasRefused) {
        Map<Aspect, Object> expected = new EnumMap<>(Aspect.class);
        Ending receipt = step.work().isKeyed() ? receipts.get(step.requestKey()) : null;
        expected.putAll(Map.of(Aspect.TROUBLE, "none", Aspect.SET_ASIDE, false, Aspect.SEND_REFUSED, false));
        expected.put(Aspect.BYSTANDERS, List.of());
        if (receipt != null) {
            expected.putAll(Map.of(Aspect.ATTEMPTS, 0, Aspect.ANSWER, receipt, Aspect.ELEMENT_SEEN, false));
            expected.put(Aspect.SET_ASIDE, receipt != Ending.RESULT);
        } else {
            boolean maySend =
                    step.callback() == Callback.THEN_RUN ? !sendWasRefused : kind.isTransactional() || kind.isBean();
            run(step, maySend, expected);
        }
        if (step.work() == Work.TWO_ONCE_CALLS) {
            state.add(step.id() + ".next");
        }
        if (!kind.isPlain() || step.then() != Then.STAY) {
            saved = List.copyOf(state);
        }
        expected.put(Aspect.SAVED_AT_ANSWER, saved);
        pass(step.then());
        expected.put(Aspect.STATE, List.copyOf(state));
        expected.put(Aspect.REMINDERS, List.copyOf(reminders));
        expected.put(Aspect.ROWS, List.copyOf(rows));
        expected.put(Aspect.RECEIVED, List.copyOf(received));
        expected.put(Aspect.HEARD, List.copyOf(heard));
        expected.put(Aspect.CRASHES, crashes);
        return expected;
    }

    private void pass(Then then) {
        if (then == Then.WAIT_AN_HOUR) {
            state.addAll(delayed);
            delayed.clear();
            saved = List.copyOf(state);
        } else if (then == Then.TERMINATE || (then == Then.EXPIRE && reminders.isEmpty() && delayed.isEmpty())) {
            end();
        }
    }

    /** The receipts outlast the child. */
    private void end() {
        state.clear();
        reminders.clear();
        delayed.clear();
        saved = List.of();
        crashes = 0;
    }

    private void run(Step step, boolean maySend, Map<Aspect, Object> expected) {
        Rules first = new Rules(kind, step, firstEnding(step));
        Rules last = first.isRepeated() ? new Rules(kind, step, Ending.RESULT) : first;
        attempt(first, step.id() + ".1", maySend);
        if (first.isRepeated()) {
            attempt(last, step.id() + ".2", maySend);
        }
        if (last.leavesReceipt()) {
            receipts.put(step.requestKey(), last.answer());
        }
        expected.put(Aspect.ATTEMPTS, first.isRepeated() ? 2 : 1);
        expected.put(Aspect.ANSWER, last.answer());
        if (last.ending() == Ending.CRASH) {
            expected.put(Aspect.WRAPPED, !last.failsLikeABean());
        }
        expected.put(Aspect.SET_ASIDE, last.ending() != Ending.RESULT);
        expected.put(Aspect.SEND_REFUSED, !maySend && last.reaches(Effect.SEND));
        if (!kind.isPlain() || first.keepsTurn()) { // the elements of a plain child do not wait for the end of its turn
            expected.put(Aspect.ELEMENT_SEEN, first.keeps(Effect.ELEMENT));
        }
    }

    private Ending firstEnding(Step step) {
        // a plain child waits until its reminder is saved, and the wait throws on an interrupted thread
        boolean waitsInCommit =
                kind.isPlain() && step.has(Effect.REMINDER) && step.callback() == Callback.BEFORE_COMMIT;
        return switch (step.ending()) {
            case HANGS, KEEPS_FAILING -> Ending.RESULT;
            case SWALLOWS_INTERRUPTION ->
                waitsInCommit && step.restoresInterruption() ? Ending.FAILED_COMMIT : step.ending();
            default -> step.ending();
        };
    }

    private void attempt(Rules rules, String mark, boolean maySend) {
        if (rules.keeps(Effect.STATE)) {
            state.add(mark);
        }
        if (rules.keeps(Effect.SQL)) {
            rows.add(mark);
        }
        if (rules.keeps(Effect.SEND) && maySend) {
            received.add(mark);
        }
        if (rules.keeps(Effect.DELAYED_SEND)) {
            if (Step.Naming.of(mark) != Step.Naming.NOTHING) {
                delayed.removeIf(earlier -> Step.Naming.of(earlier.replace(".late", "")) == Step.Naming.REPLACES);
            }
            delayed.add(mark + ".late");
        }
        if (rules.keeps(Effect.PUBLISH)) {
            heard.add(mark);
        }
        if (rules.keeps(Effect.REMINDER)) {
            reminders.add(mark);
        }
        if (rules.countsTowardsQuarantine() && rules.step().ending() != Ending.SWALLOWS_INTERRUPTION) {
            crashes++; // a crash that a stop has caused does not count
        }
        if (rules.keeps(Effect.TERMINATION)) {
            end();
        } else if (rules.crashes()) {
            state.clear();
            state.addAll(saved);
        } else if (rules.ending() == Ending.FAILED_COMMIT) {
            saved = List.copyOf(state); // also a plain child continues with the state from before the method
        } else if (rules.ending() == Ending.SWALLOWS_INTERRUPTION) {
            saved = List.copyOf(state); // the restart saves it
        }
    }
}
