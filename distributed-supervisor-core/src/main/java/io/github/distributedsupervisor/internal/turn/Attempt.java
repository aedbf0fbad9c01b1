package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.MessageFailure;
import io.github.distributedsupervisor.internal.bridge.Numbered;
import io.github.distributedsupervisor.internal.bridge.RetryRules;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.bridge.Transaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.HandledNames;
import io.github.distributedsupervisor.internal.calls.content.MdcHeader;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.ChildKind;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One attempt at a durable message or event. A reader chooses the row, and {@code MessageTurn} or {@code ListenerCall}
 * runs the method. All else is here, in the order of its steps. Used by one thread at a time.
 */
public final class Attempt implements Numbered {

    private static final String ASKED_FOR_ROLLBACK = "its method has asked for a rollback";

    /** The child or listener that the row belongs to. */
    public interface Receiver {

        /** Writes a failure into the row. Returns false when that has not happened. */
        boolean save(StoredMessage message, MessageFailure failure);

        /**
         * Tells operators of a failure that is saved.
         *
         * @param unexpected the exception whose stack trace belongs into the same warning; null for none
         */
        void report(StoredMessage message, MessageFailure failure, @Nullable Throwable unexpected);

        /** Logs an unexpected exception of which the row has no note. */
        void reportUnsaved(Throwable unexpected);
    }

    /** What the row says after a failure. */
    public enum Row {
        /** It is gone, or another instance has its receiver. */
        NOT_SAVED,
        DUE,
        /** It waits for its retry, or is a dead letter. */
        WAITS,
        SET_ASIDE
    }

    private final Receiver receiver;
    private final ProcessServices services;
    private final Transactions transactions;
    private final StoredMessage message;
    private final int losses;
    private final long beganAt;

    private @Nullable MessageContent content;
    private @Nullable Throwable unlogged;
    private Runnable leaveContext = () -> {};
    private MessageObserver.@Nullable Handling observer;

    /** Null unless its row has a name. Known after {@link #read}. */
    private @Nullable OwnName ownName;

    /** @param hostWasLost whether an attempt at this row may have been running when the receiver lost its host */
    public Attempt(
            Receiver receiver,
            ProcessServices services,
            Transactions transactions,
            StoredMessage message,
            boolean hostWasLost) {
        this.receiver = receiver;
        this.services = services;
        this.transactions = transactions;
        this.message = message;
        this.beganAt = services.time().epochMillis();
        this.losses = hostWasLost || message.failure() != null ? rules().losses(hostWasLost) : 0;
    }

    public StoredMessage message() {
        return message;
    }

    @Override
    public int number() {
        return RetryRules.failedAttempts(message.failure()) + 1;
    }

    @Override
    public boolean isLast() {
        return rules().isLast(beganAt);
    }

    // ---- before the method

    /** Whether a node was lost during an earlier attempt. Then this one must be {@link #announce announced}. */
    public boolean followsLoss() {
        return losses > 0;
    }

    /** Whether it must hold {@link Reception#lastChance}. */
    public boolean isLastChance() {
        return NodeKillers.hasLastChance(losses);
    }

    /** Notes the attempt in advance, because nobody may be left to do that afterwards. It may begin if its row is due. */
    public Row announce() {
        return note(uncounted(rules().beforeAttempt(losses)), NodeKillers.isSuspect(losses));
    }

    /** Returns the arguments. Runs user code. */
    public @Nullable Object[] read() throws IOException {
        content = MessageContent.of(message.content());
        String name = content.headers().get(MessageContent.NAME);
        ownName = name == null
                ? null
                : new OwnName(
                        name,
                        () -> Objects.requireNonNull(transactions.messages())
                                .isWithdrawn(message, name, services.time().epochMillis()));
        return content.decode(services.codec());
    }

    /** Whether the row was replaced or cancelled, and is deleted now. Follows {@link #read}, and comes just before the method. */
    public boolean isWithdrawn() {
        return isWithdrawn(content().headers().get(MessageContent.NAME));
    }

    private boolean isWithdrawn(@Nullable String name) {
        return name != null
                && Objects.requireNonNull(transactions.messages())
                        .dropIfWithdrawn(message, name, services.time().epochMillis());
    }

