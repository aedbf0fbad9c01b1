package io.github.distributedsupervisor.internal.support;

import java.util.List;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** The implementations of {@link LaterAnswer} on the class path. */
public final class LaterAnswers {

    private static final List<LaterAnswer> ALL =
            ServiceLoader.load(LaterAnswer.class, LaterAnswers.class.getClassLoader()).stream()
                    .map(ServiceLoader.Provider::get)
                    .toList();

    private LaterAnswers() {}

    /** Returns null for a type that needs none. */
    public static @Nullable LaterAnswer forType(Class<?> returnType) {
        return ALL.stream()
                .filter(each -> each.supports(returnType))
                .findFirst()
                .orElse(null);
    }
}
