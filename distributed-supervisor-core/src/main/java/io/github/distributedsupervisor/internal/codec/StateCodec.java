package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Type;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** What the default codec can do for states and arguments in addition. */
public interface StateCodec extends MessageCodec {

    /**
     * A decoded value.
     *
     * @param value has a {@code SavedObject} in the place of each object that today's classes cannot take
     * @param problem why the first of them cannot be taken; null when there is none
     */
    record Decoded(@Nullable Object value, @Nullable String problem) {}

    /** Decodes as much as possible. The value is expected to have this type. */
    Decoded decodeLeniently(byte[] bytes, Type expected);

    /**
     * Encodes a state, and checks with a single reading that it arrives equal and has the expected type.
     *
     * @param checked whether these bytes were checked before
     * @return null for a simple value , for which the caller has to encode and read it
     */
    byte @Nullable [] encodeAndReadBack(Object state, Type expected, Predicate<byte[]> checked);

    /**
     * Looks at the state of a child that has started, if it is the first of its class. Returns why it cannot be saved;
     * null when nothing is known against it.
     */
    @Nullable
    String inspectOnce(Stateful<?> child);
}
