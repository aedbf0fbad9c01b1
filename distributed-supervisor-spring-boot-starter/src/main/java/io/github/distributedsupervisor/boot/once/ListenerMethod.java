package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.SmartLifecycle;

/** The listeners of one method with {@link OncePerCluster}, as the lifecycle that its child starts and stops. */
final class ListenerMethod implements SmartLifecycle, LifecycleChild.Watch {

    private final ConfigurableListableBeanFactory beanFactory;
    private final String bean;
    private final Method method;
    private final List<BrokerListener<?>> listeners = new CopyOnWriteArrayList<>();
    private volatile boolean running;

    ListenerMethod(ConfigurableListableBeanFactory beanFactory, String bean, Method method) {
        this.beanFactory = beanFactory;
        this.bean = bean;
        this.method = method;
    }

    boolean is(Method other) {
        return method.equals(other);
    }

    /** Tells beans of the same class apart. A lazy bean registers its listeners while it is being created. */
    boolean belongsTo(Object instance) {
        Object singleton = beanFactory.containsSingleton(bean) ? beanFactory.getSingleton(bean) : null;
        return singleton == null ? beanFactory.isCurrentlyInCreation(bean) : targetOf(singleton) == targetOf(instance);
    }

    private static Object targetOf(Object proxy) {
        Object target = AopProxyUtils.getSingletonTarget(proxy);
        return target == null ? proxy : targetOf(target);
    }

    void add(BrokerListener<?> listener) {
        listeners.add(listener);
    }

    @Override
    public Runnable begin(ChildContext context) {
        listeners.forEach(listener -> listener.onFailure(context::stopAbnormally));
        return () -> {}; // a listener that stops reports nothing
    }

    /** Throws an exception when Spring has not offered the listener, which then runs on every node or on none. */
    void requireListeners() {
        beanFactory.getBean(bean); // it may be lazy
        if (listeners.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "The method " + method.getName() + " of the bean '" + bean
                            + "' has @OncePerCluster, but its listener is not in Spring's default registry of listeners.",
                    "Add Spring Boot's starter for the broker, or @EnableJms, @EnableKafka or @EnableRabbit. Do not replace the endpoint registry.");
        }
    }

    @Override
    public void start() {
        running = true;
        listeners.forEach(BrokerListener::start);
    }

    @Override
    public void stop() {
        listeners.forEach(BrokerListener::stop);
        running = false;
    }

    @Override
    public boolean isRunning() {
        return running;
    }
}
