package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.context.event.ContextStartedEvent;
import org.springframework.scheduling.annotation.SchedulingConfigurer;
import org.springframework.scheduling.config.ScheduledTaskRegistrar;

/**
 * Lets runs begin on this node when Spring would let them: after all beans have started, and neither while the context
 * is paused nor when it closes. The lifecycle beans that a job uses stop after its run.
 */
final class JobLifecycle implements SmartLifecycle, SchedulingConfigurer {

    static final String BEAN_NAME = "oncePerClusterJobLifecycle";

    private static final Logger LOG = LogText.logger(JobLifecycle.class);
    private static final Duration AFTER_INTERRUPTION = Duration.ofSeconds(2);

    private final OncePerClusterBeans beans;
    private final ConfigurableListableBeanFactory beanFactory;
    private final Duration drainTimeout;
    private volatile @Nullable ScheduledTaskRegistrar registrar;
    private volatile @Nullable Long closedAtNanos;
    private volatile boolean running;

    JobLifecycle(OncePerClusterBeans beans, ConfigurableListableBeanFactory beanFactory, Duration drainTimeout) {
        this.beans = beans;
        this.beanFactory = beanFactory;
        this.drainTimeout = drainTimeout;
    }

    @Override
    public void configureTasks(ScheduledTaskRegistrar tasks) {
        registrar = tasks;
    }

    /** Called for each event of this context, after Spring has chosen its scheduler. */
    void handle(ApplicationContextEvent event) {
        if (event instanceof ContextRefreshedEvent) {
            ScheduledTaskRegistrar tasks = registrar;
            beans.jobs().use(tasks == null ? null : tasks.getScheduler(), beanFactory);
            stopBeforeBeansOfJobs();
            start();
        } else if (event instanceof ContextStartedEvent) {
            start();
        } else if (event instanceof ContextClosedEvent) {
            closedAtNanos = System.nanoTime();
            beans.jobs().gate().close(); // Spring's executors refuse tasks from now on
            stopBeforeBeansOfJobs(); // again, for lazy beans
        }
    }

    private void stopBeforeBeansOfJobs() {
        Set<String> used = new HashSet<>();
        for (String bean : beans.beansWithJobs()) {
            addWithDependencies(bean, used);
            addWithDependencies(ScopedProxyUtils.getTargetBeanName(bean), used);
        }
        for (String bean : used) {
            if (beanFactory.getSingleton(bean) instanceof Lifecycle
                    && !beans.lifecycles().containsKey(bean)) {
                beanFactory.registerDependentBean(bean, BEAN_NAME);
            }
        }
    }

    private void addWithDependencies(String bean, Set<String> used) {
        if (used.add(bean)) {
            for (String dependency : beanFactory.getDependenciesForBean(bean)) {
                addWithDependencies(dependency, used);
            }
        }
    }

    @Override
    public void start() {
        running = true;
        beans.jobs().gate().open();
    }

    @Override
    public void stop() {
        running = false;
        Jobs jobs = beans.jobs();
        jobs.gate().close();
        Long closedAt = closedAtNanos;
        Duration left = closedAt == null ? drainTimeout : drainTimeout.minusNanos(System.nanoTime() - closedAt);
        if (!jobs.gate().awaitEmpty(left)) {
            LOG.warn(
                    "The runs of {} have not ended within {}; they are interrupted and will be repeated. Consider a"
                            + " longer distributed-supervisor.drain-timeout.",
                    jobs.interruptRuns(),
                    drainTimeout);
            jobs.gate().awaitEmpty(AFTER_INTERRUPTION);
        }
    }

    @Override
    public boolean isRunning() {
        return running;
    }

    /** Returns false, because Spring would start the beans of the jobs before their phase. */
    @Override
    public boolean isAutoStartup() {
        return false;
    }

    /**
     * Stops after the supervisor, so that a long run does not keep other children here; earlier if a bean needs it. Starts
     * last, because {@code context.start()} also starts the beans that are not automatic, each after those that it uses.
     */
    @Override
    public int getPhase() {
        return running ? OncePerClusterChildren.SUPERVISOR_PHASE - 1 : DEFAULT_PHASE;
    }
}