    /** A row that was withdrawn during its attempt must not hold back others. If this fails, its next attempt finds out. */
    private boolean wasWithdrawnMeanwhile() {
        try {
            Map<String, String> headers = MessageContent.headersOf(message);
            return headers != null && isWithdrawn(headers.get(MessageContent.NAME));
        } catch (RuntimeException e) {
            return false;
        }
    }

    /** Known after {@link #read}. */
    public MessageContent content() {
        return Objects.requireNonNull(content);
    }

    /**
     * Gives this thread the context that the senders have in common, and the names of their rows, until {@link #leave}.
     *
     * @param call the attempts that share the call of the method, including this one
     */
    public void enter(CallerContexts contexts, List<Attempt> call) {
        List<Map<String, String>> headers =
                call.stream().map(each -> each.content().headers()).toList();
        Map<String, String> common = new MdcHeader(services.codec()).sharedBy(headers);
        new UserHeader(services.codec()).addOldest(headers, common);
        HandledNames.together(call.stream().map(Attempt::names).toList()).addTo(common);
        Runnable leaveSenders = contexts.restore(common);
        Runnable leaveNames = OwnName.enter(ownNames(call));
        leaveContext = () -> {
            leaveNames.run();
            leaveSenders.run();
        };
    }

    private static List<OwnName> ownNames(List<Attempt> attempts) {
        return attempts.stream()
                .map(each -> each.ownName)
                .filter(Objects::nonNull)
                .toList();
    }

    /** The clock of this node may be behind the due time. */
    private HandledNames names() {
        return HandledNames.of(content().headers(), Math.max(beganAt, message.dueSince()));
    }

    /** Begins the meters and the trace, until {@link #ended}. The call begins with its signature. */
    public void observe(@Nullable Object[] call, String type, long incarnation) {
        Observing observing = services.observing();
        if (observing != null) {
            observer = observing.handling(message.receiver(), content().headers(), call, type, incarnation);
        }
    }

    // ---- in the transaction

    /**
     * Lets a transaction commit only together with the deletion of the rows, so that its effect happens once. The names are settled
     * first, because another connection does that, and would wait for a deleted row.
     */
    public static void deleteIn(Transaction transaction, List<Attempt> attempts) {
        List<OwnName> names = ownNames(attempts);
        names.forEach(OwnName::checkBeforeCommit);
        for (Attempt each : attempts) {
            if (!transaction.delete(each.message)) {
                throw new NotCommittedException("its durable message was delivered or discarded meanwhile");
            }
        }
        names.forEach(OwnName::rowDeleted);
    }

    // ---- after the method

    public void ended(@Nullable Throwable failure) {
        if (observer != null) {
            observer.ended(failure);
        }
    }

    /** Its method has returned, but has asked for a rollback, so the observer must not count a success. */
    public void endedInRollback() {
        ended(new RollbackOnlyException());
    }

    /** Its name is the tag {@code error} of the meters. */
    private static final class RollbackOnlyException extends RuntimeException {

        RollbackOnlyException() {
            super(ASKED_FOR_ROLLBACK, null, false, false);
        }
    }

    /** The method cannot run here, but may after a deployment. This uses up no attempt. */
    public Row putOff(String cause) {
        return note(uncounted(rules().untried(cause)), true);
    }

    private MessageFailure uncounted(MessageFailure failure) {
        return RetryRules.counting(number() - 1, failure);
    }

    /** The receiver does not take the message. */
    public Row refuse(String cause) {
        return note(MessageFailure.refusal(message, cause), true);
    }

    /**
     * How an attempt has ended that has not taken effect.
     *
     * @param thrown null when the method has asked for a rollback
     * @param cheap whether all that it has done is certainly rolled back, and it has not run into a limit
     */
    public record Failure(End end, @Nullable Throwable thrown, String cause, boolean cheap) {

        /** Takes the cause from the text of the exception, which {@code more} continues. */
        public static Failure of(End end, @Nullable Throwable thrown, String more, boolean cheap) {
            return new Failure(
                    end, thrown, thrown == null ? ASKED_FOR_ROLLBACK : LogText.explain(thrown) + more, cheap);
        }
    }

