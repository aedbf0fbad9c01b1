package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Compares encoded arguments. Their bytes can depend on the format, and on the order in which a JVM iterates a set. */
public record SameArguments(MessageCodec codec) implements BiPredicate<byte[], byte[]> {

    @Override
    public boolean test(byte[] one, byte[] other) {
        try {
            return areSame(decode(one), decode(other));
        } catch (RuntimeException e) {
            return false; // one of them has the classes of another version
        }
    }

    /**
     * Whether a caller asks for other arguments than a child has. A spec without arguments asks for none in particular.
     * Those that only another version can read count as the same, so that no request fails during an update.
     */
    public boolean contradict(byte[] wanted, byte[] present) {
        if (Arrays.equals(wanted, present)) {
            return false;
        }
        try {
            Object[] asked = decode(wanted);
            Object[] had = decode(present);
            return asked.length > 0
                    && (asked.length != had.length
                            || IntStream.range(0, had.length)
                                    .anyMatch(
                                            i -> !areSame(asked[i], had[i]) && !Objects.deepEquals(asked[i], had[i])));
        } catch (RuntimeException e) {
            return false;
        }
    }

    private Object[] decode(byte[] arguments) {
        return (Object[]) Objects.requireNonNull(codec.decode(arguments));
    }

    private boolean areSame(@Nullable Object one, @Nullable Object other) {
        if (codec instanceof DefaultCodec usual) {
            return usual.areSame(one, other);
        }
        return Objects.deepEquals(one, other)
                || (one != null && other != null && Arrays.equals(codec.encode(one), codec.encode(other)));
    }
}
