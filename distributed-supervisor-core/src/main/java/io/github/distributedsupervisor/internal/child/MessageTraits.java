package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.SupervisedChild;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The settings of {@link SupervisedChild} that affect how messages are handled.
 *
 * @param reentrant whether a message may be handled before the answers to earlier ones are complete
 * @param answers class names of the unchecked exceptions that are answers
 */
record MessageTraits(boolean reentrant, Set<String> answers) {

    static final MessageTraits NONE = new MessageTraits(false, Set.of());

    private static final ClassValue<MessageTraits> CACHE = new ClassValue<>() {
        @Override
        protected MessageTraits computeValue(Class<?> type) {
            SupervisedChild annotation = annotationOf(type);
            return annotation == null
                    ? NONE
                    : new MessageTraits(
                            annotation.reentrant(),
                            Arrays.stream(annotation.answers())
                                    .map(Class::getName)
                                    .collect(Collectors.toUnmodifiableSet()));
        }
    };

    static MessageTraits of(Class<?> type) {
        return CACHE.get(type);
    }

    /**
     * The annotation of the class or of its nearest superclass with one. The child's class may be a generated proxy
     * subclass.
     */
    private static @Nullable SupervisedChild annotationOf(Class<?> type) {
        for (Class<?> each = type; each != null; each = each.getSuperclass()) {
            SupervisedChild annotation = each.getAnnotation(SupervisedChild.class);
            if (annotation != null) {
                return annotation;
            }
        }
        return null;
    }

    /** Whether the class of an exception or one of its superclasses is in one of the three sets. */
    boolean isAnswer(Throwable failure, Set<String> ofSpec, Set<String> ofAllTypes) {
        for (Class<?> each = failure.getClass(); each != null; each = each.getSuperclass()) {
            String name = each.getName();
            if (answers.contains(name) || ofSpec.contains(name) || ofAllTypes.contains(name)) {
                return true;
            }
        }
        return false;
    }
}
