package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.internal.support.LogText;
import org.slf4j.Logger;
import org.springframework.beans.BeansException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Creates the beans of jobs again after Spring Cloud has refreshed them. Its scope waits for the next call, which never
 * comes for a job that is switched off.
 */
final class RefreshListener implements SmartApplicationListener {

    private static final Logger LOG = LogText.logger(RefreshListener.class);
    private static final String EVENT = "org.springframework.cloud.context.scope.refresh.RefreshScopeRefreshedEvent";
    private static final String SCOPE = "refresh";

    private final ScopedJobs jobs;
    private final ConfigurableListableBeanFactory beanFactory;

    RefreshListener(ScopedJobs jobs, ConfigurableListableBeanFactory beanFactory) {
        this.jobs = jobs;
        this.beanFactory = beanFactory;
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return type.getName().equals(EVENT);
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        for (String bean : jobs.beans()) {
            try {
                if (SCOPE.equals(beanFactory.getMergedBeanDefinition(bean).getScope())) {
                    beanFactory.getBean(bean); // does nothing to one that was not refreshed
                }
            } catch (BeansException e) {
                LOG.error("The bean '{}' cannot be created after a refresh, so the runs of its jobs fail", bean, e);
            }
        }
    }
}
