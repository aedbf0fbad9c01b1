package io.github.distributedsupervisor.internal.codec;

import org.jspecify.annotations.Nullable;

/** A value cannot be written or read. The message says why and what to do, and shows no values. */
final class Unfit extends RuntimeException {

    private final boolean located;

    Unfit(String why) {
        this(why, null, false);
    }

    /** @param located whether the message already names the field that holds the value */
    Unfit(String why, @Nullable Throwable cause, boolean located) {
        super(why, cause);
        this.located = located;
    }

    boolean isLocated() {
        return located;
    }
}
