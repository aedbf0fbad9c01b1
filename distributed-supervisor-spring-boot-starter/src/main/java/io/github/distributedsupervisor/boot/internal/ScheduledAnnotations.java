package io.github.distributedsupervisor.boot.internal;

import java.lang.reflect.Method;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.core.KotlinDetector;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.annotation.Schedules;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringValueResolver;

/** Finds and reads the {@link Scheduled} annotations of jobs and of children, as Spring does for a bean. */
public final class ScheduledAnnotations {

    private ScheduledAnnotations() {}

    /** Returns the annotations of a method, also repeated and composed ones. */
    public static Set<Scheduled> on(Method method) {
        return AnnotatedElementUtils.getMergedRepeatableAnnotations(method, Scheduled.class, Schedules.class);
    }

    /** Returns the scheduled methods of a class, each with its annotations. */
    public static Map<Method, Set<Scheduled>> in(Class<?> type) {
        return MethodIntrospector.selectMethods(type, (MethodIntrospector.MetadataLookup<Set<Scheduled>>) method -> {
            Set<Scheduled> found = on(method);
            return found.isEmpty() ? null : found;
        });
    }

    /** Whether a method has parameters, apart from the continuation of a suspending function. */
    public static boolean takesParameters(Method method) {
        return method.getParameterCount() > (KotlinDetector.isSuspendingFunction(method) ? 1 : 0);
    }

    /**
     * Reads an annotation into a task that no scheduler runs.
     *
     * @return empty when the schedule is disabled
     * @throws IllegalArgumentException when the annotation is not valid
     */
    public static Optional<ScheduledTask> read(
            Scheduled annotation, StringValueResolver placeholders, Runnable method) {
        Reader reader = new Reader(method);
        reader.setEmbeddedValueResolver(placeholders);
        try {
            reader.read(annotation);
        } catch (IllegalStateException e) {
            // removes the name of Runnable.run from Spring's message, because the user does not know that method
            throw new IllegalArgumentException(
                    String.valueOf(e.getMessage()).replace("Encountered invalid @Scheduled method 'run': ", ""), e);
        }
        return reader.getScheduledTasks().stream().findFirst();
    }

    /** Lets Spring read the annotation of a method, without scheduling the method. */
    private static final class Reader extends ScheduledAnnotationBeanPostProcessor {

        private static final Method RUN = ClassUtils.getMethod(Runnable.class, "run");

        private final Runnable method;

        Reader(Runnable method) {
            this.method = method;
        }

        void read(Scheduled annotation) {
            processScheduled(annotation, RUN, method);
        }

        @Override
        protected Runnable createRunnable(Object target, Method run, @Nullable String scheduler) {
            return method;
        }
    }
}
