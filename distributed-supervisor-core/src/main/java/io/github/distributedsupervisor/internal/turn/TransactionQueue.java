package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Lets a transactional child wait without a thread: for its earlier saves, and then for its share of the connections.
 * Used on the child's thread only, except where noted.
 */
public final class TransactionQueue {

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
    private @Nullable Ticket held;

    /** Null unless the child waits for a connection. */
    private volatile @Nullable Request request;

    /** The request of each group that a call has overtaken. Its work asks with that ticket again, and so keeps its place. */
    private final List<Request> overtaken = new ArrayList<>();

    private Waiting waiting = Waiting.NOTHING;

    /** The kind of work that waits for its transaction. A timer must not come first, or it would lose its place. */
    public enum Waiting {
        NOTHING,
        MESSAGE,
        DURABLE_MESSAGE
    }

    private enum Place {
        OVERTAKABLE,
        /** No call may overtake it. */
        AHEAD
    }

    private record Request(Ticket ticket, Place place, int overtakes) {}

    TransactionQueue(InstanceParts parts) {
        this.parts = parts;
    }

    /** Whether the child takes no turn until it is woken. Can be called on any thread. */
    public boolean waits() {
        return waits;
    }

    public Waiting waiting() {
        return waiting;
    }

    /**
     * Whether a turn may begin now. Otherwise its work is put back, and the child is woken when it may.
     *
     * @param needed null for a turn without a transaction
     */
    boolean admits(Work work, @Nullable FairShareGate needed) {
        if (passes(needed, groupOf(work))) {
            waiting = Waiting.NOTHING;
            return true;
        }
        work.putBack();
        waiting = work.kind() == WorkKind.MESSAGE
                ? Waiting.DURABLE_MESSAGE
                : work.delivery() != null ? Waiting.MESSAGE : Waiting.NOTHING;
        return false;
    }

    /** Gives the messages and the runs of each type their own groups, so that no call queues behind their retries. */
    private Group groupOf(Work work) {
        return switch (work.kind()) {
            case MESSAGE -> Group.ofTurns(MessageTable.typeOf(parts.name()));
            case RUN -> Group.ofTurns("~runs of " + parts.child().maker.type());
            default -> Group.CALLS;
        };
    }

    private boolean passes(@Nullable FairShareGate needed, Group group) {
        if (held != null && !held.serves(needed, group)) {
            release();
        }
        if (needed == null) {
            return true;
        }
        CompletableFuture<?> written = parts.link().hold().thenAcceptAsync(HeldRecord::release, Runnable::run);
        if (!written.isDone() || written.isCompletedExceptionally()) {
            release();
            waits = true; // for ever if the instance was replaced
            var unused = written.thenRunAsync(() -> goOn(null), Runnable::run);
        } else if (held == null) {
            acquire(needed, group);
        }
        return !waits;
    }

    private void acquire(FairShareGate needed, Group group) {
        Request earlier = takeOvertaken(needed, group);
        Ticket ticket = earlier != null ? earlier.ticket() : needed.ticket(group, this::goOn);
        waits = !ticket.acquire();
        held = waits ? null : ticket;
        if (!waits) {
            return;
        }
        int overtakes = earlier != null ? earlier.overtakes() : 0;
        if (group.equals(Group.CALLS)) {
            request = new Request(ticket, Place.AHEAD, overtakes);
        } else if (overtakes >= MAX_OVERTAKES && ticket.isNext()) {
            Request ahead = new Request(ticket, Place.AHEAD, overtakes);
            request = ahead;
            parts.services().timer().after(AHEAD_MILLIS, () -> parts.thread().order(() -> endLead(ahead)));
        } else {
            request = new Request(ticket, Place.OVERTAKABLE, overtakes);
        }
    }

    private void endLead(Request ahead) {
        if (ahead.equals(request)) {
            request = new Request(ahead.ticket(), Place.OVERTAKABLE, 0);
        }
    }

    private @Nullable Request overtakable() {
        Request current = request;
        return current != null && current.place() == Place.OVERTAKABLE ? current : null;
    }

    private @Nullable Request takeOvertaken(FairShareGate needed, Group group) {
        for (int i = 0; i < overtaken.size(); i++) {
            if (overtaken.get(i).ticket().isFor(needed, group)) {
                return overtaken.remove(i);
            }
        }
        return null;
    }

    /** Whether a message or run waits for a connection, and would let a call go first. Can be called on any thread. */
    public boolean canGiveWay() {
        Request asked = overtakable();
        return asked != null && !asked.ticket().isGranted();
    }

    /** Ends such a wait, so that the child can take a call. Returns false if there is none. */
    public boolean giveWay() {
        Request asked = overtakable();
        if (asked == null || !asked.ticket().withdraw()) {
            return false;
        }
        overtaken.add(new Request(asked.ticket(), asked.place(), asked.overtakes() + 1));
        waiting = Waiting.MESSAGE;
        request = null;
        waits = false;
        return true;
    }

    /**
     * Waits on this thread, because the method has run. It goes on without a place after a while: those that have one may
     * wait for this thread.
     */
    void awaitToFinish(FairShareGate needed) {
        release(); // a receipt or advice may have kept the method from its own transaction
        held = needed.ticket(Group.FINISHING);
        try {
            if (!held.await(FINISH_MILLIS)) {
                LOG.debug("child '{}' commits without a place", parts.name());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Keeps a message that was put back from being tried again at once. */
    void pause() {
        waits = true;
        parts.services().timer().after(PAUSE_MILLIS, () -> goOn(null));
    }

    /** Can be called on any thread. */
    private void goOn(@Nullable Ticket granted) {
        parts.thread().order(() -> {
            held = granted;
            request = null;
            waits = false;
        });
    }

    /** Ends the wait of an instance that is over, because the gate may outlive its node. Can be called on any thread. */
    public void withdraw() {
        Request asked = request;
        if (asked != null) {
            asked.ticket().withdraw();
        }
    }

    /** Called after each turn, and when the child gives its thread back without having used its place. */
    public void release() {
        Ticket given = held;
        held = null;
        if (given != null) {
            given.release();
        }
    }
}
