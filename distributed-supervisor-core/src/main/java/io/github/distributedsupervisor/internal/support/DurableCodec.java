package io.github.distributedsupervisor.internal.support;

import io.github.distributedsupervisor.Defaults;
import java.lang.reflect.Type;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies the rules for events and durable messages. The default codec implements it. With {@link Defaults#V0_6}, a
 * violation causes an {@code InvalidMessageException}, and with earlier defaults one warning.
 */
public interface DurableCodec {

    /**
     * Encodes an event, or the arguments of a message.
     *
     * @param receiver describes the listener or child in a warning
     * @param ownClasses classes of the application, which tell its allowed packages from those of libraries
     */
    byte[] encodeDurable(@Nullable Object[] arguments, String receiver, List<Class<?>> ownClasses, Defaults defaults);

    /** Checks the declared types in an event, before one is published. */
    void checkEvent(Type event, String receiver, Defaults defaults);
}
