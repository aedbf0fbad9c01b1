package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import java.lang.reflect.Method;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationEventMulticaster;
import org.springframework.context.event.ApplicationListenerMethodAdapter;
import org.springframework.context.event.DefaultEventListenerFactory;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.context.event.GenericApplicationListener;
import org.springframework.context.event.GenericApplicationListenerAdapter;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.AnnotationAwareOrderComparator;
import org.springframework.core.annotation.OrderUtils;
import org.springframework.util.ClassUtils;

/**
 * Passes the events of the application to the children of this node that listen to them. Spring would create a new
 * object for each event instead, because children are prototypes.
 */
public final class ChildListeners implements ChildFeature, EventListenerFactory, SmartInitializingSingleton, Ordered {

    private static final Method ON_EVENT =
            ClassUtils.getMethod(ApplicationListener.class, "onApplicationEvent", ApplicationEvent.class);

    private final ConfigurableListableBeanFactory beanFactory;
    private final Map<String, ChildAudience> audiences = new ConcurrentHashMap<>();

    public ChildListeners(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public @Nullable Runnable attach(String beanName, Child child, ChildMailbox mailbox) {
        ChildAudience audience = audiences.get(beanName);
        return audience == null ? null : audience.add(mailbox);
    }

    private ChildAudience audienceOf(String beanName) {
        return audiences.computeIfAbsent(beanName, name -> new ChildAudience());
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Returns true, because a method does not show whether a child has inherited it. */
    @Override
    public boolean supportsMethod(Method method) {
        return true;
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        if (!Child.class.isAssignableFrom(type) || !beanFactory.isPrototype(beanName)) {
            return usualFactoryOf(AopUtils.getMostSpecificMethod(method, type))
                    .createApplicationListener(beanName, type, method);
        }
        return new ByMethod(beanName, type, method, audienceOf(beanName));
    }

    private EventListenerFactory usualFactoryOf(Method method) {
        return beanFactory.getBeansOfType(EventListenerFactory.class, false, false).values().stream()
                .filter(factory -> !(factory instanceof ChildListeners))
                .sorted(AnnotationAwareOrderComparator.INSTANCE)
                .filter(factory -> factory.supportsMethod(method))
                .findFirst()
                .orElseGet(DefaultEventListenerFactory::new);
    }

    /** Takes over the children that implement {@link ApplicationListener}. */
    @Override
    public void afterSingletonsInstantiated() {
        ApplicationEventMulticaster multicaster = beanFactory.getBean(
                AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME, ApplicationEventMulticaster.class);
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            if (ApplicationListener.class.isAssignableFrom(entry.childClass())) {
                multicaster.removeApplicationListenerBean(entry.beanName());
                multicaster.addApplicationListener(new ByInterface(entry.childClass(), audienceOf(entry.beanName())));
            }
        }
    }

    private static void tell(
            ChildAudience audience, Method method, @Nullable Object[] arguments, Consumer<Object> results) {
        Object event = arguments.length == 0 ? null : arguments[0];
        audience.tell(
                event == null ? "for " + method.getName() : event.getClass().getName(),
                new MethodTask(method, child -> ChildInvocations.invoke(child, method, arguments, results)));
    }

    /** Spring's adapter still chooses the events and checks the condition, on the thread of the publisher. */
    private static final class ByMethod extends ApplicationListenerMethodAdapter {

        private final Method method;
        private final ChildAudience audience;

        ByMethod(String beanName, Class<?> type, Method method, ChildAudience audience) {
            super(beanName, type, method);
            this.method = method;
            this.audience = audience;
        }

        @Override
        protected @Nullable Object doInvoke(@Nullable Object... arguments) {
            tell(audience, method, arguments, this::handleResult);
            return null;
        }
    }

    private record ByInterface(Class<?> type, ChildAudience audience) implements GenericApplicationListener {

        @Override
        public boolean supportsEventType(ResolvableType event) {
            ResolvableType declared =
                    ResolvableType.forClass(type).as(ApplicationListener.class).getGeneric();
            return declared.resolve() == null || declared.isAssignableFrom(event);
        }

        @Override
        public int getOrder() {
            return OrderUtils.getOrder(type, LOWEST_PRECEDENCE);
        }

        @Override
        public void onApplicationEvent(ApplicationEvent event) {
            audience.tell(event.getClass().getName(), new MethodTask(ON_EVENT, child -> {
                GenericApplicationListenerAdapter listener =
                        new GenericApplicationListenerAdapter((ApplicationListener<?>) child);
                // a SmartApplicationListener chooses its events itself
                if (listener.supportsEventType(ResolvableType.forInstance(event))
                        && listener.supportsSourceType(event.getSource().getClass())) {
                    listener.onApplicationEvent(event);
                }
                return null;
            }));
        }
    }
}
