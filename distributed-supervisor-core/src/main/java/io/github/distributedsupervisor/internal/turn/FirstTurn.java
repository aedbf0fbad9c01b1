package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Caller;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Retry;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Saved;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.state.EntityOwner;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Removes a child that a call or a durable message has created in vain, with what its {@code onStart} has saved. One that was started explicitly stays.
 * Used on the child's thread only.
 *
 * <p>The retry of a call to a child that has ended must not leave a new one behind, whose reminders would run. And if the creating
 * call of a tenant fails or finds nothing, the id must stay free for the tenant that has the data. The owner is in the record from its
 * creation to its removal, so nothing is ever saved without it, and the next tenant gets a new entity.
 */
public final class FirstTurn {

    private final InstanceParts parts;
    private final Commits commits;
    private final EntityOwner owner;

    /** How many messages and runs it has taken, up to two. */
    private int taken;

    private long savesOfStart;

    FirstTurn(InstanceParts parts, Commits commits, EntityOwner owner) {
        this.parts = parts;
        this.commits = commits;
        this.owner = owner;
    }

    public void started() {
        savesOfStart = commits.count();
    }

    /** A timer counts only if it saves something, and a call only if it is not refused. */
    void count(Work work, Work.Admission admission) {
        if (work.kind().isStored() || (work.kind() != WorkKind.TIMER && admission != Work.Admission.SKIPPED)) {
            taken = Math.min(2, taken + 1);
        }
    }

    /** Whether a message has created the child, and this call is all that has happened since the start. */
    boolean isOnly(Work work) {
        return taken == 1
                && work.delivery() != null
                && work.kind().isSent()
                && parts.child().isDurable()
                && commits.count() == savesOfStart
                && isOfNewChild();
    }

    /** Whether a message has created the child, and this is its first instance. */
    public boolean isOfNewChild() {
        ProcessOwner host = parts.owner();
        return host.isFirst(parts.name(), parts.link().incarnation()) && host.wasCreatedOnDemand(parts.name());
    }

    boolean isOnlyOfTenant(Work work) {
        return owner.exists() && isOnly(work);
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

    void removeChild(Work work, @Nullable Throwable failure) {
        Throwable cause = failure != null ? failure : new SupervisorException("its first call has had no effect");
        removeChild(cause);
        work.notSaved(cause);
        work.finished();
    }

    /** Ends the instance as after a rollback, so that {@code onStop} does not take this for a termination. */
    public void removeChild(Throwable cause) {
        parts.ending().end(cause, new InstanceEnd(InstanceEnd.Kind.CREATED_IN_VAIN, InstanceEnd.Warning.NONE));
    }
}
