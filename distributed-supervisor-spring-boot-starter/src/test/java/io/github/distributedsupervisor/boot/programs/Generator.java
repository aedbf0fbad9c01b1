package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Stream;

/** Makes the same small program for the same seed. A choice that is listed several times is more likely. */
final class Generator {

    private static final List<Integer> LENGTHS = List.of(1, 1, 1, 1, 1, 2, 2, 2, 3, 4);
    private static final List<Kind> KINDS = allAnd(
            Kind.values(),
            Kind.TRANSACTIONAL,
            Kind.TRANSACTIONAL_ANNOTATED,
            Kind.TRANSACTIONAL_ANNOTATED,
            Kind.TRANSACTIONAL_ANNOTATED);
    private static final List<Ending> ENDINGS = allAnd(Ending.values(), Ending.RESULT, Ending.RESULT, Ending.RESULT);
    private static final List<Then> THENS = allAnd(
            Then.values(),
            Then.STAY,
            Then.STAY,
            Then.STAY,
            Then.STAY,
            Then.STAY,
            Then.STAY,
            Then.STAY,
            Then.SLEEP,
            Then.MOVE);

    private final SplittableRandom random;
    private final Kind kind;
    private final List<Step> steps = new ArrayList<>();

    private Generator(long seed, List<Kind> kinds) {
        random = new SplittableRandom(seed);
        kind = oneOf(kinds);
    }

    static Program program(long seed) {
        return program(seed, KINDS);
    }

    static Program program(long seed, List<Kind> kinds) {
        Generator generator = new Generator(seed, kinds);
        for (int left = generator.oneOf(LENGTHS); left > 0; left--) {
            generator.steps.add(generator.step());
        }
        return new Program(generator.kind, List.copyOf(generator.steps));
    }

    /** Makes a program of one step that hangs. Half of any four consecutive seeds give listeners. */
    static Program hanging(long seed) {
        List<Kind> kinds = switch (Math.floorMod(seed, 4)) {
            case 0 -> List.of(Kind.LISTENER);
            case 1 -> List.of(Kind.TRANSACTIONAL_LISTENER);
            case 2 -> KINDS.stream().filter(Kind::isEntity).toList();
            default -> KINDS.stream().filter(each -> !each.isListener()).toList();
        };
        Generator generator = new Generator(seed, kinds);
        return Stream.generate(generator::step)
                .map(step -> new Program(
                        generator.kind, List.of(step.with(Ending.HANGS).with(Then.STAY))))
                .filter(Program::isValid)
                .findFirst()
                .orElseThrow();
    }

    private Step step() {
        int id = steps.size() + 1;
        Work work = work(id);
        Set<Effect> effects = EnumSet.noneOf(Effect.class);
        for (Effect effect : work.effects()) {
            if (random.nextInt(100) < percentOf(effect) && Program.allows(kind, Step.of(id, work), effect)) {
                effects.add(effect);
            }
        }
        Step step = new Step(
                id, work, oneOf(List.of("a", "a", "a", "b")), effects, Callback.METHOD, Ending.RESULT, Then.STAY);
        step = valid(List.of(Callback.values()), step::with);
        // a lasting ending takes seconds, so it is rarer
        boolean mayLast = kind.isEntity() || random.nextInt(3) == 0;
        step = valid(ENDINGS.stream().filter(each -> mayLast || !each.lasts()).toList(), step::with);
        return valid(THENS, step::with);
    }

    /** Work often follows work of its own kind, because both share receipts or a queue. */
    private Work work(int id) {
        if (steps.isEmpty() && kind.isPeriodic() && random.nextBoolean()) {
            return Work.PERIODIC;
        }
        List<Work> choices = new ArrayList<>(List.of(Work.values()));
        steps.forEach(earlier -> choices.addAll(Collections.nCopies(3, earlier.work())));
        return valid(choices, work -> Step.of(id, work)).work();
    }

    private static int percentOf(Effect effect) {
        return switch (effect) {
            case STATE -> 65;
            case SQL -> 45;
            case SEND, PUBLISH, DELAYED_SEND, REMINDER, ELEMENT -> 30;
            case TERMINATION -> 10;
        };
    }

    private <T> Step valid(List<T> choices, Function<T, Step> toStep) {
        return oneOf(choices.stream()
                .map(toStep)
                .filter(next -> new Program(
                                kind,
                                Stream.concat(steps.stream(), Stream.of(next)).toList())
                        .isValid())
                .toList());
    }

    private <T> T oneOf(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    @SafeVarargs
    private static <T> List<T> allAnd(T[] all, T... again) {
        List<T> choices = new ArrayList<>(List.of(all));
        for (T each : again) {
            choices.add(each);
        }
        return choices;
    }
}
