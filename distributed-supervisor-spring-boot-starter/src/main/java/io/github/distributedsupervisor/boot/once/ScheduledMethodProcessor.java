package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnInterceptor;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aot.AotDetector;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.support.BeanDefinitionRegistry;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.scheduling.annotation.ScheduledAnnotationBeanPostProcessor;
import org.springframework.scheduling.config.ScheduledTask;
import org.springframework.scheduling.config.TaskManagementConfigUtils;

/**
 * Schedules {@code @Scheduled} methods like Spring, but skips those with {@link OncePerCluster}, which are called by
 * their children.
 */
final class ScheduledMethodProcessor extends ScheduledAnnotationBeanPostProcessor {

    static final String BEAN_NAME = TaskManagementConfigUtils.SCHEDULED_ANNOTATION_PROCESSOR_BEAN_NAME;

    private @Nullable BeanFactory beanFactory;
    private @Nullable ApplicationContext context;

    private final Map<Class<?>, Set<String>> jobsByClass = new ConcurrentHashMap<>();

    /** A start that fails destroys the beans without closing the context. */
    private volatile boolean started;

    @Override
    public void setBeanFactory(BeanFactory newBeanFactory) {
        super.setBeanFactory(newBeanFactory);
        beanFactory = newBeanFactory;
    }

    @Override
    public void setApplicationContext(ApplicationContext newContext) {
        super.setApplicationContext(newContext);
        context = newContext;
    }

    @Override
    public void onApplicationEvent(ApplicationContextEvent event) {
        super.onApplicationEvent(event);
        if (event.getApplicationContext() == context) {
            started = true;
            event.getApplicationContext().getBean(JobLifecycle.class).handle(event);
        }
    }

    @Override
    public Object postProcessAfterInitialization(Object bean, String beanName) {
        Object processed = super.postProcessAfterInitialization(bean, beanName);
        if (jobsByClass.containsKey(AopProxyUtils.ultimateTargetClass(bean))) {
            beans().scopedJobs().created(beanName);
        }
        return processed;
    }

    @Override
    protected void processScheduled(Scheduled scheduled, Method method, Object bean) {
        OncePerCluster once = AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class);
        if (once != null) {
            beans().requireKnown(method, bean);
            Class<?> type = AopProxyUtils.ultimateTargetClass(bean);
            jobsByClass
                    .computeIfAbsent(type, any -> ConcurrentHashMap.newKeySet())
                    .add(type.getName() + "." + method.getName());
            AsyncJobInterceptor.addTo(bean);
            InterruptedRunAdvisor.addTo(bean);
            if (beans().isTransactional(method)) {
                TurnInterceptor.addTo(bean);
            }
        } else {
            super.processScheduled(scheduled, method, bean);
        }
    }

    /** Applications call this method to cancel the tasks of a bean. Spring calls it at the end of a bean's scope. */
    @Override
    public void postProcessBeforeDestruction(Object bean, String beanName) {
        if (started && !isClosing() && !isScoped(beanName)) {
            Set<String> jobs = jobsByClass.getOrDefault(AopProxyUtils.ultimateTargetClass(bean), Set.of());
            if (!jobs.isEmpty()) {
                throw RefusedCancel.refusal(String.join(", ", jobs));
            }
        }
        super.postProcessBeforeDestruction(bean, beanName);
    }

    private boolean isScoped(String beanName) {
        return ScopedProxyUtils.isScopedTarget(beanName)
                || beans().scopedJobs().beans().contains(beanName);
    }

    /** True before the first listener of the application hears of it. */
    private boolean isClosing() {
        return context instanceof ConfigurableApplicationContext own && own.isClosed();
    }

    /**
     * Includes the tasks that children run, so that the endpoint {@code scheduledtasks} shows them and their last
     * result on this node.
     */
    @Override
    public Set<ScheduledTask> getScheduledTasks() {
        Set<ScheduledTask> tasks = new LinkedHashSet<>(super.getScheduledTasks());
        for (ScheduledTask job : beans().jobs().scheduledTasks()) {
            RefusedCancel.watch(job, this::isClosing);
            tasks.add(job);
        }
        return tasks;
    }

    private OncePerClusterBeans beans() {
        return Objects.requireNonNull(beanFactory).getBean(OncePerClusterBeans.class);
    }

    /** Replaces the processor that {@code @EnableScheduling} has registered, if there is one. */
    static final class Registrar implements BeanDefinitionRegistryPostProcessor {

        @Override
        public void postProcessBeanDefinitionRegistry(BeanDefinitionRegistry registry) {
            // an application that was compiled ahead of time already has this processor
            if (!AotDetector.useGeneratedArtifacts() && registry.containsBeanDefinition(BEAN_NAME)) {
                registry.removeBeanDefinition(BEAN_NAME);
                RootBeanDefinition definition = new RootBeanDefinition(ScheduledMethodProcessor.class);
                definition.setRole(BeanDefinition.ROLE_INFRASTRUCTURE);
                registry.registerBeanDefinition(BEAN_NAME, definition);
            }
        }
    }
}
