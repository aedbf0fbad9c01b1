package io.github.distributedsupervisor.internal.support;

import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules for events and durable messages. The default codec implements it. A violation causes an
 * {@code InvalidMessageException}.
 */
public interface DurableCodec {

    /**
     * Encodes an event, or the arguments of a message.
     *
     * @param ownClasses classes of the application, which tell its allowed packages from those of libraries
     */
    byte[] encodeDurable(@Nullable Object[] arguments, List<Class<?>> ownClasses);

    /** Allows a further package, for the events of a listener that has become known since the start. */
    void allow(String packageName);

    /** Checks the declared types in an event, before one is published. */
    void checkEvent(Type event);
}
