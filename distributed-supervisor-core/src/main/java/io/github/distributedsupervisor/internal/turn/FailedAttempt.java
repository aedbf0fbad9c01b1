package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.turn.TurnRules.ChildKind;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.turn.transactions.RetryRules;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import org.jspecify.annotations.Nullable;

/**
 * An attempt at a durable message or event that has not taken effect.
 *
 * @param failure null when the method has asked for a rollback
 * @param cheap whether all that it has done is certainly rolled back, and it has not run into a limit
 */
public record FailedAttempt(End end, @Nullable Throwable failure, String cause, boolean cheap) {

    public static final String ASKED_FOR_ROLLBACK = "its method has asked for a rollback";

    /** Treats an attempt whose connection could not write like one that has got no connection. */
    public FailedAttempt excusedBy(Transactions transactions) {
        return (end == End.TRANSIENT_FAILURE || end == End.UNKNOWN_COMMIT)
                        && failure != null
                        && transactions.causeOf(failure) == Transactions.Cause.READ_ONLY
                ? new FailedAttempt(End.NO_TRANSACTION, failure, cause, cheap)
                : this;
    }

    /** Decides what its row says next. A pure function. */
    public MessageFailure next(RetryRules rules, int losses) {
        return switch (TurnRules.decide(ChildKind.TRANSACTIONAL, WorkKind.MESSAGE, end)
                .retry()) {
            case NO, SOON -> throw new IllegalArgumentException(end + " is no failure");
            case BACK_OFF -> backOff(rules);
            case ATTEMPT -> end == End.FATAL_ERROR ? rules.failedFatally(losses, cause) : rules.crashed(cause);
            case SET_ASIDE ->
                failure instanceof UncallableException
                        ? rules.untried(cause)
                        : MessageFailure.refusal(rules.message(), cause);
            case DEAD_LETTER -> rules.deadLetter(cause);
        };
    }

    private MessageFailure backOff(RetryRules rules) {
        if (end == End.RETRY_LATER) {
            return rules.retryLater(
                    cause,
                    failure instanceof RetryLaterException later
                            ? later.retryAfter().orElse(null)
                            : null);
        }
        return end == End.NO_TRANSACTION ? rules.notBegun(cause) : rules.failedTransiently(cause, cheap);
    }
}
