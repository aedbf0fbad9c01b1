package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.internal.calls.CallNumber;
import io.github.distributedsupervisor.internal.calls.OnceMethod;
import io.github.distributedsupervisor.internal.calls.OnceRules;
import io.github.distributedsupervisor.internal.calls.Rejection;
import io.github.distributedsupervisor.internal.state.Receipts;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls of one instance take effect once: notes a receipt before the method begins, and answers repetitions from
 * it. All replies pass {@link DurableAnswers}, so none leaves before its receipt is saved. Used on the child's thread only.
 */
final class OnceCalls {

    /** A key outlasts the timeout of its call by this time, because the sender repeats the call until then. */
    private static final long MARGIN_MILLIS = 60_000;

    private final ChildInstance instance;
    private final ProcessServices services;
    private final Receipts receipts;

    /** The calls whose answer is not complete, each with the repetitions that wait for it. */
    private final Map<Receipts.Id, Running> running = new HashMap<>();

    private record Running(Receipts.Receipt receipt, List<Delivery> repetitions) {}

    OnceCalls(ChildInstance instance, ProcessServices services) {
        this.instance = instance;
        this.services = services;
        this.receipts = instance.state().receipts();
    }

    /**
     * Decides whether a method runs.
     *
     * @param declared the method as the class of the child declares it; null if only the sender knows its annotations
     * @return the delivery to handle; null when the call is answered without the method
     */
    @Nullable
    Delivery admit(Delivery delivery, @Nullable Object[] message, @Nullable OnceMethod declared) {
        CallNumber number = CallNumber.in(delivery.envelope().headers());
        OnceMethod method = declared != null && (number == null || declared.keyIndex() >= 0)
                ? declared
                : Objects.requireNonNull(number).method();
        Reply refusal = refusalOf(method, message);
        if (refusal != null) {
            delivery.reply(refusal);
            return null;
        }
        OnceCall call =
                OnceCall.of(method, number, message, delivery.envelope().headers(), services.calls(), services.codec());
        if (call == null) {
            return delivery;
        }
        long now = services.time().epochMillis();
        long deadline = number == null ? now : now + delivery.envelope().remainingMillis();
        receipts.prune(now);
        if (number != null && !call.id().isKey()) {
            receipts.heardFrom(number.sender(), number.lowestOpen(), deadline + OnceMethod.SHORTEST.toMillis());
        }
        if (joinsRunning(call, delivery)) {
            return null;
        }
        Reply reply = replyWithoutRunning(call);
        if (reply != null) {
            delivery.reply(reply);
            return null;
        }
        return begin(
                call,
                delivery,
                () -> Math.max(services.time().epochMillis() + method.keepMillis(), deadline + MARGIN_MILLIS));
    }

    private @Nullable Reply refusalOf(OnceMethod method, @Nullable Object[] message) {
        OnceRules rules = services.calls().once();
        String unsafe = instance.isDurable()
                ? rules.whyUnsafe()
                : "its state is not saved with each call. Annotate its class with @Durable";
        String why = unsafe != null ? unsafe : rules.earlierNodes();
        if (why != null) {
            return Reply.Failed.of(
                    unsafe != null ? Rejection.UNSUPPORTED : Rejection.EARLIER_NODE,
                    onThisNode() + " cannot promise that " + message[0] + " takes effect once, because " + why);
        }
        String key = method.keyIn(message);
        boolean missing = key == null ? method.needsKey() : key.isBlank();
        return missing
                ? Reply.Failed.of(
                        Rejection.KEY_MISSING,
                        "needs a request key for " + message[0] + ", but it is "
                                + (key == null ? "null. Add @Once to the method if the key is optional" : "blank"))
                : null;
    }

    boolean anyRuns() {
        return !running.isEmpty();
    }

    private String onThisNode() {
        return "on node '" + services.node().get().name() + "'";
    }

