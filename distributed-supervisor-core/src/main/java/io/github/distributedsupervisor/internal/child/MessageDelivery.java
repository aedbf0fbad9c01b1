package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.ChildMethods;
import io.github.distributedsupervisor.internal.calls.MessageContent;
import io.github.distributedsupervisor.internal.calls.UncallableException;
import io.github.distributedsupervisor.internal.protocol.Envelope;
import io.github.distributedsupervisor.internal.protocol.Payload;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.BrokenTransactionException;
import io.github.distributedsupervisor.internal.transactions.MessageFailure;
import io.github.distributedsupervisor.internal.transactions.StoredMessage;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to deliver a durable message. Its row is deleted with the commit of its turn. After any exception the turn
 * rolls back, and the row gets the failure instead.
 */
final class MessageDelivery implements Work {

    private enum Outcome {
        DELIVERED,
        /** The child has thrown an answer, or has asked for the rollback. */
        REFUSED,
        /** It uses up an attempt. */
        FAILED,
        /** This version of the application cannot handle it, and a later one may. */
        UNTRIED,
        /** A conflict, a time limit or an outage, which uses up no attempt. */
        SET_BACK
    }

    private final InstanceParts parts;
    private final ProcessServices services;
    private final Crashes crashes;
    private final MessageInbox inbox;
    private final StoredMessage message;
    private Outcome outcome = Outcome.DELIVERED;
    private @Nullable Throwable failure;
    private boolean leftNothing;

    // null if it cannot be handled here
    private @Nullable MessageContent content;
    private @Nullable Method method;
    private @Nullable Object[] call = {};

    private @Nullable Runnable leaveContext;
    private MessageObserver.@Nullable Handling observer;

    MessageDelivery(InstanceParts parts, Crashes crashes, MessageInbox inbox, StoredMessage message) {
        this.parts = parts;
        this.services = parts.services();
        this.crashes = crashes;
        this.inbox = inbox;
        this.message = message;
        try {
            read();
        } catch (Throwable e) {
            cannotTry(e);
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
                            + " it, put @FormerName on its successor, or discard the message",
                    null);
        }
        call = Stream.concat(Stream.of(ChildMethods.signatureOf(found)), Arrays.stream(arguments))
                .toArray();
        content = read;
        method = found;
    }

    private void cannotTry(Throwable why) {
        parts.ending().reportIfFatal(why);
        outcome = Outcome.UNTRIED;
        failure = why;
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
        try {
            if (content != null) {
                leaveContext = parts.child().contexts().restore(content.headers());
                observe(content);
                return Admission.RUN;
            }
        } catch (RuntimeException e) {
            cannotTry(e);
        }
        finished();
        return Admission.SKIPPED;
    }

    private void observe(MessageContent read) {
        Observing observing = services.observing();
        if (observing != null) {
            Envelope envelope = new Envelope(
                    parts.name(), Envelope.Kind.INVOKE_CAST, Payload.NULL, 0, List.of(), "", 0, 0, read.headers());
            observer = observing.handling(
                    envelope, call, parts.child().maker.type(), parts.owner().incarnation());
        }
    }

    @Override
    public @Nullable Object run() throws Throwable {
        Child child = parts.child().get();
        return ChildMethods.of(child.getClass()).invoke(child, call);
    }

    @Override
    public boolean isCrash(Throwable thrown) {
        return !parts.child().isRefusal(parts.child().get(), thrown) && crashes.isCrash(thrown);
    }

    @Override
    public boolean isChosen(Throwable thrown) {
        return crashes.isListed(thrown);
    }

    @Override
    public void threw(Throwable thrown, boolean isCrash) {
        failure = thrown;
        if (thrown instanceof UncallableException) {
            outcome = Outcome.UNTRIED;
        } else {
            boolean passes = thrown instanceof RetryLaterException || thrown instanceof InterruptedException;
            outcome = isCrash || passes ? Outcome.FAILED : Outcome.REFUSED;
        }
    }

    @Override
    public void rolledBack() {
        outcome = outcome == Outcome.DELIVERED ? Outcome.REFUSED : outcome;
    }

    @Override
    public void setBack(Setback setback) {
        outcome = Outcome.SET_BACK;
        leftNothing = setback.effect() == Setback.Effect.NONE;
        failure = new RetryLaterException(setback.why());
    }

    @Override
    public boolean notBegun(Setback setback) {
        setBack(setback);
        return true;
    }

    /** Its attempts limit a message, so its crashes do not count against the child. */
    @Override
    public void takenBack(Throwable crash) {
        if (outcome != Outcome.SET_BACK) {
            outcome = Outcome.FAILED;
            failure = crash;
            if (FatalError.of(crash) == null) {
                parts.ending().regardAs(Crash.OF_MESSAGE);
            }
        }
    }

    @Override
    public void finished() {
        if (observer != null) {
            observer.ended(failure);
        }
        String cause = failure == null ? "its method has asked for a rollback" : LogText.explain(failure);
        long now = services.time().epochMillis();
        switch (outcome) {
            case DELIVERED -> inbox.handled();
            case REFUSED -> note(MessageFailure.refusal(message, cause));
            case FAILED ->
                note(
                        failure instanceof BrokenTransactionException
                                ? new MessageFailure(message.attempts() + 1, MessageFailure.NEVER, cause)
                                : MessageFailure.ofAttempt(message, cause, inbox.table.retries(), now));
            case UNTRIED -> note(MessageFailure.untried(message, cause, now));
            case SET_BACK -> noteSetback(cause, now);
        }
    }

    /** The note delays the next attempt. It also shows operators a message that never gets through, and lets them discard it. */
    private void noteSetback(String cause, long now) {
        if (parts.ending().crashed()
                && !parts.ending().wasInterrupted()
                && parts.owner().owner().outage() == null) {
            save(MessageFailure.ofSetback(message, cause, leftNothing, inbox.table.retries(), now));
        }
    }

    private boolean save(MessageFailure noted) {
        try {
            return inbox.table.fail(message, noted, parts.owner().incarnation());
        } catch (RuntimeException e) {
            parts.owner().setBack("cannot save the failure of a durable message: " + FailureText.summaryOf(e));
            return false;
        }
    }

    /** A later message may pass this one only when its refusal is saved. */
    private void note(MessageFailure noted) {
        boolean saved = save(noted);
        if (saved) {
            parts.owner()
                    .owner()
                    .messageFailed(MessageContent.describe(
                            message,
                            noted,
                            services.codec(),
                            parts.child().classOf(parts.child().get())));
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
