package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.internal.listeners.Broker;
import io.github.distributedsupervisor.boot.internal.listeners.BrokerListener;
import io.github.distributedsupervisor.boot.internal.listeners.ListenerOwner;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.ChildMailbox;
import java.io.Serial;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.event.EventListener;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.util.ReflectionUtils;

/**
 * Ties the listeners of a child's class, such as {@code @JmsListener}, to each instance. They start after its {@code
 * onStart} and stop before its state is captured. Spring would keep them running for ever.
 */
public final class ChildBrokerListeners implements ListenerOwner, SmartInitializingSingleton {

    private static final Logger LOGGER = LogText.logger(ChildBrokerListeners.class);

    private static final String KAFKA_RETRIES = "org.springframework.kafka.retrytopic.";

    /** The listeners of the child that this thread creates. */
    private static final ThreadLocal<List<BrokerListener<?>>> COLLECTED = new ThreadLocal<>();

    private final ConfigurableListableBeanFactory beanFactory;

    public ChildBrokerListeners(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    /** Creates a child, and adds its listeners to the list. */
    static Child collect(List<BrokerListener<?>> listeners, Supplier<Child> creation) {
        COLLECTED.set(listeners);
        try {
            return creation.get();
        } finally {
            COLLECTED.remove();
        }
    }

    @Override
    public boolean takes(Object bean, @Nullable Method method, BrokerListener<?> listener) {
        List<BrokerListener<?>> listeners = COLLECTED.get();
        if (listeners == null) {
            return false;
        }
        // Spring Kafka adds a listener of its own for the dead-letter topic of each instance
        boolean ofRetries = !listeners.isEmpty() && bean.getClass().getName().startsWith(KAFKA_RETRIES);
        return (bean instanceof Child || ofRetries) && listeners.add(listener);
    }

    /** Lets an instance crash, in turn with its messages, because one of its listeners has failed. */
    @SuppressWarnings("ReferenceEquality") // a later instance has listeners of its own
    static void crash(Child instance, ChildMailbox mailbox, String reason) {
        var unused = mailbox.submit(current -> {
                    if (current == instance) {
                        throw new ListenerFailure(reason);
                    }
                    return null;
                })
                .whenCompleteAsync(
                        (nothing, refusal) -> {
                            if (refusal instanceof MailboxFullException) {
                                crash(instance, mailbox, reason);
                            }
                        },
                        CompletableFuture.delayedExecutor(1, TimeUnit.SECONDS, Runnable::run));
    }

    /** An error, because the answers of a child can include each unchecked exception. */
    private static final class ListenerFailure extends Error {

        @Serial
        private static final long serialVersionUID = 1L;

        ListenerFailure(String reason) {
            super(reason);
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            Class<?> type = entry.childClass();
            check(type.getName(), type);
            for (Method method :
                    ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
                check(type.getName() + "." + method.getName(), method);
            }
        }
    }

    private static void check(String place, AnnotatedElement element) {
        MergedAnnotations annotations =
                MergedAnnotations.from(element, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY);
        List<Class<?>> types = annotations.stream()
                .<Class<?>>map(MergedAnnotation::getType)
                .distinct()
                .toList();
        types.stream()
                .filter(Broker::isSupported)
                .forEach(type -> LOGGER.warn(
                        "{} has @{}. It listens while the child runs, but bypasses the mailbox: it runs on other threads, at the same time as the child's methods. Move it to a bean that calls the child, and add @OncePerCluster there if only one node is to listen.",
                        place,
                        type.getSimpleName()));
        if (!Broker.listens(element) && !annotations.isPresent(EventListener.class)) {
            types.stream()
                    .filter(ChildBrokerListeners::registersInstance)
                    .forEach(type -> LOGGER.warn(
                            "{} has @{}, which the supervisor cannot stop. It bypasses the mailbox, and may go on calling an instance that has stopped or moved. Move it to a bean that calls the child.",
                            place,
                            type.getSimpleName()));
        }
    }

    private static boolean registersInstance(Class<?> annotation) {
        return annotation.getSimpleName().endsWith("Listener")
                || annotation.getPackageName().equals("org.springframework.integration.annotation");
    }
}
