package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What is asked of a program. All but the first compare two of its variants with each other, and so need no model. */
enum Check {
    MODEL,
    /** Refused calls between the steps change nothing that is saved. */
    WITH_REFUSED_CALLS,
    /** A successful program saves the same in a durable child as in a transactional one. */
    WITH_TRANSACTIONAL,
    /** A successful program saves the same by calls as by durable messages. */
    BY_MESSAGES;

    private static final List<Aspect> SAVED =
            List.of(Aspect.STATE, Aspect.REMINDERS, Aspect.ROWS, Aspect.RECEIVED, Aspect.HEARD);

    /** The one aspect to compare. {@code BYSTANDERS} shows what that oracle finds without the model. */
    private static final @Nullable String ONLY = System.getProperty("programs.aspect");

    static Check of(long seed, Program program) {
        return switch (program.kind().isBean() || seed < 0 ? 0 : Math.floorMod(seed, 16)) {
            case 1 -> WITH_REFUSED_CALLS;
            case 2 -> WITH_TRANSACTIONAL;
            case 3 -> BY_MESSAGES;
            default -> MODEL;
        };
    }

    Optional<Mismatch> apply(Program program, Runner runner) {
        Kind durable = program.kind().isAnnotated() ? Kind.DURABLE_ANNOTATED : Kind.DURABLE;
        Kind transactional = program.kind().isAnnotated() ? Kind.TRANSACTIONAL_ANNOTATED : Kind.TRANSACTIONAL;
        return switch (this) {
            case MODEL -> againstModel(program, runner.run(program));
            case WITH_REFUSED_CALLS -> compare(program, withRefusedCalls(program), runner);
            case WITH_TRANSACTIONAL ->
                compare(
                        successful(program, durable, Check::forAnyDurableChild),
                        successful(program, transactional, Check::forAnyDurableChild),
                        runner);
            case BY_MESSAGES ->
                compare(
                        successful(program, transactional, step -> by(step, Work.CALL, Work.KEYED_CALL)),
                        successful(program, transactional, step -> by(step, Work.MESSAGE, Work.KEYED_MESSAGE)),
                        runner);
        };
    }

    /** Each tenant must see what the model says of its program alone. */
    static Optional<Mismatch> ofPair(Pair pair, Runner runner) {
        Map<String, List<Map<Aspect, Object>>> runs = runner.run(pair);
        return Tenants.BOTH.stream()
                .flatMap(tenant -> againstModel(pair.programOf(tenant), runs.get(tenant)).stream())
                .min(Comparator.comparing(mismatch -> mismatch.aspect() == Aspect.TROUBLE));
    }

    private static Optional<Mismatch> againstModel(Program program, List<Map<Aspect, Object>> run) {
        Model model = new Model(program.kind());
        for (int i = 0; i < run.size(); i++) {
            Step step = program.steps().get(i);
            Map<Aspect, Object> seen = run.get(i);
            Map<Aspect, Object> expected = model.take(step, (boolean) seen.getOrDefault(Aspect.SEND_REFUSED, false));
            Optional<Mismatch> found = MODEL.difference(program, step, List.of(Aspect.values()), expected, seen);
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    /** Variants that agree could both be wrong, so the model has the last word. */
    private Optional<Mismatch> compare(Program one, Program other, Runner runner) {
        List<Map<Aspect, Object>> first = runner.run(one);
        List<Map<Aspect, Object>> second = runner.run(other);
        return difference(other, last(other.steps()), SAVED, last(first), last(second))
                .or(() -> againstModel(one, first))
                .or(() -> againstModel(other, second));
    }

    private Optional<Mismatch> difference(
            Program program, Step step, List<Aspect> aspects, Map<Aspect, Object> expected, Map<Aspect, Object> seen) {
        return aspects.stream()
                .filter(aspect -> ONLY == null || aspect == Aspect.valueOf(ONLY))
                .filter(aspect -> expected.containsKey(aspect) && seen.containsKey(aspect))
                .filter(aspect -> !expected.get(aspect).equals(seen.get(aspect)))
                .findFirst()
                .map(aspect -> new Mismatch(this, program, step, aspect, expected.get(aspect), seen.get(aspect)));
    }

    private static Program withRefusedCalls(Program program) {
        return new Program(
                program.kind(),
                program.steps().stream()
                        .flatMap(step -> Stream.of(step, refusedCall(program.kind(), 100 + step.id())))
                        .toList());
    }

    /** It changes as much as such a child takes back. */
    private static Step refusedCall(Kind kind, int id) {
        Step empty = Step.of(id, Work.CALL).with(id % 2 == 0 ? Ending.RETRY_LATER : Ending.LISTED_EXCEPTION);
        Step full = Step.of(id, Work.CALL, Effect.values()).with(empty.ending());
        full = kind.isTransactional() ? full : full.without(Effect.DELAYED_SEND).without(Effect.PUBLISH);
        if (kind.isTransactional() && kind.isAnnotated()) {
            return full;
        }
        return kind.isPlain() || (empty.ending() != Ending.RETRY_LATER && !kind.isEntity())
                ? empty
                : full.without(Effect.SQL);
    }

    private static Program successful(Program program, Kind kind, UnaryOperator<Step> change) {
        return new Program(
                kind,
                program.steps().stream()
                        .map(step -> change.apply(step.with(Ending.RESULT)))
                        .toList());
    }

    private static Step forAnyDurableChild(Step step) {
        boolean special = step.work().isMessage() || step.work() == Work.PERIODIC;
        return (special ? by(step, Work.CALL, Work.KEYED_CALL) : step)
                .without(Effect.SEND)
                .without(Effect.PUBLISH)
                .without(Effect.DELAYED_SEND);
    }

    private static Step by(Step step, Work plain, Work keyed) {
        return step.with(step.work().isKeyed() ? keyed : plain)
                .with(step.returnsFuture() ? Callback.METHOD : step.callback());
    }

    private static <T> T last(List<T> list) {
        return list.get(list.size() - 1);
    }
}
