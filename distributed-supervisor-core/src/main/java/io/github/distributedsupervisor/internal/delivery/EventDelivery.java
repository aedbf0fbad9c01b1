package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.FailedAttempt;
import io.github.distributedsupervisor.internal.turn.ProcessServices;
import io.github.distributedsupervisor.internal.turn.Reception;
import io.github.distributedsupervisor.internal.turn.TurnRules;
import io.github.distributedsupervisor.internal.turn.transactions.EventRows;
import io.github.distributedsupervisor.internal.turn.transactions.Gate.Ticket;
import io.github.distributedsupervisor.internal.turn.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.turn.transactions.RetryRules;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Makes one attempt at an event, on the calling thread, and saves its failure by the rules of messages. Any thread. */
final class EventDelivery {

    enum Result {
        /** Its method has returned, and its row is still to be deleted. */
        FINISHED,
        NO_LONGER_DUE,
        DUE_AGAIN,
        /** A stop or an outage has come in between. */
        UNCHANGED
    }

    private static final Logger LOG = LogText.logger(EventDelivery.class);

    /** A wait for a place looks this often whether the listener is stopping, and ends after a minute. */
    private static final long LOOK_MILLIS = 100;

    private static final int MAX_LOOKS = 600;

    private final ListenerParts parts;
    private final ProcessServices services;
    private final EventRows rows;
    private final Reception reception;
    private final RunningMethods methods;

    EventDelivery(ListenerParts parts, Reception reception, RunningMethods methods) {
        this.parts = parts;
        this.services = parts.services();
        this.rows = parts.table().events();
        this.reception = reception;
        this.methods = methods;
    }

    /**
     * Makes the attempt.
     *
     * @param suspected whether it may have been running when the last host was lost
     * @param place what it has got at the gate of the pool; null if it needs none
     */
    Result attempt(StoredMessage beginning, boolean suspected, @Nullable Ticket place) {
        StoredMessage event = rows.whole(beginning);
        if (event == null) {
            return Result.NO_LONGER_DUE;
        }
        int losses = suspected || event.failure() != null ? rulesFor(event).losses(suspected) : 0;
        if (losses == 0) {
            return deliver(event, 0);
        }
        return losses == RetryRules.MOST_LOSSES - 1 ? lastChance(event, losses, place) : afterLoss(event, losses);
    }

    /** Such an event is deleted at once, so that the next loss does not count against it. */
    private Result afterLoss(StoredMessage event, int losses) {
        Result noted = note(event, rulesFor(event).beforeAttempt(losses), losses > 1);
        Result result = noted == Result.DUE_AGAIN ? deliver(event, losses) : noted;
        if (result != Result.FINISHED) {
            return result;
        }
        rows.delete(List.of(event));
        return Result.NO_LONGER_DUE;
    }

    /** It gives up its place meanwhile, because a message that has the last chance may need that. */
    private Result lastChance(StoredMessage event, int losses, @Nullable Ticket place) {
        Ticket alone = reception.lastChance(() -> {});
        try {
            boolean givesUp = !alone.acquire() && place != null && place.isGranted();
            if (givesUp) {
                Objects.requireNonNull(place).release();
            }
            return await(alone) && (!givesUp || await(Objects.requireNonNull(place)))
                    ? afterLoss(event, losses)
                    : Result.UNCHANGED;
        } catch (InterruptedException e) {
            return Result.UNCHANGED;
        } finally {
            alone.release();
        }
    }

    private boolean await(Ticket ticket) throws InterruptedException {
        for (int i = 0; i < MAX_LOOKS && !methods.isClosed(); i++) {
            if (ticket.await(LOOK_MILLIS)) {
                return true;
            }
        }
        return false;
    }

    private Result deliver(StoredMessage event, int losses) {
        MessageContent content;
        Object value;
        Runnable leaveContext;
        try {
            content = MessageContent.of(event.content());
            value = valueIn(content);
            leaveContext = services.calls().contexts().restore(content.headers());
        } catch (IOException | RuntimeException | LinkageError e) {
            return note(event, rulesFor(event).untried(LogText.explain(e)), true);
        }
        try {
            return run(event, new EventCall(parts, event, content, value), losses);
        } finally {
            leaveContext.run();
        }
    }

    private Object valueIn(MessageContent content) {
        @Nullable Object[] values = content.decode(services.codec());
        Method method = parts.listener().method();
        if (values.length != 1 || !method.getParameterTypes()[0].isInstance(values[0])) {
            throw new IllegalArgumentException("it was saved for " + content.signature() + ", and does not fit "
                    + method + ". Deploy a version that takes it, or discard it");
        }
        return Objects.requireNonNull(values[0]);
    }

    private Result run(StoredMessage event, EventCall call, int losses) {
        RunningMethods.Call running = services.permit().getAsBoolean() ? methods.enter() : null;
        if (running == null) {
            return Result.UNCHANGED; // another node may have the listener
        }
        Throwable failure;
        try {
            failure = call.run(running);
        } finally {
            methods.leave(running);
        }
        if (call.stage() == EventCall.Stage.COMMITTED) {
            parts.type().handled().increment();
            return Result.NO_LONGER_DUE;
        }
        if (call.stage() == EventCall.Stage.WITHOUT_TRANSACTION && failure == null) {
            parts.type().handled().increment();
            return Result.FINISHED;
        }
        if (running.interruption() == RunningMethods.Interruption.STOP) {
            LOG.warn(
                    "{} was interrupted by a stop, so its event {} is going to run again", parts.subject(), event.id());
            return Result.UNCHANGED;
        }
        return parts.host().outage() != null ? Result.UNCHANGED : failed(event, call.failed(failure), losses);
    }

    private Result failed(StoredMessage event, FailedAttempt attempt, int losses) {
        Throwable failure = attempt.failure();
        try {
            if (failure != null && attempt.end() == TurnRules.End.CRASH) {
                parts.host().workFailed(parts.name(), parts.subject() + " has failed", failure);
            }
            return note(event, attempt.excusedBy(parts.transactions()).next(rulesFor(event), losses), true);
        } finally {
            Optional.ofNullable(FatalError.of(failure)).ifPresent(services.fatal());
        }
    }

    private RetryRules rulesFor(StoredMessage event) {
        return RetryRules.of(event, parts.table(), parts.time());
    }

    private Result note(StoredMessage event, MessageFailure failure, boolean reports) {
        long now = parts.time().epochMillis();
        if (!rows.putOff(event, failure, now)) {
            return Result.NO_LONGER_DUE;
        }
        if (reports) {
            parts.host().eventFailed(MessageContent.describeEvent(event, failure, services.codec(), parts.listener()));
        }
        return failure.dueAt(now) == 0 ? Result.DUE_AGAIN : Result.NO_LONGER_DUE;
    }
}
