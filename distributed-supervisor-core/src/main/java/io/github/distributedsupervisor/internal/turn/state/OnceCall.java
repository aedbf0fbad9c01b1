package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.KeyedRequest;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.ValueHash;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One call that takes effect once, as its receipt identifies it.
 *
 * @param request null without a request key
 */
public record OnceCall(Receipts.Id id, @Nullable KeyedRequest request) {

    /** Null when the call has neither a key nor a number, so that nobody repeats it. Runs user code. */
    public static @Nullable OnceCall of(
            OnceMethod method,
            @Nullable CallNumber number,
            @Nullable Object[] message,
            Map<String, String> headers,
            CallRules rules,
            MessageCodec codec) {
        String key = method.keyIn(message);
        if (key == null) {
            return number == null ? null : new OnceCall(new Receipts.Id(number.sender(), number.number()), null);
        }
        Map<String, @Nullable Object> caller = rules.contexts().identitiesIn(headers);
        return new OnceCall(
                Receipts.Id.ofKey(new ValueHash(codec).ofKey(key)), new KeyedRequest(method, message, caller, codec));
    }

    /** The receipt of this call before its method begins, which may change the arguments. */
    Receipts.Receipt openReceipt(boolean withFields) {
        return request == null
                ? Receipts.Receipt.open(id, 0, new byte[0], 0)
                : Receipts.Receipt.open(id, request.hash(), request.details(withFields), 0);
    }

    /**
     * Finds the receipt of an earlier call with this id. Blocks if it has to look for a row.
     *
     * @throws ChildUnavailableException when the database does not tell whether the key is known
     */
    Receipts.@Nullable Receipt findIn(Receipts inRecord, @Nullable ReceiptStore rows, String child, long now) {
        Receipts.Receipt receipt = inRecord.find(id);
        if (receipt != null || rows == null || !id.isKey()) {
            return receipt;
        }
        StoredReceipt row;
        try {
            row = rows.find(child, id.source());
        } catch (RuntimeException e) {
            throw new ChildUnavailableException("child '" + child + "' has executed nothing, because it cannot look"
                    + " for the receipt of the request key: " + LogText.explain(e));
        }
        return row == null || row.expiresAt() <= now ? null : Receipts.Receipt.of(row);
    }

    /** The refusal of a call that only has the key of this receipt; null when it is a repetition. */
    @Nullable
    Reply refusalBy(Receipts.Receipt receipt) {
        String earlier = request == null ? null : request.differenceFrom(receipt.arguments(), receipt.details());
        return earlier == null
                ? null
                : Reply.Failed.of(
                        Rejection.KEY_REUSED,
                        "knows this request key from " + earlier
                                + "; nothing was executed. Use a new key for each request");
    }

    /** The reply to a repetition whose original is not running. */
    Reply replyFrom(Receipts.Receipt receipt) {
        Reply refusal = refusalBy(receipt);
        if (refusal != null) {
            return refusal;
        }
        byte[] answer = receipt.answer();
        return answer != null
                ? KeptAnswer.toReply(answer)
                : Reply.Failed.of(
                        Rejection.INTERRUPTED,
                        "saved its state in the middle of this call, and stopped before the end. The call may have taken effect in part, and is not executed again");
    }

    /** The reply that a child has left for this call in its tombstone or in a row; null for none. See {@link #findIn}. */
    public @Nullable Reply replyAfterEnd(
            byte @Nullable [] tombstone, @Nullable ReceiptStore rows, String child, long now) {
        Receipts.Receipt receipt = findIn(Receipts.of(tombstone, now), rows, child, now);
        return receipt == null ? null : replyFrom(receipt);
    }
}
