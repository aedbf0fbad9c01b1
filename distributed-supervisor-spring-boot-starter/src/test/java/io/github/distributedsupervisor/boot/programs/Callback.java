package io.github.distributedsupervisor.boot.programs;

import io.github.distributedsupervisor.boot.programs.Step.Effect;

/** The code that makes the effects of a step. The method makes those that a callback must not. */
enum Callback {
    METHOD,
    BEFORE_COMMIT,
    AFTER_COMMIT,
    /** A stage of the returned future, on another thread. It also has the ending. */
    THEN_RUN;

    boolean makes(Effect effect) {
        return switch (this) {
            case METHOD -> false;
            case BEFORE_COMMIT -> true;
            case AFTER_COMMIT -> effect != Effect.SQL;
            case THEN_RUN -> effect == Effect.SQL || effect == Effect.SEND || effect == Effect.TERMINATION;
        };
    }
}
