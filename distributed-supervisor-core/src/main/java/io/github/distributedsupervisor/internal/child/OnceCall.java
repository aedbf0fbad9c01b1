package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.internal.calls.CallNumber;
import io.github.distributedsupervisor.internal.calls.OnceMethod;
import io.github.distributedsupervisor.internal.calls.Rejection;
import io.github.distributedsupervisor.internal.calls.ValueHash;
import io.github.distributedsupervisor.internal.state.Receipts;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * One call that takes effect once, as its receipt identifies it.
 *
 * @param arguments the hash of the method and its arguments; 0 without a request key
 */
public record OnceCall(Receipts.Id id, long arguments) {

    /** Null when the call has neither a key nor a number, so that nobody repeats it. */
    static @Nullable OnceCall of(
            OnceMethod method, @Nullable CallNumber number, @Nullable Object[] message, MessageCodec codec) {
        String key = method.keyIn(message);
        if (key != null) {
            ValueHash hash = new ValueHash(codec);
            return new OnceCall(Receipts.Id.ofKey(hash.ofKey(key)), hash.of(message));
        }
        return number == null ? null : new OnceCall(new Receipts.Id(number.sender(), number.number()), 0);
    }

    /** The reply that the tombstone of a child has for a call; null when it has none. Runs user code. */
    public static @Nullable Reply replyFrom(
            byte[] saved, CallNumber number, Payload message, MessageCodec codec, long now) {
        OnceCall call = of(number.method(), number, (Object[]) Objects.requireNonNull(message.value(codec)), codec);
        return Objects.requireNonNull(call).replyFrom(Receipts.of(saved, now));
    }

    /** The reply to a repetition whose original is not running; null when this is no repetition. */
    @Nullable
    Reply replyFrom(Receipts receipts) {
        Receipts.Receipt receipt = receipts.find(id);
        if (receipt == null) {
            return null;
        }
        if (receipt.arguments() != arguments) {
            return Reply.Failed.of(
                    Rejection.KEY_REUSED,
                    "knows this request key from a call with another method or other arguments; nothing was executed. Use a new key for each request");
        }
        byte[] answer = receipt.answer();
        return answer != null
                ? KeptAnswer.toReply(answer)
                : Reply.Failed.of(
                        Rejection.INTERRUPTED,
                        "saved its state in the middle of this call, and stopped before the end. The call may have taken effect in part, and is not executed again");
    }
}
