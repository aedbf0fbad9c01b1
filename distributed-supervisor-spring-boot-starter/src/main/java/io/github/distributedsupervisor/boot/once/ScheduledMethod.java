package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnInterceptor;
import io.micrometer.observation.ObservationRegistry;
import java.lang.reflect.Method;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.KotlinDetector;
import org.springframework.core.ReactiveAdapter;
import org.springframework.core.ReactiveAdapterRegistry;
import org.springframework.scheduling.support.DefaultScheduledTaskObservationConvention;
import org.springframework.scheduling.support.ScheduledTaskObservationContext;
import org.springframework.scheduling.support.ScheduledTaskObservationDocumentation;
import org.springframework.util.ReflectionUtils;
import reactor.core.publisher.Flux;

/**
 * Calls a scheduled method of a bean and waits until its asynchronous result is complete. Creates the same observation
 * as Spring.
 */
final class ScheduledMethod implements Runnable {

    private static final DefaultScheduledTaskObservationConvention CONVENTION =
            new DefaultScheduledTaskObservationConvention();

    /** The method that this thread is about to call for a run. If it has {@code @Async}, the call then waits for its end. */
    static final ThreadLocal<@Nullable Method> CALLING = new ThreadLocal<>();

    private final ConfigurableListableBeanFactory beanFactory;
    private final String beanName;
    private final Method method;
    private final boolean transactional;

    ScheduledMethod(
            ConfigurableListableBeanFactory beanFactory, String beanName, Method method, boolean transactional) {
        this.beanFactory = beanFactory;
        this.beanName = beanName;
        this.method = method;
        this.transactional = transactional;
    }

    @Override
    public void run() {
        Object bean = beanFactory.getBean(beanName);
        ScheduledTaskObservationContext context = new ScheduledTaskObservationContext(bean, method);
        ObservationRegistry registry =
                beanFactory.getBeanProvider(ObservationRegistry.class).getIfAvailable(() -> ObservationRegistry.NOOP);
        ScheduledTaskObservationDocumentation.TASKS_SCHEDULED_EXECUTION
                .observation(null, CONVENTION, () -> context, registry)
                .observe(() -> {
                    call(bean);
                    context.setComplete(true);
                });
    }

    private void call(Object bean) {
        Method callable = AopUtils.selectInvocableMethod(method, bean.getClass());
        ReflectionUtils.makeAccessible(callable);
        if (transactional) {
            TurnInterceptor.callBeanOfJob(bean, callable);
            return;
        }
        Object result = KotlinDetector.isSuspendingFunction(callable)
                ? SuspendingFunctions.call(callable, bean)
                : invoke(callable, bean);
        if (result instanceof CompletionStage<?> stage) {
            await(stage);
        } else if (result != null) {
            ReactiveAdapter adapter =
                    ReactiveAdapterRegistry.getSharedInstance().getAdapter(null, result);
            if (adapter != null) {
                Flux.from(adapter.toPublisher(result)).then().block(); // an interruption cancels the subscription
            }
        }
    }

    private @Nullable Object invoke(Method callable, Object bean) {
        CALLING.set(method);
        try {
            return ReflectionUtils.invokeMethod(callable, bean);
        } finally {
            CALLING.remove();
        }
    }

    /** Waits even when interrupted. Otherwise the work would continue while another node starts the next run. */
    private static void await(CompletionStage<?> stage) {
        try {
            stage.toCompletableFuture().join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof RuntimeException cause) {
                throw cause;
            }
            throw e;
        }
    }

    @Override
    public String toString() {
        return method.getDeclaringClass().getName() + "." + method.getName();
    }
}
