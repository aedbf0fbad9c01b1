package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.Nullable;

/** Copies and compares values by what is saved of them. */
interface Copies {

    /** Throws an {@code InvalidMessageException} when the value cannot be copied. */
    @Nullable
    Object of(@Nullable Object value);

    boolean areSame(@Nullable Object one, @Nullable Object other);
}