    private boolean joinsRunning(OnceCall call, Delivery repetition) {
        Running original = running.get(call.id());
        if (original == null) {
            return false;
        }
        Reply refusal = call.refusalBy(original.receipt());
        if (refusal != null) {
            repetition.reply(refusal);
        } else {
            instance.process().mailbox().retain(repetition);
            original.repetitions().add(repetition);
        }
        return true;
    }

    private @Nullable Reply replyWithoutRunning(OnceCall call) {
        if (receipts.isClosed(call.id())) {
            return Reply.Failed.of(Rejection.INTERRUPTED, "has got a call for which its sender no longer waits");
        }
        Reply earlier = call.replyFrom(receipts);
        int used = call.id().isKey() ? receipts.bytesOfKeys() : receipts.bytesOfNumbers();
        if (earlier != null || used < services.calls().once().maxBytes()) {
            return earlier;
        }
        return Reply.Failed.of(
                Rejection.FULL,
                onThisNode() + " has " + used + " bytes of receipts for "
                        + (call.id().isKey() ? "request keys" : "open calls")
                        + ", and none has expired; nothing was executed. Slow down, return smaller answers, or raise distributed-supervisor.max-receipts-size");
    }

    private Delivery begin(OnceCall call, Delivery delivery, LongSupplier until) {
        byte[] before = call.id().isKey() ? instance.state().lastOrCurrent() : null;
        Receipts.Receipt open = call.openReceipt(
                until.getAsLong(),
                receipts.bytesOfDetails() < services.calls().once().maxBytes());
        receipts.put(open);
        List<Delivery> repetitions = new ArrayList<>();
        running.put(call.id(), new Running(open, repetitions));
        int reminders = instance.reminderChanges;
        int step = instance.process().stepNumber();
        return new Delivery(delivery.envelope(), delivery.expiresAtNanos(), given -> {
            running.remove(call.id());
            if (given instanceof Reply.Failed && instance.process().wasInterrupted()) {
                instance.takeBack(); // a stop can cause any exception
            }
            Reply reply = instance.crashedThroughNoFault()
                    ? new Reply.Lost("the child was stopped during the call")
                    : encoded(given);
            if (call.id().isKey() && reply instanceof Reply.Failed failed && Rejection.isRetryLater(failed)) {
                receipts.cancel(call.id());
                boolean ranAlone = !instance.messages().reentrant()
                        || step == instance.process().stepNumber();
                if (ranAlone && !instance.crashed() && !isAsBefore(before)) {
                    instance.commits.putOff(failed.message());
                }
            } else if (isRefusal(reply)
                    && reminders == instance.reminderChanges
                    && before != null
                    && isAsBefore(before)) {
                receipts.cancel(call.id());
            } else if (!instance.crashed() && !(reply instanceof Reply.Lost)) {
                receipts.put(open.ended(until.getAsLong(), KeptAnswer.of(reply, services.codec())));
            }
            delivery.reply(reply);
            for (Delivery repetition : repetitions) {
                instance.process().mailbox().release(repetition);
                repetition.reply(reply);
            }
        });
    }

    private boolean isAsBefore(byte @Nullable [] state) {
        return instance.termination() == null
                && Arrays.equals(state, instance.state().current());
    }

    private Reply encoded(Reply reply) {
        try {
            return reply instanceof Reply.Answer answer
                    ? new Reply.Answer(Payload.ofBytes(answer.payload().bytes(services.codec())))
                    : reply;
        } catch (RuntimeException e) {
            return new Reply.Invalid(Reply.Invalid.ANSWER + FailureText.messageOf(e));
        }
    }

    /** Such a call does not use up its key. But an interceptor can also refuse the result, so the state is compared too. */
    private static boolean isRefusal(Reply reply) {
        return (reply instanceof Reply.Invalid invalid && !invalid.message().startsWith(Reply.Invalid.ANSWER))
                || (reply instanceof Reply.Failed failed && failed.refused());
    }
}
