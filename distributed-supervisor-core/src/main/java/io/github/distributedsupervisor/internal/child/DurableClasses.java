package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.Durable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds {@link Durable} on a class, on its superclasses and on its interfaces. */
public final class DurableClasses {

    private DurableClasses() {}

    static boolean isDurable(Class<?> type) {
        return annotationsOf(type).findAny().isPresent();
    }

    public static boolean isTransactional(Class<?> type) {
        return annotationsOf(type).anyMatch(Durable::transactional);
    }

    /** Why the turns of a transactional child of this class cannot be atomic; null when its annotations allow it. */
    public static @Nullable String whyNotAtomic(Class<?> type) {
        return MessageTraits.of(type).reentrant()
                ? type.getName() + " is transactional and reentrant, but a transaction holds one turn at a time"
                : null;
    }

    private static Stream<Durable> annotationsOf(@Nullable Class<?> type) {
        return type == null
                ? Stream.empty()
                : Stream.concat(
                        Stream.ofNullable(type.getDeclaredAnnotation(Durable.class)),
                        Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
                                .flatMap(DurableClasses::annotationsOf));
    }
}
