package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.state.OnceCall;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Collections;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** What the sender knows about a call that takes effect once, which its channel repeats when the answer is lost. */
final class RepeatableCall {

    /** A child pauses for up to a second after a conflict. */
    private static final long LONGEST_RESERVE_NANOS = 1_500_000_000L;

    private static final long SHORTEST_RESERVE_NANOS = 100_000_000L;

    private final OnceMethod method;
    private final UUID sender;
    private final Map<String, String> context;

    /** The numbers of the open calls of its channel. */
    private NavigableSet<Long> open = Collections.emptyNavigableSet();

    private long number;

    /** Why an attempt has no answer; null while the call has certainly not been executed. */
    volatile @Nullable String loss;

    /** Why the last attempt that has certainly had no effect has failed; null without one. */
    private volatile @Nullable String setback;

    /** The time that another attempt needs; 0 before the second setback. Guarded by the channel's lock. */
    private long reserveNanos;

    /** Whether its child does not exist. An earlier one may have left a receipt. */
    volatile boolean foundNoChild;

    /** The receipts in the tombstone of its child; null unless the child has ended. */
    volatile byte @Nullable [] remains;

    RepeatableCall(OnceMethod method, UUID sender, Map<String, String> context) {
        this.method = method;
        this.sender = sender;
        this.context = context;
    }

    /** Called with the lock of the channel, so that no call with a higher number is sent before this one counts as open. */
    void open(long newNumber, NavigableSet<Long> ofChannel) {
        number = newNumber;
        open = ofChannel;
        open.add(number);
    }

    void close() {
        open.remove(number);
    }

    /** Notes an attempt that is to be repeated. */
    void failed(Reply.Lost reply, long tookNanos) {
        if (!reply.isUndone()) {
            loss = reply.cause();
            return;
        }
        if (setback != null) { // the child's pause doubles each time
            reserveNanos = Math.min(2 * tookNanos + SHORTEST_RESERVE_NANOS, LONGEST_RESERVE_NANOS);
        }
        setback = reply.why();
    }

    /**
     * Whether a call that keeps rolling back ends now. An attempt that its timeout cuts short would turn the certain failure into an
     * unknown outcome.
     */
    boolean givesUp(long leftNanos) {
        return loss == null && reserveNanos > 0 && leftNanos < reserveNanos;
    }

    CallNumber number() {
        return new CallNumber(
                sender, number, Math.min(number, Objects.requireNonNullElse(open.ceiling(0L), number)), method);
    }

    /** Runs user code. */
    OnceCall identify(Payload message, CallRules rules, MessageCodec codec) {
        Object[] parts = (Object[]) Objects.requireNonNull(message.value(codec));
        return Objects.requireNonNull(OnceCall.of(method, number(), parts, context, rules, codec));
    }

    /** After a lost attempt, no failure of a later one may claim that nothing was executed. */
    Exception explain(Exception failure, @Nullable Reply reply, String child) {
        boolean fromChild = reply instanceof Reply.TooLarge
                || (reply instanceof Reply.Failed failed && !Rejection.ignoresReceipts(failed));
        String repeatedFor = loss != null ? loss : setback;
        if (repeatedFor == null || fromChild) {
            return failure;
        }
        if (failure instanceof ChildCallTimeoutException) {
            return new ChildCallTimeoutException(
                    failure.getMessage() + ". The call was repeated because of this: " + repeatedFor);
        }
        if (loss == null) {
            return reply == null && failure instanceof ChildUnavailableException ? retryLater(failure) : failure;
        }
        OutcomeUnknownException unknown = new OutcomeUnknownException(
                "the answer of child '" + child + "' is lost (" + loss
                        + "), and no repetition was answered; it may or may not have handled the call. If the time ran out, raise distributed-supervisor.call-timeout above the time of a failover",
                null);
        unknown.addSuppressed(failure); // not as the cause, which exception handlers would match
        return unknown;
    }

    private RetryLaterException retryLater(Exception last) {
        RetryLaterException later =
                new RetryLaterException("no attempt within the timeout of the call has taken effect: " + setback);
        later.addSuppressed(last);
        return later;
    }
}
