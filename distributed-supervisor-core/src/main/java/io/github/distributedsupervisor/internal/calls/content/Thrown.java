package io.github.distributedsupervisor.internal.calls.content;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An exception of a child, taken apart so that the caller's node can put it together again.
 *
 * @param layers its class, then the superclasses below {@link Throwable}
 * @param message the result of {@code getMessage}
 * @param innerMessage the message before {@code getMessage} of a subclass has changed it
 * @param cause null without one
 */
public record Thrown(
        List<Layer> layers,
        @Nullable String message,
        @Nullable String innerMessage,
        @Nullable Thrown cause) {

    /** The largest number of exceptions in a chain of causes. */
    public static final int DEEPEST = 10;

    /**
     * What one class contributes to an exception.
     *
     * @param type the name of the class
     * @param values the encoded fields that the class declares, by name
     * @param problem why not all fields are there; empty when they are
     */
    public record Layer(String type, Map<String, byte[]> values, String problem) {

        /** The name of the value that an {@code ExceptionForm} has written. No field can have it. */
        static final String FORM = ".form";

        /** The name of the value that {@link JdkException} has written. */
        static final String ARGUMENTS = ".arguments";

        /** Follows the name of a field that refers to the cause of the exception. */
        static final String IS_CAUSE = ".cause";
    }

    /** The estimated number of bytes, with the causes. */
    public long size() {
        long size = lengthOf(message) + lengthOf(innerMessage) + (cause == null ? 0 : cause.size());
        for (Layer layer : layers) {
            size += layer.type().length() + layer.problem().length();
            for (byte[] value : layer.values().values()) {
                size += value.length;
            }
        }
        return size;
    }

    private static long lengthOf(@Nullable String text) {
        return text == null ? 0 : text.length();
    }
}
