package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.Cancellable;
import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.calls.content.ChildMethods;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.ReturnTypes;
import io.github.distributedsupervisor.internal.streams.MethodCall;
import io.github.distributedsupervisor.internal.streams.StreamTypes;
import io.github.distributedsupervisor.internal.support.LaterAnswer;
import io.github.distributedsupervisor.internal.support.LaterAnswers;
import io.github.distributedsupervisor.spi.StreamType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Knows for each method of an interface how its calls are sent. */
public final class TypedMethods {

    private static final ClassValue<TypedMethods> CACHE = new ClassValue<>() {
        @Override
        protected TypedMethods computeValue(Class<?> type) {
            return new TypedMethods(type);
        }
    };

    /** Types of answers in parts that need a {@link StreamType}. Listed by name, because Reactor is optional. */
    private static final Set<String> MANY = Set.of("reactor.core.publisher.Flux", "java.util.stream.Stream");

    private final Map<Method, Plan> plans = new HashMap<>();

    private TypedMethods(Class<?> type) {
        ReturnTypes returnTypes = new ReturnTypes(type);
        for (Method method : type.getMethods()) {
            if (!Modifier.isStatic(method.getModifiers())) {
                plans.put(method, Plan.of(method, returnTypes.of(method)));
            }
        }
    }

    public static TypedMethods of(Class<?> type) {
        if (!type.isInterface() || type.isAnnotation()) {
            throw new IllegalArgumentException(
                    type.getName() + " is not an interface; use an interface that the child's class implements");
        }
        return CACHE.get(type);
    }

    public Plan planOf(Method method) {
        return Objects.requireNonNull(plans.get(method), method::toString);
    }

    /** Whether the caller waits for the answer, gets a future or a stream, or gets no answer. */
    public enum Way {
        CALL,
        ASYNC,
        CAST,
        /** The method only combines functions, as {@code Function.andThen} does, so the caller runs it. */
        COMPOSE
    }

    /**
     * How the calls of one method are sent.
     *
     * @param exceptions those that the caller expects
     * @param later creates the return value of an asynchronous method; null when that is a future
     * @param stream creates the return value of a method that returns a stream; null for other methods
     * @param obstacle why the method cannot be called; empty when it can
     */
    public record Plan(
            String signature,
            Way way,
            List<Class<?>> exceptions,
            @Nullable LaterAnswer later,
            @Nullable StreamType stream,
            boolean cancellable,
            String obstacle) {

        static Plan of(Method method, Class<?> result) {
            boolean cast = method.isAnnotationPresent(Cast.class);
            if (cast && result != void.class) {
                throw new IllegalArgumentException(
                        "@Cast is for void methods only, but " + method + " returns a value");
            }
            LaterAnswer later = LaterAnswers.forType(result);
            StreamType stream = later == null ? StreamTypes.forType(result) : null;
            String obstacle = stream == null ? obstacleOf(method, result) : "";
            boolean ofJdk = method.getDeclaringClass().getName().startsWith("java.");
            if (MANY.contains(method.getReturnType().getName()) && !ofJdk && stream == null) {
                throw new IllegalArgumentException(obstacle); // early, because the application can change this method
            }
            boolean future =
                    result == CompletableFuture.class || result == CompletionStage.class || result == Future.class;

            Way way = composes(method)
                    ? Way.COMPOSE
                    : cast ? Way.CAST : future || later != null || stream != null ? Way.ASYNC : Way.CALL;
            boolean cancellable = method.isAnnotationPresent(Cancellable.class);
            if (cancellable && way != Way.ASYNC) {
                throw new IllegalArgumentException(
                        "@Cancellable is for methods that return a future or a Mono, but " + method + " does not");
            }
            List<Class<?>> exceptions = new ArrayList<>(List.of(method.getExceptionTypes()));
            if (way == Way.ASYNC) {
                exceptions.add(Exception.class); // a future can fail with any checked exception
            }
            return new Plan(
                    ChildMethods.signatureOf(method),
                    way,
                    List.copyOf(exceptions),
                    later,
                    stream,
                    cancellable,
                    obstacle);
        }

        private static String obstacleOf(Method method, Class<?> result) {
            if (MANY.contains(result.getName())) {
                return method + " cannot be called: a child answers a call once. Return a List,"
                        + " or a CompletableFuture or Mono of a List. For a stream, return a Flow.Publisher,"
                        + " or a Flux with the Spring Boot starter";
            }
            boolean suspends = Arrays.stream(method.getParameterTypes())
                    .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"));
            return suspends
                    ? method + " cannot be called: it is a suspend function. Let it return a CompletableFuture or a"
                            + " Mono, and await that in the caller"
                    : "";
        }

        private static boolean composes(Method method) {
            Class<?> owner = method.getDeclaringClass();
            return method.isDefault()
                    && (owner == Comparator.class || owner.getPackageName().equals("java.util.function"));
        }

        /** Creates the return value of an asynchronous method. */
        public Object answerOf(MethodCall call) {
            if (stream != null) {
                return stream.of(call.publisher());
            }
            Supplier<CompletableFuture<@Nullable Object>> sending =
                    () -> cancellable ? call.sendCancellable() : call.send(Envelope.Kind.INVOKE, Map.of(), null);
            return later == null ? sending.get() : later.of(sending);
        }

        public @Nullable Object[] message(@Nullable Object @Nullable [] arguments) {
            if (!obstacle.isEmpty()) {
                throw new InvalidMessageException(obstacle, null);
            }
            int count = arguments == null ? 0 : arguments.length;
            @Nullable Object[] message = new @Nullable Object[count + 1];
            message[0] = signature;
            if (arguments != null) {
                System.arraycopy(arguments, 0, message, 1, count);
            }
            return message;
        }
    }
}
