package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Step.Work;
import java.util.List;

/** The first thing that was wrong in a program, which was seen after the given step. */
record Mismatch(Check check, Program program, Step step, Aspect aspect, Object expected, Object seen) {

    /** Is equal for mismatches that probably have the same cause. */
    List<Object> kind() {
        return check != Check.MODEL
                ? List.of(check, aspect)
                : List.of(
                        aspect,
                        program.kind().isListener(),
                        program.kind().isEntity(),
                        program.kind().isTransactional(),
                        step.work().isCall() ? Work.CALL : step.work(),
                        step.callback(),
                        step.ending());
    }

    @Override
    public String toString() {
        return "%s: %s after step %d should be %s, but is %s, in %s"
                .formatted(check, aspect, step.id(), expected, seen, program);
    }
}
