package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Condition;
import io.github.distributedsupervisor.internal.records.Outcome;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * An operator's change to the record of a child that no node runs. This node makes the compare-and-set itself. All steps share the start timeout. Runs on the thread of the caller.
 */
final class DirectChange {

    private static final long PAUSE_MILLIS = 50;

    private final DefaultSupervisor.Parts parts;
    private final NodeContext context;
    private final String name;
    private final String what;
    private final long deadline;

    /** @param what names the change in a message, such as "the purge" */
    DirectChange(DefaultSupervisor.Parts parts, String name, String what) {
        parts.coordinators().requireOpen();
        parts.directory().requireAccess();
        if (parts.directory().isStopped() && parts.node().onlySends()) { // nobody would confirm its change
            throw new NodeUnavailableException(what + " needs a node whose application context is running");
        }
        this.parts = parts;
        this.context = parts.context();
        this.name = name;
        this.what = what;
        this.deadline = Time.SYSTEM.millis() + context.settings().startTimeout().toMillis();
    }

    @Nullable
    ChildRecord read() {
        return await(context.lookup().readWithState(name));
    }

    /** Fails on a node that is cut off without knowing it. */
    @Nullable
    ChildRecord confirmedRead() {
        return await(parts.keeper().confirmedRead(() -> context.lookup().readWithState(name)));
    }

    Outcome write(ChildRecord expected, ChildRecord update) {
        return await(context.claims().compareAndSet(expected, update, Condition.NONE));
    }

    /**
     * Waits until the store has this record or a later one, and no other node can undo it.
     *
     * @param stored whether the store is known to have it
     */
    void confirm(ChildRecord record, boolean stored) {
        boolean inStore =
                stored || (context.saves().isStored() && await(context.saves().whenStored(record)));
        await(context.saves().whenConfirmed(inStore, parts.host()::confirmation));
    }

    /** Waits before another attempt, or fails with this reason when the time is over. */
    void pause(String why) {
        if (Time.SYSTEM.millis() + 2 * PAUSE_MILLIS >= deadline) {
            throw tooLate(why);
        }
        await(parts.threads().timer().within(PAUSE_MILLIS, new CompletableFuture<>()));
    }

    <T extends @Nullable Object> T await(CompletableFuture<T> future) {
        long left = Math.max(1, deadline - Time.SYSTEM.millis());
        try {
            return DefaultSupervisor.join(
                    parts.threads().timer().limit(parts.coordinators().untilClosed(future), left));
        } catch (SupervisorException e) {
            throw e.getCause() instanceof TimeoutException ? tooLate("the cluster or its store does not answer") : e;
        }
    }

    ChildUnavailableException tooLate(String why) {
        String problem = context.upkeep().storeReport().problem();
        return parts.coordinators()
                .tooLate(
                        what + " of child '" + EntityName.readable(name) + "'",
                        problem == null ? why : why + ": " + problem);
    }
}
