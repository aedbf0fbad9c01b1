package io.github.distributedsupervisor.internal.declarations;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.BiPredicate;

/** Compares encoded arguments. Their bytes can depend on the format, and on the order in which a JVM iterates a set. */
public record SameArguments(MessageCodec codec) implements BiPredicate<byte[], byte[]> {

    @Override
    public boolean test(byte[] one, byte[] other) {
        try {
            Object first = Objects.requireNonNull(codec.decode(one));
            Object second = Objects.requireNonNull(codec.decode(other));
            if (codec instanceof DefaultCodec usual) {
                return usual.areSame(first, second);
            }
            return Objects.deepEquals(first, second) || Arrays.equals(codec.encode(first), codec.encode(second));
        } catch (RuntimeException e) {
            return false; // one of them has the classes of another version
        }
    }
}
