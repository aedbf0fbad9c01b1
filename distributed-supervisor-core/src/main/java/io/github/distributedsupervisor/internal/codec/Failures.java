package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import org.jspecify.annotations.Nullable;

/** Turns what is thrown during writing or reading into an explanation that the user can act on. */
final class Failures {

    private static final int MOST_CAUSES = 1_000;

    /** Fory adds this advice to each failure of a method of Java serialization. Users have no access to Fory. */
    private static final String ADVICE_OF_FORY = "fory.registerSerializer";

    private Failures() {}

    static InvalidMessageException of(String what, Throwable thrown) {
        ForyMessageCodec.rethrowIfFatal(thrown);
        try {
            return new InvalidMessageException(what + ": " + reasonOf(thrown), thrown);
        } catch (IndexOutOfBoundsException e) { // Fory makes strings without checking their bytes
            return new InvalidMessageException(what + ": the bytes are damaged", null);
        }
    }

    static String reasonOf(Throwable thrown) {
        Unfit unfit = causeOf(thrown, Unfit.class);
        return unfit != null ? String.valueOf(unfit.getMessage()) : Refusals.reasonOf(thrown);
    }

    /** Explains a failure inside a class that serializes itself. */
    static Unfit inside(Class<?> type, Exception thrown) {
        Unfit known = causeOf(thrown, Unfit.class);
        if (known != null) {
            return known;
        }
        Throwable cause = thrown;
        while (cause != null && String.valueOf(cause.getMessage()).contains(ADVICE_OF_FORY)) {
            cause = cause.getCause();
        }
        String why =
                cause == null ? "it uses a part of Java serialization that is not supported" : Refusals.reasonOf(cause);
        return new Unfit(
                type.getName() + " serializes itself, which fails: " + why
                        + ". Instead of this class, you can keep its data as a text or in a record of your own",
                cause,
                false);
    }

    static <T> @Nullable T causeOf(Throwable thrown, Class<T> type) {
        Throwable each = thrown;
        for (int i = 0; each != null && i < MOST_CAUSES; i++) {
            if (type.isInstance(each)) {
                return type.cast(each);
            }
            each = each.getCause();
        }
        return null;
    }
}
