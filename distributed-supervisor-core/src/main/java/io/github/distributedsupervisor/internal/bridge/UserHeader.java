package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.spi.MessageCodec;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The header with the copy of a user. Its value begins with the times of the login, which may differ for each request. Events whose
 * users are equal in all else share a batch.
 */
public record UserHeader(MessageCodec codec) {

    public static final String CONTEXT = "security-authentication";

    private static final String NAME = "context:" + CONTEXT;

    /** The value of the header. Earlier times must have smaller bytes. */
    public static byte[] valueOf(byte[] times, byte[] user) {
        return ByteBuffer.allocate(Integer.BYTES + times.length + user.length)
                .putInt(times.length)
                .put(times)
                .put(user)
                .array();
    }

    public static ByteBuffer timesIn(byte[] value) {
        return ByteBuffer.wrap(value, Integer.BYTES, ByteBuffer.wrap(value).getInt());
    }

    public static ByteBuffer userIn(byte[] value) {
        return ByteBuffer.wrap(value).position(timesIn(value).limit());
    }

    /** Leaves of this header what the events of a batch must share. Throws an exception if it cannot be read. */
    public void removeTimes(Map<String, String> headers) {
        headers.computeIfPresent(
                NAME,
                (name, text) -> StandardCharsets.ISO_8859_1
                        .decode(userIn(decoded(text)))
                        .toString());
    }

    /** Gives a batch the user whose login is oldest, so that a rule which demands a recent one is not weakened. */
    public void addOldest(List<Map<String, String>> events, Map<String, String> shared) {
        if (!shared.containsKey(NAME)) {
            events.stream()
                    .map(headers -> headers.get(NAME))
                    .filter(Objects::nonNull)
                    .min(Comparator.comparing(this::decoded, Arrays::compareUnsigned))
                    .ifPresent(text -> shared.put(NAME, text));
        }
    }

    private byte[] decoded(String text) {
        return (byte[]) Objects.requireNonNull(codec.decode(Base64.getDecoder().decode(text)));
    }
}
