package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What travels between a caller and a child besides the message and its answer.
 *
 * @param answers class names of the unchecked exceptions that are answers for all types of children
 */
public record CallRules(
        Set<String> answers, CallerContexts contexts, ExceptionWriter writer, ExceptionReader reader, OnceRules once) {

    public static CallRules of(
            Set<String> answers,
            List<ContextPropagator> propagators,
            ExceptionClasses exceptions,
            MessageCodec codec,
            SizeLimits limits,
            OnceRules once) {
        return new CallRules(
                Set.copyOf(answers),
                new CallerContexts(propagators, codec, limits),
                new ExceptionWriter(exceptions, codec, limits),
                new ExceptionReader(exceptions, codec),
                once);
    }

    /** Without limits and settings, for a child that runs outside a supervisor. */
    public static CallRules plain(ClassLoader loader, Set<String> packages, MessageCodec codec) {
        return of(
                Set.of(),
                List.of(),
                new ExceptionClasses(loader, packages, Map.of()),
                codec,
                SizeLimits.NONE,
                new OnceRules(Integer.MAX_VALUE, null));
    }
}
