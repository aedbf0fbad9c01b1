package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnInterceptor;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Prepares each new object behind the scoped proxy of a durable listener, before any thread can call it. */
public final class ScopedListenerProcessor implements BeanPostProcessor {

    private final Map<Class<?>, Boolean> listens = new ConcurrentHashMap<>();

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Advised
                && ScopedProxyUtils.isScopedTarget(name)
                && listens.computeIfAbsent(
                        AopProxyUtils.ultimateTargetClass(bean),
                        type -> !BeanListener.allOf(name, type, () -> bean).isEmpty())) {
            TurnInterceptor.addTo(bean);
        }
        return bean;
    }
}
