package io.github.distributedsupervisor.internal.calls.content;

import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * What the sender says about a call that it may repeat. It travels as a header.
 *
 * @param sender differs for each supervisor that is built
 * @param number the same in each repetition
 * @param lowestOpen the sender waits for no call to this child with a lower number
 * @param method as the sender knows it, whose application may be newer than that of the child
 */
public record CallNumber(UUID sender, long number, long lowestOpen, OnceMethod method) {

    private static final String HEADER = CallerContexts.HEADER + ".once";
    private static final int BYTES = 45;

    public Map<String, String> addTo(Map<String, String> headers) {
        ByteBuffer out = ByteBuffer.allocate(BYTES)
                .putLong(sender.getMostSignificantBits())
                .putLong(sender.getLeastSignificantBits())
                .putLong(number)
                .putLong(lowestOpen)
                .putInt(method.keyIndex())
                .putLong(method.keepMillis())
                .put((byte) (method.needsKey() ? 1 : 0));
        Map<String, String> all = new HashMap<>(headers);
        all.put(HEADER, Base64.getEncoder().encodeToString(out.array()));
        return all;
    }

    /** Null when the sender does not repeat the call. */
    public static @Nullable CallNumber in(Map<String, String> headers) {
        String text = headers.get(HEADER);
        if (text == null) {
            return null;
        }
        ByteBuffer in = ByteBuffer.wrap(Base64.getDecoder().decode(text));
        return new CallNumber(
                new UUID(in.getLong(), in.getLong()),
                in.getLong(),
                in.getLong(),
                new OnceMethod(in.getInt(), in.getLong(), in.get() != 0));
    }
}
