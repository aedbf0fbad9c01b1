package io.github.distributedsupervisor.internal.codec;

import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The saved values of one object for which its class has no field.
 *
 * @param values by their positions in the saved shape; null at those of the other fields
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
record UnknownFields(KeptShape shape, @Nullable Object[] values) {

    boolean areAllNull() {
        return Arrays.stream(values).allMatch(Objects::isNull);
    }
}
