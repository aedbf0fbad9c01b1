package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.util.Map;
import org.slf4j.Logger;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.support.DefaultLifecycleProcessor;

/**
 * Starts and stops lifecycle beans like Spring. For those with {@link OncePerCluster} it only gives and takes the
 * {@link LifecyclePermit}; their children start and stop them.
 */
final class LifecycleBeanProcessor extends DefaultLifecycleProcessor {

    private static final Logger LOG = LogText.logger(LifecycleBeanProcessor.class);

    private final OncePerClusterBeans beans;
    private final ConfigurableListableBeanFactory beanFactory;
    private final Duration timeout;
    private volatile boolean leftToSupervisor;

    LifecycleBeanProcessor(OncePerClusterBeans beans, ConfigurableListableBeanFactory beanFactory, Duration timeout) {
        this.beans = beans;
        this.beanFactory = beanFactory;
        this.timeout = timeout;
        setTimeoutPerShutdownPhase(timeout.toMillis());
    }

    @Override
    public void onRefresh() {
        beans.requireListeners();
        Map<String, Lifecycle> all = beansOfSpring();
        all.forEach(beans::requireKnown);
        for (String once : beans.lifecycles().keySet()) {
            for (String dependent : beanFactory.getDependentBeans(once)) {
                if (all.containsKey(dependent)) {
                    LOG.warn(
                            "The bean '{}' depends on the bean '{}', which has @OncePerCluster. It may start before"
                                    + " that bean, and on a node where that bean does not run. If they belong together,"
                                    + " start both from one bean with @OncePerCluster.",
                            dependent,
                            once);
                }
            }
        }
        super.onRefresh();
    }

    /**
     * A bean that stops before the supervisor runs nowhere until the supervisor has moved its child. So it keeps running
     * until then, unless another bean of the application stops in the meantime.
     */
    @Override
    public void onClose() {
        leftToSupervisor = beansOfSpring().entrySet().stream()
                .noneMatch(each -> !beans.lifecycles().containsKey(each.getKey())
                        && getPhase(each.getValue()) >= OncePerClusterChildren.SUPERVISOR_PHASE
                        && !isInfrastructure(each.getValue()));
        super.onClose();
    }

    /** Whether a bean is the supervisor's own, or one of Spring Boot, such as the web server. */
    private static boolean isInfrastructure(Lifecycle bean) {
        String type = bean.getClass().getName();
        return type.startsWith("org.springframework.boot.")
                || type.equals("io.github.distributedsupervisor.boot.autoconfigure.SupervisorLifecycle");
    }

    /** Leaves out the targets of scoped proxies with the annotation, which Spring would start as well. */
    private Map<String, Lifecycle> beansOfSpring() {
        Map<String, Lifecycle> all = super.getLifecycleBeans();
        beans.lifecycles().keySet().forEach(name -> all.remove(ScopedProxyUtils.getTargetBeanName(name)));
        return all;
    }

    @Override
    protected Map<String, Lifecycle> getLifecycleBeans() {
        Map<String, Lifecycle> all = beansOfSpring();
        if (leftToSupervisor) {
            all.keySet().removeAll(beans.lifecycles().keySet());
        } else {
            beans.lifecycles().forEach((name, permit) -> all.put(name, permit.standIn(all.get(name), timeout)));
        }
        return all;
    }
}
