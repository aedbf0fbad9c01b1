package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.boot.DurableEventListener;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.context.event.EventListenerMethodProcessor;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotatedElementUtils;

/** Selects the events of a listener by its parameter and its condition, and passes them to an action instead of to the method. */
final class EventSelection extends ApplicationListenerMethodAdapter {

    private final Consumer<Object> action;
    private final boolean hasKey;

    /** Null unless the method takes a list of its events. */
    private final @Nullable ResolvableType element;

    EventSelection(String beanName, Class<?> type, Method method, Consumer<Object> action) {
        super(beanName, type, method);
        this.element = method.getParameterTypes()[0] == List.class
                ? ResolvableType.forMethodParameter(method, 0, type).getGeneric()
                : null;
        this.action = action;
        DurableEventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, DurableEventListener.class);
        this.hasKey = listener != null && !listener.key().isEmpty();
    }

    /**
     * For a listener that Spring has not registered. Only Spring's processor can give it the evaluator of its condition, so
     * one runs in a context of its own, which is never started and creates no bean.
     */
    static EventSelection unregistered(BeanListener listener, BeanFactory beans, Consumer<Object> action) {
        GenericApplicationContext context = new GenericApplicationContext() {
            @Override
            protected void assertBeanFactoryActive() {}
        };
        List<EventSelection> created = new ArrayList<>();
        context.getBeanFactory().setParentBeanFactory(beans);
        context.registerBeanDefinition(listener.beanClass().getName(), new RootBeanDefinition(listener.beanClass()));
        context.getBeanFactory().registerSingleton(EventSelection.class.getName(), new EventListenerFactory() {
            @Override
            public boolean supportsMethod(Method method) {
                return method.equals(listener.method());
            }

            @Override
            public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
                created.add(new EventSelection(beanName, type, method, action));
                return created.get(0);
            }
        });
        EventListenerMethodProcessor processor = new EventListenerMethodProcessor();
        processor.setApplicationContext(context);
        processor.postProcessBeanFactory(context.getBeanFactory());
        processor.afterSingletonsInstantiated();
        return created.get(0);
    }

    /** Whether an event fits the parameter, whatever the condition says. */
    boolean fits(PayloadApplicationEvent<?> event) {
        return element == null ? supportsEventType(event.getResolvableType()) : resolveArguments(event) != null;
    }

    @Override
    public boolean supportsEventType(ResolvableType eventType) {
        return element == null
                ? super.supportsEventType(eventType)
                : PayloadApplicationEvent.class.isAssignableFrom(eventType.toClass());
    }

    /** So the condition of a batch sees one event. */
    @Override
    protected @Nullable Object @Nullable [] resolveArguments(ApplicationEvent event) {
        if (element == null) {
            return super.resolveArguments(event);
        }
        if (!(event instanceof PayloadApplicationEvent<?> published)) {
            return null;
        }
        ResolvableType type = published.getResolvableType().getGeneric();
        boolean fits = element.toClass().isInstance(published.getPayload())
                && (!element.hasGenerics() || element.isAssignableFrom(type));
        return fits ? new Object[] {published.getPayload()} : null;
    }

    /** An event with a key is saved before the listeners without an order get it, because those may publish the next one. */
    @Override
    public int getOrder() {
        return hasKey ? Math.min(super.getOrder(), LOWEST_PRECEDENCE - 1) : super.getOrder();
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false; // only the thread of the publisher has its transaction
    }

    @Override
    protected @Nullable Object doInvoke(@Nullable Object... arguments) {
        action.accept(Objects.requireNonNull(arguments[0]));
        return null;
    }
}
