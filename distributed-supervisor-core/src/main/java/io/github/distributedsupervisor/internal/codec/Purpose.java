package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.lang.reflect.Type;
import java.util.function.Predicate;

/**
 * What a value is written for. A state is always read back, because nobody else reads it before it is needed.
 *
 * @param type the type that its reader expects
 * @param checked whether the same bytes were read back before
 */
record Purpose(boolean isState, Type type, Predicate<byte[]> checked) {

    static final Purpose MESSAGE = new Purpose(false, Object.class, bytes -> false);

    int limitIn(SizeLimits limits) {
        return isState ? limits.state() - Integer.BYTES : limits.message();
    }
}
