package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.DefaultMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.ReceiptFinder;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.rules.EndOfTurn;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.End;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Saved;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Lets the calls of one instance take effect once: notes a receipt before the method begins, and answers repetitions from
 * it. Receipts are part of the turn's change, so no reply leaves before its receipt is saved. Used on the child's thread only.
 */
public final class OnceCalls {

    /** A key outlasts the timeout of its call by this time, because the sender repeats the call until then. */
    private static final long MARGIN_MILLIS = 60_000;

    /** What becomes of a call that takes effect once. */
    public sealed interface Verdict {}

    /**
     * The call is answered without running.
     *
     * @param reply null when it gets the reply of its original, which is still open
     */
    public record Answered(@Nullable Reply reply) implements Verdict {}

    /** A call whose method runs. */
    public static final class Begun implements Verdict {
        private final Receipts.Id id;
        private Receipts.Receipt receipt;
        private final OnceMethod method;
        private final long deadline;
        private final List<Delivery> repetitions = new ArrayList<>();

        // what the child was like before, for a call that turns out to have no effect
        private byte @Nullable [] state;
        private int reminderChanges;

        private UnprovenKeys unproven = UnprovenKeys.NONE;

        private Begun(Receipts.Id id, Receipts.Receipt receipt, OnceMethod method, long deadline) {
            this.id = id;
            this.receipt = receipt;
            this.method = method;
            this.deadline = deadline;
        }

        public List<Delivery> repetitions() {
            return repetitions;
        }

        public UnprovenKeys unprovenKeys() {
            return unproven;
        }
    }

    private final InstanceParts parts;
    private final ProcessServices services;
    private final InstanceState state;
    private final Reminders reminders;
    private final EntityOwner owner;
    private Map<String, OnceMethod> methods = Map.of();
    private Map<String, String> hiddenKeys = Map.of();

    /** The calls whose answer is not complete. Created on first use. */
    private Map<Receipts.Id, Begun> running = Map.of();

    /** Null before the first search for a transaction. */
    private @Nullable UsedKeys usedKeys;

    /** Those of the last search. */
    private UnprovenKeys unproven = UnprovenKeys.NONE;

    public OnceCalls(InstanceParts parts, InstanceState state, Reminders reminders, EntityOwner owner) {
        this.owner = owner;
        this.parts = parts;
        this.services = parts.services();
        this.state = state;
        this.reminders = reminders;
    }

    /** Reads the annotations of a new child's class. */
    public void begin(Class<?> type) {
        methods = OnceMethod.allOf(type);
        hiddenKeys = DefaultMethods.thatHideKeys(type);
    }

    /**
     * Decides whether the method of a message runs. Null for a message that nobody repeats, which always does.
     *
     * @param inTransaction whether the method would run in the transaction of its turn
     */
    public @Nullable Verdict admit(Delivery delivery, Object message, boolean inTransaction) {
        Envelope.Kind kind = delivery.envelope().kind();
        if (!(message instanceof Object[] call && call.length > 0 && call[0] instanceof String signature)
                || !(kind == Envelope.Kind.INVOKE_ONCE || kind == Envelope.Kind.INVOKE)) {
            return null;
        }
        String hidden = hiddenKeys.get(signature);
        if (hidden != null) {
            return new Answered(cannotPromise(Rejection.UNSUPPORTED, signature, hidden));
        }
        if (kind == Envelope.Kind.INVOKE && !methods.containsKey(signature)) {
            return null;
        }
        try {
            return admit(delivery, call, methods.get(signature), inTransaction);
        } catch (ChildUnavailableException e) {
            // no refusal, because only the sender knows whether an earlier attempt may have taken effect
            return new Answered(Reply.Lost.undone(FailureText.messageOf(e)));
        } catch (Throwable e) {
            parts.ending().reportIfFatal(e);
            return new Answered(
                    new Reply.Invalid("the call cannot be compared with earlier ones: " + FailureText.summaryOf(e)));
        }
    }

    /** @param declared the method as the class of the child declares it; null if only the sender knows its annotations */
    private @Nullable Verdict admit(
            Delivery delivery, @Nullable Object[] message, @Nullable OnceMethod declared, boolean inTransaction) {
        CallNumber number = CallNumber.in(delivery.envelope().headers());
        OnceMethod method = declared != null && (number == null || declared.keyIndex() >= 0)
                ? declared
                : Objects.requireNonNull(number).method();
        Reply refusal = refusalOf(method, message);
        if (refusal != null) {
            return new Answered(refusal);
        }
        OnceCall call =
                OnceCall.of(method, number, message, delivery.envelope().headers(), services.calls(), services.codec());
        if (call == null) {
            return null;
        }
        long now = services.time().epochMillis();
        long deadline = number == null ? now : now + delivery.envelope().remainingMillis();
        Receipts receipts = state.receipts();
        receipts.prune(services.time().receiptMillis());
        if (number != null && !call.id().isKey()) {
            receipts.heardFrom(number.sender(), number.lowestOpen(), deadline + OnceMethod.SHORTEST.toMillis());
        }
        OnceCall.Search search = search(call, inTransaction);
        Begun original = running.get(search.call().id());
        if (original != null && !search.mayBeOfOther()) {
            return join(original, search.call(), delivery);
        }
        return answerOrBegin(search, method, deadline);
    }

