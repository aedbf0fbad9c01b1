package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.Permits;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets a transactional child wait without a thread: for its earlier saves, and then for its share of the connections.
 * Used on the child's thread only, except where noted.
 */
final class TransactionQueue {

    private static final Logger LOG = LogText.logger(TransactionQueue.class);
    private static final long PAUSE_MILLIS = 500;
    private static final long FINISH_MILLIS = 2_000;

    /** After so many calls, a message or run that is next in its queue stays there, so that calls cannot starve it. */
    private static final int MAX_OVERTAKES = 100;

    /** Then calls overtake it again, because the work that has the connections may hang. */
    private static final long AHEAD_MILLIS = 1_000;

    private final InstanceParts parts;
    private volatile boolean waits;

    /** Null when the child has none. */
    private Permits.@Nullable Permit held;

    /** Null unless a message or run waits for a connection. */
    private volatile @Nullable Request request;

    /** The request of each group that a call has overtaken. Its work asks with it again, and so keeps its place. */
    private final List<Permits.Permit> overtaken = new ArrayList<>();

    private enum Place {
        OVERTAKABLE,
        /** No call may overtake it. */
        AHEAD
    }

    private record Request(Permits.Permit permit, Place place) {}

    TransactionQueue(InstanceParts parts) {
        this.parts = parts;
    }

    /** Whether the child takes no turn until it is woken. Can be called on any thread. */
    boolean waits() {
        return waits;
    }

    /** @param needed null for a turn without a transaction */
    boolean passes(@Nullable Permits needed, String group) {
        if (held != null && !held.serves(needed, group)) {
            release();
        }
        if (needed == null) {
            return true;
        }
        CompletableFuture<?> written = parts.owner().hold().thenAcceptAsync(HeldRecord::release, Runnable::run);
        if (!written.isDone() || written.isCompletedExceptionally()) {
            release();
            waits = true; // for ever if the instance was replaced
            var unused = written.thenRunAsync(() -> goOn(null), Runnable::run);
        } else if (held == null) {
            acquire(needed, group);
        }
        return !waits;
    }

    private void acquire(Permits needed, String group) {
        Permits.Permit earlier = takeOvertaken(needed, group);
        Permits.Permit permit = earlier != null ? earlier : needed.permit(group, this::goOn);
        waits = !permit.acquire();
        held = waits ? null : permit;
        if (!waits || group.equals(Permits.CALLS)) {
            return;
        }
        if (permit.withdrawals() >= MAX_OVERTAKES && permit.isNext()) {
            request = new Request(permit, Place.AHEAD);
            parts.services().timer().after(AHEAD_MILLIS, () -> parts.thread().order(() -> endLead(permit)));
        } else {
            request = new Request(permit, Place.OVERTAKABLE);
        }
    }

    private void endLead(Permits.Permit permit) {
        if (new Request(permit, Place.AHEAD).equals(request)) {
            permit.forgetWithdrawals();
            request = new Request(permit, Place.OVERTAKABLE);
        }
    }

    private Permits.@Nullable Permit overtakable() {
        Request current = request;
        return current != null && current.place() == Place.OVERTAKABLE ? current.permit() : null;
    }

    private Permits.@Nullable Permit takeOvertaken(Permits needed, String group) {
        for (int i = 0; i < overtaken.size(); i++) {
            if (overtaken.get(i).isFor(needed, group)) {
                return overtaken.remove(i);
            }
        }
        return null;
    }

    /** Whether a message or run waits for a connection, and would let a call go first. Can be called on any thread. */
    boolean canGiveWay() {
        Permits.Permit permit = overtakable();
        return permit != null && !permit.isGranted();
    }

    /** Ends such a wait. Returns false if there is none. */
    boolean giveWay() {
        Permits.Permit permit = overtakable();
        if (permit == null || !permit.withdraw()) {
            return false;
        }
        overtaken.add(permit);
        request = null;
        waits = false;
        return true;
    }

    /**
     * Waits on this thread, because the method has run. It goes on without a permit after a while: those that have one may
     * wait for this thread.
     */
    void awaitToFinish(Permits needed) {
        CompletableFuture<Boolean> granted = new CompletableFuture<>();
        held = needed.permit(Permits.FINISHING, permit -> granted.complete(true));
        try {
            if (!held.acquire()) {
                granted.get(FINISH_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("child '{}' commits without a permit", parts.name(), e);
        }
    }

    /** Keeps a message that was put back from being tried again at once. */
    void pause() {
        waits = true;
        parts.services().timer().after(PAUSE_MILLIS, () -> goOn(null));
    }

    /** Can be called on any thread. */
    private void goOn(Permits.@Nullable Permit granted) {
        parts.thread().order(() -> {
            held = granted;
            request = null;
            waits = false;
        });
    }

    /** Called after each turn, and when the child gives its thread back without having used its permit. */
    void release() {
        Permits.Permit given = held;
        held = null;
        if (given != null) {
            given.release();
        }
    }
}
