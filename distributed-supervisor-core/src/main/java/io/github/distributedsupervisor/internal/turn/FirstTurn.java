package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.turn.TurnRules.Caller;
import io.github.distributedsupervisor.internal.turn.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import java.util.Objects;
import java.util.Optional;

/**
 * Removes an entity whose creating call has failed or found nothing, so that its id stays free for the tenant that has the
 * data. The owner is in the record from its creation to its removal, so nothing is ever saved without it, and the next
 * tenant gets a new entity. Used on the child's thread only.
 */
final class FirstTurn {

    private final InstanceParts parts;
    private final Commits commits;
    private final EntityOwner owner;

    /** How many turns have begun, up to two. */
    private int begun;

    FirstTurn(InstanceParts parts, Commits commits, EntityOwner owner) {
        this.parts = parts;
        this.commits = commits;
        this.owner = owner;
    }

    void count() {
        begun = Math.min(2, begun + 1);
    }

    /** Whether the entity was created for this call of a tenant, and has neither saved nor done anything else. */
    boolean hasCreated(Work work) {
        Delivery delivery = begun == 1 ? work.delivery() : null;
        return delivery != null
                && delivery.envelope().headers().containsKey(Tenants.CREATES)
                && !commits.any()
                && owner.exists()
                && parts.owner().owner().isFirst(parts.name(), parts.owner().incarnation());
    }

    /** Whether a turn has rolled back for good, and leaves no receipt. */
    static boolean hasFailed(Work work, EndOfTurn turn) {
        TurnRules.Outcome outcome = turn.outcome();
        return outcome.retry() == Retry.NO
                && (outcome.caller() == Caller.OUTCOME || outcome.caller() == Caller.EXCEPTION)
                && (outcome.saved() == Saved.NOTHING
                        || (outcome.saved() == Saved.ANSWER && work.kind() != WorkKind.ONCE_CALL));
    }

    /** Whether the answer of a call without a receipt shows nothing of the state. */
    static boolean hasFoundNothing(Work work, EndOfTurn turn) {
        return work.kind() == WorkKind.CALL
                && Objects.requireNonNull(work.delivery()).envelope().kind() != Envelope.Kind.SUBSCRIBE
                && turn.failure() == null
                && (turn.result() == null || (turn.result() instanceof Optional<?> found && found.isEmpty()));
    }

    /** Ends the instance as after a rollback, so that {@code onStop} does not take this for a termination. */
    void removeEntity(Work work, EndOfTurn turn) {
        Throwable cause = Objects.requireNonNullElseGet(
                turn.failure(), () -> new SupervisorException("its first call has found nothing"));
        parts.ending().end(cause, new InstanceEnd(InstanceEnd.Kind.CREATED_IN_VAIN, InstanceEnd.Warning.NONE));
        work.notSaved(cause);
        work.finished();
    }
}
