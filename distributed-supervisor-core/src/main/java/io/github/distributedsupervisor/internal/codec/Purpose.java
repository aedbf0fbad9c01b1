package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.lang.reflect.Type;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a value is written for. A state is always read back, because nobody else reads it before it is needed.
 *
 * @param type the type that its reader expects
 * @param checked whether the same bytes were read back before
 * @param durable null unless the value is an event or the arguments of a durable message
 * @param kept gives the unknown fields of an object, if it has any; null unless the value is a state with such fields
 */
record Purpose(
        boolean isState,
        Type type,
        Predicate<byte[]> checked,
        @Nullable DurableCheck durable,
        @Nullable Function<Object, @Nullable UnknownFields> kept) {

    static final Purpose MESSAGE = new Purpose(false, Object.class, bytes -> false, null, null);

    static Purpose ofDurable(DurableCheck check) {
        return new Purpose(false, Object.class, bytes -> false, check, null);
    }

    int limitIn(SizeLimits limits) {
        return isState ? limits.state() - Integer.BYTES : limits.message();
    }
}
