package io.github.distributedsupervisor.internal.turn.state;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.bridge.StoredReceipt;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.calls.content.KeyedCaller;
import io.github.distributedsupervisor.internal.calls.content.KeyedRequest;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.calls.content.ValueHash;
import io.github.distributedsupervisor.internal.records.ReceiptFinder;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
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
        return new OnceCall(
                Receipts.Id.ofKey(new ValueHash(codec).ofKey(key)),
                new KeyedRequest(method, message, rules.contexts().callerIn(headers), codec));
    }

    /** The receipt of this call before its method begins, which may change the arguments. */
    Receipts.Receipt openReceipt(boolean withFields) {
        return request == null
                ? Receipts.Receipt.open(id, 0, new byte[0], 0)
                : Receipts.Receipt.open(id, request.hash(), request.details(withFields), 0);
    }

    /**
     * This call with the id that its receipt has or gets.
     *
     * @param earlier null when the call is new
     * @param mayBeOfOther whether that receipt may be another tenant's, so that it neither answers the call nor lets it run
     */
    record Search(OnceCall call, Receipts.@Nullable Receipt earlier, boolean mayBeOfOther) {

        @Nullable
        Reply reply() {
            if (mayBeOfOther) {
                return refusal("a call of an earlier release that may be another tenant's");
            }
            return earlier == null ? null : call.replyFrom(earlier);
        }
    }

    /** The receipts of one child. A method that has to look for a row blocks, and throws an exception when the database does not tell. */
    record Places(Receipts inRecord, @Nullable ReceiptFinder rows, String child, long now) {

        /** Looks for both at once. */
        private List<Optional<Receipts.Receipt>> rowsOf(StoredReceipt.Key... keys) {
            try {
                return rows == null
                        ? Collections.nCopies(keys.length, Optional.empty())
                        : rows.find(List.of(keys)).stream()
                                .map(row -> row.filter(found -> found.expiresAt() > now)
                                        .map(Receipts.Receipt::of))
                                .toList();
            } catch (RuntimeException e) {
                throw new ChildUnavailableException("child '" + child + "' has executed nothing, because it cannot look"
                        + " for the receipt of the request key: " + LogText.explain(e));
            }
        }

        private StoredReceipt.Key keyOf(Receipts.Id id) {
            return new StoredReceipt.Key(child, id.source());
        }
    }

    /**
     * Finds the earlier call at a child of one tenant. A child with its plain name, which may have been another tenant's, can have left
     * receipts under that name, or passed them on in its record.
     *
     * @param other its plain name; while it is stored under that, the name with the tenant, to which its receipts move first
     */
    Search searchOwn(Places places, String other) {
        Receipts.Receipt receipt = places.inRecord.find(id);
        if (receipt != null || request == null) {
            return ofOwn(receipt);
        }
        if (other.equals(places.child)) {
            return ofOwn(places.rowsOf(places.keyOf(id)).get(0).orElse(null));
        }
        List<Optional<Receipts.Receipt>> rows =
                places.rowsOf(places.keyOf(id), new StoredReceipt.Key(other, id.source()));
        if (TenantNames.hasTenant(other)) {
            return ofOwn(rows.get(1).or(() -> rows.get(0)).orElse(null));
        }
        Optional<Receipts.Receipt> left = rows.get(1).filter(row -> tenantIn(row) != KeyedCaller.Tenant.OTHER);
        return rows.get(0).isPresent() || left.isEmpty()
                ? ofOwn(rows.get(0).orElse(null))
                : new Search(this, left.get(), tenantIn(left.get()) != KeyedCaller.Tenant.SAME);
    }

    private Search ofOwn(Receipts.@Nullable Receipt receipt) {
        return new Search(this, receipt, receipt != null && tenantIn(receipt) == KeyedCaller.Tenant.OTHER);
    }

    /** Finds it at a child that all tenants use. The first tenant with a key keeps its id, and each further one has its own. */
    Search searchShared(Places places) {
        Long tenant = request == null ? null : request.caller().tenant().orElse(null);
        if (tenant == null) {
            return searchOwn(places, places.child);
        }
        ByteBuffer both = ByteBuffer.allocate(3 * Long.BYTES)
                .putLong(id.source().getMostSignificantBits())
                .putLong(id.source().getLeastSignificantBits())
                .putLong(tenant);
        OnceCall further = new OnceCall(Receipts.Id.ofKey(UUID.nameUUIDFromBytes(both.array())), request);
        Receipts.Receipt first = places.inRecord.find(id);
        Receipts.Receipt own = places.inRecord.find(further.id);
        if (own == null && !isOfThisTenant(first)) {
            List<Optional<Receipts.Receipt>> rows = places.rowsOf(places.keyOf(id), places.keyOf(further.id));
            first = first != null ? first : rows.get(0).orElse(null);
            own = rows.get(1).orElse(null);
        }
        return own == null && (first == null || isOfThisTenant(first))
                ? new Search(this, first, false)
                : new Search(further, own, false);
    }

    private boolean isOfThisTenant(Receipts.@Nullable Receipt receipt) {
        return receipt != null
                && List.of(KeyedCaller.Tenant.SAME, KeyedCaller.Tenant.UNKNOWN).contains(tenantIn(receipt));
    }

    private KeyedCaller.Tenant tenantIn(Receipts.Receipt receipt) {
        return request == null ? KeyedCaller.Tenant.UNKNOWN : request.caller().tenantIn(receipt.details());
    }

    /** The refusal of a call that only has the key of this receipt; null when it is a repetition. */
    @Nullable
    Reply refusalBy(Receipts.Receipt receipt) {
        String earlier = request == null ? null : request.differenceFrom(receipt.arguments(), receipt.details());
        return earlier == null ? null : refusal(earlier);
    }

    private static Reply refusal(String earlier) {
        return Reply.Failed.of(
                Rejection.KEY_REUSED,
                "knows this request key from " + earlier + "; nothing was executed. Use a new key for each request");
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

    /**
     * The reply that a child has left for this call in its tombstone or in a row; null for none.
     *
     * @param plain the name without a tenant, whose tombstone it may be
     */
    public @Nullable Reply replyAfterEnd(
            byte @Nullable [] tombstone, @Nullable ReceiptFinder rows, String child, String plain, long now) {
        Receipts left = Receipts.of(tombstone, now);
        if (plain.equals(child)) {
            return searchShared(new Places(left, rows, child, now)).reply();
        }
        Receipts.Receipt found = left.find(id);
        return searchOwn(new Places(isOfThisTenant(found) ? left : Receipts.of(null, now), rows, child, now), plain)
                .reply();
    }
}