    private OnceCall.Search search(OnceCall call, boolean inTransaction) {
        unproven = UnprovenKeys.NONE;
        OnceCall.Places places = new OnceCall.Places(
                state.receipts(),
                finder(call, inTransaction),
                parts.name(),
                services.time().receiptMillis());
        return owner.tenant() == null ? call.searchShared(places) : call.searchOwn(places, owner.otherName());
    }

    /**
     * Only a transaction can take back what a used key has done, so each other method gets its query. In an outage, the query fails
     * at once, so that no method runs whose change would have to wait.
     */
    private @Nullable ReceiptFinder finder(OnceCall call, boolean inTransaction) {
        ReceiptStore rows = rows();
        if (rows == null
                || !inTransaction
                || !call.id().isKey()
                || parts.owner().outage() != null) {
            return rows;
        }
        UsedKeys used = usedKeys != null ? usedKeys : new UsedKeys(rows, state.receipts());
        usedKeys = used;
        return keys -> {
            if (!used.takesForNew(keys)) {
                return rows.find(keys);
            }
            unproven = new UnprovenKeys(keys, rows);
            return Collections.nCopies(keys.size(), Optional.empty());
        };
    }

    /** Like {@link #admit}, for a durable message. It takes effect once anyway, so only a key needs a receipt. Runs user code. */
    public @Nullable Verdict admitMessage(
            @Nullable Object[] message, Map<String, String> headers, boolean inTransaction) {
        OnceMethod method = methods.get(message[0]);
        String key = method == null ? null : method.keyIn(message);
        if (method == null || key == null || key.isBlank()) {
            return null;
        }
        OnceCall call =
                Objects.requireNonNull(OnceCall.of(method, null, message, headers, services.calls(), services.codec()));
        state.receipts().prune(services.time().receiptMillis());
        return answerOrBegin(
                search(call, inTransaction), method, services.time().epochMillis());
    }

    private Reply cannotPromise(Rejection rejection, @Nullable Object method, String why) {
        return Reply.Failed.of(
                rejection, onThisNode() + " cannot promise that " + method + " takes effect once, because " + why);
    }

