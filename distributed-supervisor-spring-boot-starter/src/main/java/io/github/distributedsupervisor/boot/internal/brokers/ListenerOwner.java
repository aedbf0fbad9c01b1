package io.github.distributedsupervisor.boot.internal.brokers;

import java.lang.reflect.Method;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ListableBeanFactory;

/** A bean that starts and stops some listeners instead of Spring. */
public interface ListenerOwner {

    /**
     * Offers a listener that Spring is about to register.
     *
     * @param method null for a class with several handler methods
     * @return whether this owner takes it
     */
    boolean takes(Object bean, @Nullable Method method, BrokerListener<?> listener);

    /** Offers a listener to all owners, and returns whether one has taken it. */
    static boolean offer(
            ListableBeanFactory beans, @Nullable Object bean, @Nullable Method method, BrokerListener<?> listener) {
        return bean != null
                && beans.getBeansOfType(ListenerOwner.class, false, false).values().stream()
                        .anyMatch(owner -> owner.takes(bean, method, listener));
    }
}
