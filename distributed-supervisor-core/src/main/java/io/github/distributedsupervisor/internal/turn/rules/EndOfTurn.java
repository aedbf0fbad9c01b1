package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.Obstacle;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Outcome;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Saved;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * How one turn has ended, and what follows from that.
 *
 * @param failure null when its code has returned, and nothing has failed afterwards
 * @param refused whether the failure comes from an interceptor that has refused the call
 * @param why continues a sentence that begins with the child; empty unless the failure is no fault of the child
 * @param obstacle what its transaction has met, unless a stop or an outage may be the cause
 */
public record EndOfTurn(
        End end,
        Outcome outcome,
        @Nullable Object result,
        @Nullable Throwable failure,
        boolean refused,
        String why,
        Obstacle obstacle) {

    /** The delay that the child has asked for; null if it has not. */
    public @Nullable Duration retryAfter() {
        return failure instanceof RetryLaterException later ? later.retryAfter().orElse(null) : null;
    }

    public boolean savesAll() {
        return outcome.saved() == Saved.ALL;
    }
}
