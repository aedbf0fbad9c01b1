package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.Attempt;
import io.github.distributedsupervisor.internal.turn.rules.TransactionOutcome;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Calls a listener for an {@link Attempt} at an event, or for a batch of them, on the calling thread.
 * It needs no reader. Any thread.
 *
 * @param isLent whether another node has chosen the events, and gets back those that this one cannot read
 */
record ListenerCall(
        ListenerParts parts, Function<Runnable, Ticket> lastChances, RunningMethods methods, boolean isLent) {

    /** Other nodes send it by its name. */
    enum Result {
        /** Its method has returned, and its row is still to be deleted. */
        FINISHED,
        /** Its method has returned, and its row is deleted. */
        DELETED,
        /** Its row was gone or withdrawn, so its method was not called. */
        SKIPPED,
        NO_LONGER_DUE,
        DUE_AGAIN,
        /** Its row is as before, and it must be tried alone. */
        BATCH_FAILED,
        /** Its batch has asked for a retry. Its row has the delay, unless it is the {@linkplain EventBatches#scoutOf scout}. */
        BATCH_PUT_OFF,
        /** The borrowing node cannot read it or take its batch, probably because it runs another version. It has saved no failure. */
        UNFIT,
        /** A stop or an outage has come in between. */
        UNCHANGED;

        static Result of(Attempt.Row row) {
            return row == Attempt.Row.DUE ? DUE_AGAIN : NO_LONGER_DUE;
        }
    }

    private static final Logger LOG = LogText.logger(ListenerCall.class);

    /** A wait for a place looks this often whether the listener is stopping, and ends after a minute. */
    private static final long LOOK_MILLIS = 100;

    private static final int MAX_LOOKS = 600;

    /**
     * Makes the attempt.
     *
     * @param suspected whether it may have been running when the last host was lost
     * @param place what it has got at the gate of the pool; null if it needs none
     */
    Result run(List<StoredMessage> events, boolean suspected, @Nullable Ticket place) {
        if (events.size() > Math.max(1, parts.listener().batchSize())) {
            return Result.UNFIT; // the version of the lending node has larger batches
        }
        return events.size() == 1 ? runAlone(events.get(0), suspected, place) : runBatch(events);
    }

    private Result runAlone(StoredMessage beginning, boolean suspected, @Nullable Ticket place) {
        StoredMessage event = parts.table().events().whole(beginning);
        if (event == null) {
            return Result.SKIPPED;
        }
        Attempt attempt = new Attempt(parts, parts.services(), parts.transactions(), event, suspected);
        if (!attempt.followsLoss()) {
            return deliver(List.of(attempt));
        }
        return attempt.isLastChance() ? lastChance(attempt, place) : afterLoss(attempt);
    }

    /** Calls the method once for several small events that {@link EventBatches} has chosen. The result holds for each. */
    private Result runBatch(List<StoredMessage> events) {
        return deliver(events.stream()
                .map(event -> new Attempt(parts, parts.services(), parts.transactions(), event, false))
                .toList());
    }

    /** Such an event is deleted at once, so that the next loss does not count against it. */
    private Result afterLoss(Attempt attempt) {
        Result result = attempt.announce() == Attempt.Row.DUE ? deliver(List.of(attempt)) : Result.NO_LONGER_DUE;
        if (result != Result.FINISHED) {
            return result;
        }
        parts.table().events().delete(List.of(attempt.message()));
        return Result.DELETED;
    }

    /** It gives up its place meanwhile, because a message that has the last chance may need that. */
    private Result lastChance(Attempt attempt, @Nullable Ticket place) {
        Ticket alone = lastChances.apply(() -> {});
        try {
            boolean givesUp = !alone.acquire() && place != null && place.isGranted();
            if (givesUp) {
                Objects.requireNonNull(place).release();
            }
            return await(alone) && (!givesUp || await(Objects.requireNonNull(place)))
                    ? afterLoss(attempt)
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

    private Result deliver(List<Attempt> chosen) {
        Attempt first = chosen.get(0);
        List<Attempt> attempts = new ArrayList<>();
        List<Object> values = new ArrayList<>();
        try {
            for (Attempt attempt : chosen) {
                Object value = valueOf(attempt);
                if (!attempt.isWithdrawn()) {
                    attempts.add(attempt);
                    values.add(value);
                }
            }
            if (attempts.isEmpty()) {
                return Result.SKIPPED;
            }
            first = attempts.get(0);
            first.enter(parts.services().calls().contexts(), attempts);
        } catch (IOException | RuntimeException | LinkageError e) {
            if (isLent) {
                return Result.UNFIT;
            }
            return chosen.size() > 1 ? Result.BATCH_FAILED : Result.of(first.putOff(LogText.explain(e)));
        }
        try {
            long scout =
                    EventBatches.scoutOf(chosen.stream().map(Attempt::message).toList());
            return call(attempts, scout, parts.listener().batchSize() > 0 ? new ArrayList<>(values) : values.get(0));
        } finally {
            first.leave();
        }
    }

    private Object valueOf(Attempt attempt) throws IOException {
        @Nullable Object[] values = attempt.read();
        Method method = parts.listener().method();
        if (values.length != 1 || !parts.listener().eventClass().isInstance(values[0])) {
            throw new IllegalArgumentException("it was saved for "
                    + attempt.content().signature() + ", and does not fit " + method
                    + ". Deploy a version that takes it, or discard it");
        }
        return Objects.requireNonNull(values[0]);
    }

    private Result call(List<Attempt> attempts, long scout, Object value) {
        Object bean = parts.listener().bean();
        RunningMethods.Call running = parts.services().permit().getAsBoolean() ? methods.enter() : null;
        if (running == null) {
            return Result.UNCHANGED; // another node may have the listener
        }
        ListenerMethod method = new ListenerMethod(parts, attempts, running);
        TransactionOutcome outcome;
        try {
            observe(attempts);
            outcome = method.run(bean, value);
            if (outcome.failure() == null && !hasTakenEffect(outcome)) {
                attempts.forEach(Attempt::endedInRollback);
            } else {
                attempts.forEach(attempt -> attempt.ended(outcome.failure()));
            }
        } finally {
            methods.leave(running);
        }
        boolean committed = outcome.stage() == TransactionOutcome.Stage.COMMITTED;
        if (hasTakenEffect(outcome)) {
            parts.type().handled().add(attempts.size());
            return committed ? Result.DELETED : Result.FINISHED;
        }
        if (running.interruption() == RunningMethods.Interruption.STOP) {
            LOG.warn(
                    "{} was interrupted by a stop, so its event {} is going to run again",
                    parts.subject(),
                    attempts.get(0).message().id());
            return Result.UNCHANGED;
        }
        return parts.host().outage() != null ? Result.UNCHANGED : failed(attempts, scout, method.failureOf(outcome));
    }

    private static boolean hasTakenEffect(TransactionOutcome outcome) {
        return outcome.stage() == TransactionOutcome.Stage.COMMITTED
                || (outcome.transaction() == null && outcome.failure() == null);
    }

    /** Each event has its own observation, and the method runs in that of the first. */
    private void observe(List<Attempt> attempts) {
        for (int i = attempts.size() - 1; i >= 0; i--) {
            Attempt attempt = attempts.get(i);
            attempt.observe(
                    new Object[] {attempt.content().signature()},
                    MessageTable.typeOf(parts.name()),
                    parts.incarnation());
            if (i > 0) {
                attempt.leave();
            }
        }
    }

    private Result failed(List<Attempt> attempts, long scout, Attempt.Failure failure) {
        Throwable thrown = failure.thrown();
        try {
            boolean crashed = failure.end() == TurnRules.End.CRASH;
            if (attempts.size() == 1) {
                Attempt only = attempts.get(0);
                return Result.of(crashed ? only.failedUnexpectedly(failure) : only.failed(failure, true));
            }
            if (crashed && thrown != null) {
                parts.reportUnsaved(thrown);
            }
            return failure.end() == TurnRules.End.RETRY_LATER && Attempt.retryTogether(attempts, scout, failure)
                    ? Result.BATCH_PUT_OFF
                    : Result.BATCH_FAILED;
        } finally {
            Optional.ofNullable(FatalError.of(thrown))
                    .ifPresent(parts.services().fatal());
        }
    }
}
