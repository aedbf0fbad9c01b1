package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.calls.content.UncallableException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.TurnRules.WorkKind;
import io.github.distributedsupervisor.internal.turn.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.turn.transactions.RetryRules;
import io.github.distributedsupervisor.internal.turn.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to deliver a durable message. Its row is deleted with the commit of its turn. After any exception the turn
 * rolls back, and the row gets the failure instead.
 */
final class MessageTurn implements Work {

    private final InstanceParts parts;
    private final ProcessServices services;
    private final OnceCalls once;
    private final EntityOwner owner;
    private final OrderedReader inbox;
    private final StoredMessage message;
    private final int losses;
    private Stage stage = Stage.WAITING;

    /** Null until the turn has ended, and for a duplicate. */
    private @Nullable EndOfTurn turn;

    /** Null unless it has a request key. */
    private OnceCalls.@Nullable Begun receipt;

    /** Why this version of the application cannot handle it. A later one may. */
    private @Nullable Throwable unreadable;

    private enum Stage {
        WAITING,
        /** It is deleted without running, because its key is known, or an earlier child has sent it to itself. */
        DUPLICATE,
        IN_TRANSACTION,
        /** Its method may act on another system. */
        WITHOUT_TRANSACTION
    }

    // null if it cannot be handled here
    private @Nullable MessageContent content;
    private @Nullable Method method;
    private @Nullable Object[] call = {};

    private @Nullable Runnable leaveContext;
    private MessageObserver.@Nullable Handling observer;

    MessageTurn(InstanceParts parts, OnceCalls once, EntityOwner owner, OrderedReader inbox, StoredMessage message) {
        this.parts = parts;
        this.services = parts.services();
        this.once = once;
        this.owner = owner;
        this.inbox = inbox;
        this.message = message;
        this.losses = inbox.lossesOf(message);
        try {
            read();
        } catch (Throwable e) {
            parts.ending().reportIfFatal(e);
            unreadable = e;
        }
    }

    private void read() throws IOException {
        Child child = parts.child().get();
        Class<?> type = parts.child().classOf(child);
        MessageContent read = MessageContent.of(message.content());
        @Nullable Object[] arguments = read.decode(services.codec());
        Method found = ChildMethods.of(child.getClass()).findStored(read.signature(), arguments, type);
        if (found == null || found.getReturnType() != void.class) {
            throw new UncallableException(
                    type.getName() + " has no void method " + read.signature()
                            + " in its interfaces. Deploy a version that has"
                            + " it, or discard the message. If only its name has changed, put @FormerName on its successor",
                    null);
        }
        call = ChildMethods.storedCall(found, arguments);
        content = read;
        method = found;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.MESSAGE;
    }

    boolean hasRun() {
        return turn != null || unreadable != null;
    }

    boolean wasDuplicate() {
        return stage == Stage.DUPLICATE;
    }

    @Override
    public StoredMessage durableMessage() {
        return message;
    }

    String key() {
        return Objects.requireNonNull(content).key().toString();
    }

    @Override
    public @Nullable Method method() {
        return method;
    }

    @Override
    public void putBack() {
        inbox.putBack();
    }

    @Override
    public Admission admit() {
        if (MessageContent.isToItself(message) && !inbox.reception.life().equals(MessageContent.onlyFor(message))) {
            stage = Stage.DUPLICATE;
            return Admission.ANSWERED;
        }
        if (losses > 0 && content != null && !announceAttempt()) {
            inbox.heldBack();
            return Admission.SKIPPED;
        }
        try {
            if (content != null) {
                leaveContext = parts.child().contexts().restore(content.headers());
                if (!owner.admits(content.headers())) {
                    note(MessageFailure.refusal(message, RetryRules.ITS_RECEIVER + Tenants.REFUSAL));
                    return Admission.SKIPPED;
                }
                OnceCalls.Verdict verdict = once.admitMessage(call, content.headers());
                if (verdict instanceof OnceCalls.Answered answered) {
                    return withKnownKey(answered.reply());
                }
                receipt = (OnceCalls.Begun) verdict;
                observe(content);
                return Admission.RUN;
            }
        } catch (RuntimeException e) {
            unreadable = e;
        }
        note(rules().untried(LogText.explain(Objects.requireNonNull(unreadable))));
        return Admission.SKIPPED;
    }

    /** Returns whether the attempt may begin. Any kill makes some messages suspects, so the first loss is not reported. */
    private boolean announceAttempt() {
        MessageFailure noted = rules().beforeAttempt(losses);
        if (!save(noted)) {
            return false;
        }
        inbox.reception.forgetFailover();
        if (losses > 1) {
            report(noted);
        }
        return noted.status() == FailedMessage.Status.RETRYING;
    }

