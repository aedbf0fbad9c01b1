package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.reactivestreams.Subscriber;
import org.reactivestreams.Subscription;
import org.springframework.aop.support.AopUtils;
import org.springframework.core.CoroutinesUtils;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Calls a listener or a scheduled method of a child, whose work may end after the method has returned. */
final class ChildInvocations {

    private static final boolean REACTIVE_STREAMS =
            ClassUtils.isPresent("org.reactivestreams.Publisher", ChildInvocations.class.getClassLoader());

    private ChildInvocations() {}

    /** Whether the work of a method can end after it has returned. */
    static boolean endsLater(Method method) {
        return KotlinDetector.isSuspendingFunction(method)
                || CompletionStage.class.isAssignableFrom(method.getReturnType())
                || adapterOf(method.getReturnType()) != null;
    }

    private static @Nullable ReactiveAdapter adapterOf(Class<?> type) {
        return REACTIVE_STREAMS ? ReactiveAdapterRegistry.getSharedInstance().getAdapter(type) : null;
    }

    /**
     * Calls a method through the proxy of the child, if it has one.
     *
     * @param results gets each value that the method produces
     * @return completes when the work has ended; null if it has already
     */
    static @Nullable CompletionStage<?> invoke(
            Child child, Method method, @Nullable Object[] arguments, Consumer<Object> results) throws Exception {
        Object result = call(child, AopUtils.selectInvocableMethod(method, child.getClass()), arguments);
        if (result == null) {
            return null;
        }
        if (result instanceof CompletionStage<?> stage) {
            return stage.thenAcceptAsync(
                    value -> {
                        if (value != null) {
                            results.accept(value);
                        }
                    },
                    Runnable::run);
        }
        ReactiveAdapter adapter = adapterOf(result.getClass());
        if (adapter != null) {
            return Subscribing.to(adapter, result, results);
        }
        results.accept(result);
        return null;
    }

    private static @Nullable Object call(Child child, Method method, @Nullable Object[] arguments) throws Exception {
        ReflectionUtils.makeAccessible(method);
        if (KotlinDetector.isSuspendingFunction(method)) {
            return CoroutinesUtils.invokeSuspendingFunction(method, child, arguments);
        }
        try {
            return method.invoke(child, arguments);
        } catch (InvocationTargetException e) {
            ReflectionUtils.rethrowException(e.getTargetException());
            throw e;
        }
    }

    /** Loaded only with Reactive Streams. */
    private record Subscribing(Consumer<Object> results, CompletableFuture<Boolean> ended)
            implements Subscriber<Object> {

        static CompletionStage<?> to(ReactiveAdapter adapter, Object source, Consumer<Object> results) {
            CompletableFuture<Boolean> ended = new CompletableFuture<>();
            adapter.toPublisher(source).subscribe(new Subscribing(results, ended));
            return ended;
        }

        @Override
        public void onSubscribe(Subscription subscription) {
            subscription.request(Long.MAX_VALUE);
        }

        @Override
        public void onNext(Object value) {
            try {
                results.accept(value);
            } catch (RuntimeException e) {
                ended.completeExceptionally(e);
            }
        }

        @Override
        public void onError(Throwable failure) {
            ended.completeExceptionally(failure);
        }

        @Override
        public void onComplete() {
            ended.complete(true);
        }
    }
}
