package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.turn.TurnRules.Caller;
import io.github.distributedsupervisor.internal.turn.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import java.util.Objects;
import java.util.Optional;

/**
 * Ends a child that a call has created in vain. The retry of a call to a child that has ended must not leave a new one behind, with the
 * reminders of its {@code onStart}.
 *
 * <p>It also removes an entity whose creating call has failed or found nothing, so that its id stays free for the tenant that has the
 * data. The owner is in the record from its creation to its removal, so nothing is ever saved without it, and the next
 * tenant gets a new entity. One that was started explicitly stays. Used on the child's thread only.
 */
final class FirstTurn {

    private final InstanceParts parts;
    private final Commits commits;
    private final EntityOwner owner;

    /** How many turns have begun, up to two, without those of timers. */
    private int begun;

    FirstTurn(InstanceParts parts, Commits commits, EntityOwner owner) {
        this.parts = parts;
        this.commits = commits;
        this.owner = owner;
    }

    void count(Work work) {
        if (work.kind() != WorkKind.TIMER) {
            begun = Math.min(2, begun + 1);
        }
    }

    /** Called for work that is answered without its method. A durable message leaves that to its {@link OrderedReader}. */
    void endIfOnlyRepeated(Work work) {
        if (begun == 0 && work.delivery() != null && parts.child().isDurable() && isNew()) {
            parts.ending().terminate();
        }
    }

    private boolean isNew() {
        ProcessOwner host = parts.owner().owner();
        return host.isFirst(parts.name(), parts.owner().incarnation()) && host.wasCreatedOnDemand(parts.name());
    }

    /** Whether the entity was created for the message of a tenant, and has neither saved nor done anything else. */
    boolean hasCreated(Work work) {
        return begun == 1
                && work.delivery() != null
                && work.kind().isSent()
                && owner.exists()
                && !commits.any()
                && isNew();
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
