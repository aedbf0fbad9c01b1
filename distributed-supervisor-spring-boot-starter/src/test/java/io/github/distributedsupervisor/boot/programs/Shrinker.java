package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Simplifies a failing program for as long as the same aspect stays wrong. */
final class Shrinker {

    private Shrinker() {}

    static Mismatch shrink(Program program, Mismatch mismatch, Runner runner) {
        for (Program simpler : simplerThan(program)) {
            Optional<Mismatch> still = mismatch.check()
                    .apply(simpler, runner)
                    .filter(found -> found.check() == mismatch.check() && found.aspect() == mismatch.aspect());
            if (still.isPresent()) {
                return shrink(simpler, still.get(), runner);
            }
        }
        return mismatch;
    }

    /** The boldest come first. */
    private static List<Program> simplerThan(Program program) {
        List<Step> steps = program.steps();
        List<List<Step>> candidates = new ArrayList<>();
        steps.forEach(step -> candidates.add(List.of(step)));
        steps.forEach(step ->
                candidates.add(steps.stream().filter(each -> !each.equals(step)).toList()));
        for (Step step : steps) {
            simplerThan(step)
                    .forEach(simpler -> candidates.add(steps.stream()
                            .map(each -> each.equals(step) ? simpler : each)
                            .toList()));
        }
        return candidates.stream()
                .distinct()
                .filter(each -> !each.equals(steps))
                .map(each -> new Program(program.kind(), each))
                .filter(Program::isValid)
                .toList();
    }

    private static Stream<Step> simplerThan(Step step) {
        return Stream.concat(
                Stream.of(
                        step.with(Then.STAY),
                        step.with(Callback.METHOD),
                        step.with(Ending.RESULT),
                        step.with(Work.CALL)),
                step.effects().stream().sorted().map(step::without));
    }
}