    /**
     * Saves when the row is tried again, or that it is a dead letter or set aside.
     *
     * @param reportsRetry false when the failure is in the log already
     */
    public Row failed(Failure failure, boolean reportsRetry) {
        MessageFailure next = RetryRules.counting(number(), next(failure, rules()));
        return note(next, reportsRetry || next.status() == FailedMessage.Status.DEAD_LETTER);
    }

    /** Like {@link #failed}, for an unexpected exception that is not in the log yet. One warning has it, and what follows. */
    public Row failedUnexpectedly(Failure failure) {
        unlogged = failure.thrown();
        try {
            return failed(failure, true);
        } finally {
            if (unlogged != null) {
                receiver.reportUnsaved(unlogged);
            }
        }
    }

    /**
     * Saves that the method has asked to retry some events. They get one time, so that they come back together. An event that
     * is out of time must learn that in an attempt of its own, so nothing is saved then.
     *
     * @param scout the id of the event that is tried at once
     * @return whether it is saved
     */
    public static boolean retryTogether(List<Attempt> attempts, long scout, Failure failure) {
        if (attempts.stream().anyMatch(each -> each.rules().isOutOfTime(each.beganAt))) {
            return false;
        }
        RetryRules first = Collections.min(attempts, Comparator.comparingInt(Attempt::number))
                .rules();
        Duration delay = first.delayFor(askedBy(failure.thrown()));
        for (Attempt each : attempts) {
            RetryRules rules = new RetryRules(each.message, first.policy(), first.now());
            boolean scouts = each.message.id() == scout;
            MessageFailure next = scouts
                    ? rules.scouts(failure.cause(), delay)
                    : rules.retryLater(failure.cause(), delay, each.beganAt);
            each.note(RetryRules.counting(each.number(), next), !scouts);
        }
        return true;
    }

    private static @Nullable Duration askedBy(@Nullable Throwable thrown) {
        return thrown instanceof RetryLaterException later ? later.retryAfter().orElse(null) : null;
    }

    private MessageFailure next(Failure failure, RetryRules rules) {
        End end = failure.end();
        String cause = failure.cause();
        return switch (TurnRules.decide(ChildKind.TRANSACTIONAL, WorkKind.MESSAGE, end)
                .retry()) {
            case NO, SOON -> throw new IllegalArgumentException(end + " is no failure");
            case BACK_OFF -> backOff(failure, rules);
            case ATTEMPT -> end == End.FATAL_ERROR ? rules.failedFatally(losses, cause) : rules.crashed(cause);
            case SET_ASIDE ->
                failure.thrown() instanceof UncallableException
                        ? rules.untried(cause)
                        : MessageFailure.refusal(message, cause);
            case DEAD_LETTER -> rules.deadLetter(cause);
        };
    }

    /** A connection that could not write counts like none. */
    private MessageFailure backOff(Failure failure, RetryRules rules) {
        Throwable thrown = failure.thrown();
        if (failure.end() == End.RETRY_LATER) {
            return rules.retryLater(failure.cause(), askedBy(thrown), beganAt);
        }
        boolean notBegun = failure.end() == End.NO_TRANSACTION
                || (failure.end() != End.INTERRUPTION
                        && thrown != null
                        && transactions.causeOf(thrown) == Transactions.Cause.READ_ONLY);
        return notBegun ? rules.notBegun(failure.cause()) : rules.failedTransiently(failure.cause(), failure.cheap());
    }

    private RetryRules rules() {
        return RetryRules.of(message, Objects.requireNonNull(transactions.messages()), services.time());
    }

    private Row note(MessageFailure failure, boolean reports) {
        if (!receiver.save(message, failure)) {
            return Row.NOT_SAVED;
        }
        if (wasWithdrawnMeanwhile()) {
            return Row.SET_ASIDE;
        }
        if (reports) {
            receiver.report(message, failure, unlogged);
            unlogged = null;
        }
        if (failure.status() == FailedMessage.Status.REFUSED) {
            return Row.SET_ASIDE;
        }
        return failure.dueAt(services.time().epochMillis()) == 0 ? Row.DUE : Row.WAITS;
    }

    /** The thread leaves the attempt, which may end later. */
    public void leave() {
        try {
            if (observer != null) {
                observer.left();
            }
        } finally {
            leaveContext.run();
        }
    }
}