    private @Nullable Reply refusalOf(OnceMethod method, @Nullable Object[] message) {
        String unsafe = parts.child().isDurable()
                ? services.calls().once().whyUnsafe()
                : "its state is not saved with each call. Implement Stateful, without @Durable(false)";
        if (unsafe != null) {
            return cannotPromise(Rejection.UNSUPPORTED, message[0], unsafe);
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

    private String onThisNode() {
        return "on node '" + services.node().get().name() + "'";
    }

    private Verdict join(Begun original, OnceCall call, Delivery repetition) {
        Reply refusal = call.refusalBy(original.receipt);
        if (refusal == null) {
            parts.mailbox().retain(repetition);
            original.repetitions.add(repetition);
        }
        return new Answered(refusal);
    }

    private Verdict answerOrBegin(OnceCall.Search search, OnceMethod method, long deadline) {
        OnceCall call = search.call();
        Receipts receipts = state.receipts();
        if (receipts.isClosed(call.id())) {
            return new Answered(
                    Reply.Failed.of(Rejection.INTERRUPTED, "has got a call for which its sender no longer waits"));
        }
        Receipts.Receipt earlier = search.earlier();
        if (earlier != null) {
            if (call.id().isKey()
                    && !search.mayBeOfOther()
                    && isDueForRenewal(earlier, method)
                    && call.refusalBy(earlier) == null) {
                save(earlier, call.id(), method, deadline);
            }
            return new Answered(search.reply());
        }
        Reply full = refusalIfFull(call.id(), receipts);
        return full != null ? new Answered(full) : begin(call, method, deadline);
    }

    private @Nullable ReceiptStore rows() {
        return parts.owner().receipts();
    }

    /** A reminder or job is retried without an end, so no fixed time would outlast it. */
    private boolean isDueForRenewal(Receipts.Receipt receipt, OnceMethod method) {
        return method.isRenewed()
                && (receipt.needsRow() || rows() == null)
                && receipt.expiresAt() - services.time().epochMillis() < method.keepMillis() / 2;
    }

    private @Nullable Reply refusalIfFull(Receipts.Id id, Receipts receipts) {
        int used = id.isKey() ? receipts.bytesOfKeys() : receipts.bytesOfNumbers();
        if (used < services.calls().once().maxBytes() || (id.isKey() && rows() != null)) {
            return null;
        }
        return Reply.Failed.of(
                Rejection.FULL,
                onThisNode() + " has " + used + " bytes of receipts for " + (id.isKey() ? "request keys" : "open calls")
                        + ", and none has expired; nothing was executed. "
                        + (id.isKey() ? "Use a database, lower keepFor of @RequestKey" : "Slow down")
                        + ", return smaller answers, or raise distributed-supervisor.max-receipts-size");
    }

    private Begun begin(OnceCall call, OnceMethod method, long deadline) {
        state.settleReceipts();
        boolean withFields = rows() != null
                || state.receipts().bytesOfDetails() < services.calls().once().maxBytes();
        Receipts.Receipt open = call.openReceipt(withFields);
        byte[] before = call.id().isKey() ? state.lastOrCurrent() : null;
        Begun begun = new Begun(call.id(), save(open, call.id(), method, deadline), method, deadline);
        begun.state = before;
        begun.unproven = unproven;
        begun.reminderChanges = reminders.changes();
        running = running instanceof HashMap ? running : new HashMap<>();
        running.put(call.id(), begun);
        return begun;
    }

    /** Puts a receipt into the next change, with a time that begins now. */
    private Receipts.Receipt save(Receipts.Receipt receipt, Receipts.Id id, OnceMethod method, long deadline) {
        long now = services.time().epochMillis();
        long least = deadline + MARGIN_MILLIS;
        long expiry = Math.max(now + method.keepMillis(), least);
        Receipts.Receipt saved = id.isKey() && rows() != null
                ? receipt.lasting(Math.max(now + OnceMethod.SHORTEST.toMillis(), least))
                        .withRow(Math.max(expiry, receipt.expiresAt() + 1))
                : receipt.lasting(expiry);
        state.receipts().put(saved);
        if (usedKeys != null && id.isKey()) {
            usedKeys.add(id.source());
        }
        return saved;
    }

    /** Completes the receipt of a call, or forgets it. */
    public void end(Begun call, Reply reply, EndOfTurn turn) {
        close(call);
        boolean freesKey = call.id.isKey()
                && (turn.end() == End.RETRY_LATER || (isRefusal(reply, turn) && hasChangedNothing(call)));
        // without a key, a call whose method has run keeps its open receipt, so that no late copy runs on this instance
        if (!freesKey && turn.outcome().saved() != Saved.NOTHING) {
            keep(call, KeptAnswer.of(reply, services.codec()));
            warnOfKeptOutage(call, turn.failure());
        } else if (call.id.isKey() || turn.end() == End.NO_TRANSACTION) {
            cancel(call);
        }
    }

    /** The key stays used, because only the application knows whether the other system has done its part. */
    private void warnOfKeptOutage(Begun call, @Nullable Throwable failure) {
        if (call.id.isKey() && (failure instanceof IOException || failure instanceof TimeoutException)) {
            parts.owner()
                    .warnOnce(
                            List.of(parts.child().maker.type(), failure.getClass(), "key"),
                            "child '" + parts.name() + "' keeps a "
                                    + failure.getClass().getName()
                                    + " as the result of a request key, because a checked exception is an answer exception."
                                    + " Each retry with that key gets it again. If the method may run again, catch the"
                                    + " exception and throw a RetryLaterException");
        }
    }

    /** Leaves the receipt without an answer. */
    public void close(Begun call) {
        if (running.remove(call.id) != null) {
            call.repetitions.forEach(parts.mailbox()::release);
        }
    }

    /** Changes the receipt of a call that has ended. Returns whether it had another answer. */
    public boolean replaceAnswer(Begun call, Reply reply) {
        Receipts.Receipt kept = state.receipts().find(call.id);
        byte[] answer = KeptAnswer.of(reply, services.codec());
        if (kept == null || Arrays.equals(kept.answer(), answer)) {
            return false;
        }
        keep(call, answer);
        return true;
    }

    private void keep(Begun call, byte[] answer) {
        call.receipt = save(call.receipt.ended(0, answer), call.id, call.method, call.deadline);
    }

    private boolean hasChangedNothing(Begun call) {
        return call.reminderChanges == reminders.changes() && call.state != null && isAsBefore(call);
    }

    /** Forgets a call that has had no effect. */
    public void cancel(Begun call) {
        close(call);
        state.receipts().cancel(call.id);
    }

    private boolean isAsBefore(Begun call) {
        return !parts.ending().terminates() && Arrays.equals(call.state, state.current());
    }

    /** Such a call does not use up its key. But an interceptor can also refuse the result, so the state is compared too. */
    private static boolean isRefusal(Reply reply, EndOfTurn turn) {
        return (reply instanceof Reply.Invalid invalid && !invalid.message().startsWith(Reply.Invalid.ANSWER))
                || (reply instanceof Reply.Failed && turn.refused());
    }
}