    /** @param reply what a call with this request key would get */
    private Admission withKnownKey(@Nullable Reply reply) {
        if (reply instanceof Reply.Failed failed && failed.type().equals(Rejection.FULL.type())) {
            note(rules().untried(RetryRules.ITS_RECEIVER + failed.message()));
            return Admission.SKIPPED;
        }
        if (reply instanceof Reply.Failed failed && !failed.type().equals(Rejection.NOT_KEPT.type())) {
            String why =
                    failed.thrown() == null ? "" : "has answered its request key before with " + failed.type() + ": ";
            note(MessageFailure.refusal(message, "its receiver " + why + failed.message()));
            return Admission.SKIPPED;
        }
        stage = Stage.DUPLICATE;
        return Admission.ANSWERED;
    }

    private RetryRules rules() {
        return inbox.rulesFor(message);
    }

    private void observe(MessageContent read) {
        Observing observing = services.observing();
        if (observing != null) {
            observer = observing.handling(
                    parts.name(),
                    read.headers(),
                    call,
                    parts.child().maker.type(),
                    parts.owner().incarnation());
        }
    }

    @Override
    public @Nullable Object run() throws Throwable {
        Child child = parts.child().get();
        return ChildMethods.of(child.getClass()).invoke(child, call);
    }

    @Override
    public void begins(boolean inTransaction) {
        stage = inTransaction ? Stage.IN_TRANSACTION : Stage.WITHOUT_TRANSACTION;
    }

    /** A message that has failed leaves its key free, so that an operator can retry it. */
    @Override
    public void ended(EndOfTurn newTurn) {
        turn = newTurn;
        if (receipt != null && newTurn.savesAll()) {
            once.end(receipt, new Reply.Answer(Payload.NULL), newTurn);
        } else if (receipt != null) {
            once.cancel(receipt);
        }
    }

    @Override
    public void finished() {
        if (observer != null) {
            observer.ended(turn == null ? null : turn.failure());
        }
        if (turn == null || turn.savesAll()) {
            inbox.handled();
        } else {
            failed(turn);
        }
    }

    private void failed(EndOfTurn ended) {
        Throwable failure = ended.failure();
        if (ended.outcome().retry() == TurnRules.Retry.BACK_OFF && ended.end() != End.RETRY_LATER) {
            backOff(ended);
        } else {
            note(next(ended, failure == null ? FailedAttempt.ASKED_FOR_ROLLBACK : LogText.explain(failure)));
        }
    }

    private MessageFailure next(EndOfTurn ended, String cause) {
        boolean cheap = stage != Stage.WITHOUT_TRANSACTION
                && ended.end() != End.UNKNOWN_COMMIT
                && !ended.obstacle().isCostly();
        return new FailedAttempt(ended.end(), ended.failure(), cause, cheap)
                .excusedBy(parts.owner().owner().transactions())
                .next(rules(), losses);
    }

    /** The note delays the next attempt. It also shows operators a message that never gets through, and lets them discard it. */
    private void backOff(EndOfTurn ended) {
        if (parts.ending().wasInterrupted() || parts.owner().owner().outage() != null) {
            return;
        }
        MessageFailure noted = next(ended, RetryRules.ITS_RECEIVER + ended.why());
        if (save(noted) && noted.status() == FailedMessage.Status.DEAD_LETTER) {
            report(noted);
        }
        inbox.readAgain();
    }

    private boolean save(MessageFailure noted) {
        try {
            return inbox.table.fail(message, noted, parts.owner().incarnation());
        } catch (RuntimeException e) {
            parts.owner().setBack("cannot save the failure of a durable message: " + FailureText.summaryOf(e));
            return false;
        }
    }

    private void report(MessageFailure noted) {
        Class<?> type = parts.child().classOf(parts.child().get());
        parts.owner().owner().messageFailed(MessageContent.describe(message, noted, services.codec(), type));
    }

    /** A later message may pass this one only when its refusal is saved. */
    private void note(MessageFailure noted) {
        boolean saved = save(noted);
        if (saved) {
            report(noted);
        }
        if (saved && noted.status() == FailedMessage.Status.REFUSED) {
            inbox.handled();
        } else {
            inbox.heldBack();
        }
    }

    @Override
    public void left() {
        try {
            if (observer != null) {
                observer.left();
            }
        } finally {
            if (leaveContext != null) {
                leaveContext.run();
            }
        }
    }
}
