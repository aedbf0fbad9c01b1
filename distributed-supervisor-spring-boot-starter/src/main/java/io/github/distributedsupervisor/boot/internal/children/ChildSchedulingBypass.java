package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.boot.internal.ScheduledAnnotations;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanFactory;
import org.springframework.beans.factory.support.MergedBeanDefinitionPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.core.Ordered;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;

/**
 * Keeps children away from Spring's processor of {@code @Scheduled}, which would call them on its own threads. Spring
 * puts the processors of merged definitions last, so this is one of them, and runs right before that processor.
 */
public final class ChildSchedulingBypass implements MergedBeanDefinitionPostProcessor, Ordered {

    private final ConfigurableListableBeanFactory beanFactory;
    private final Map<Class<?>, Boolean> scheduled = new ConcurrentHashMap<>();

    public ChildSchedulingBypass(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public int getOrder() {
        return LOWEST_PRECEDENCE - 1;
    }

    @Override
    public void postProcessMergedBeanDefinition(RootBeanDefinition definition, Class<?> type, String beanName) {}

    /** Applies the remaining processors but that one. The result null tells Spring to apply none of them. */
    @Override
    public @Nullable Object postProcessAfterInitialization(Object bean, String beanName) {
        if (!SpringChildFactory.isCreating(beanName)
                || !isScheduled(bean)
                || !(beanFactory instanceof AbstractBeanFactory factory)) {
            return bean;
        }
        List<BeanPostProcessor> all = List.copyOf(factory.getBeanPostProcessors());
        for (BeanPostProcessor later : all.subList(all.indexOf(this) + 1, all.size())) {
            if (!(later instanceof ScheduledAnnotationBeanPostProcessor)) {
                later.postProcessAfterInitialization(bean, beanName);
            }
        }
        return null;
    }

    private boolean isScheduled(Object child) {
        return scheduled.computeIfAbsent(
                AopProxyUtils.ultimateTargetClass(child),
                type -> !ScheduledAnnotations.in(type).isEmpty());
    }
}
