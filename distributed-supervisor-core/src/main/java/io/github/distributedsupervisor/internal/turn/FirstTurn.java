package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import org.jspecify.annotations.Nullable;

/**
 * Removes a child that a call or a durable message has created in vain, with what its {@code onStart} has saved. One that was started explicitly stays.
 * Used on the child's thread only.
 *
 * <p>The retry of a call to a child that has ended must not leave a new one behind, whose reminders would run.
 */
public final class FirstTurn {

    private final InstanceParts parts;
    private final Commits commits;

    /** How many messages and runs it has taken, up to two. */
    private int taken;

    private long savesOfStart;

    FirstTurn(InstanceParts parts, Commits commits) {
        this.parts = parts;
        this.commits = commits;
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
