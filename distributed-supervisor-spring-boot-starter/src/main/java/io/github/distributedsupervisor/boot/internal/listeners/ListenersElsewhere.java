package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.util.ClassUtils;

/**
 * The durable listeners whose beans only other processes have, for example because of a profile. The cluster names their
 * classes, and this process reads the annotations of its own version of each class.
 *
 * <p>Both are needed. Without the cluster, events would pile up for a listener that no node has, such as one for tests.
 * Without the own annotation, a version in which the method is still an ordinary listener would handle an event itself and
 * save it too.
 */
final class ListenersElsewhere {

    private static final Logger LOGGER = LogText.logger(ListenersElsewhere.class);

    private final ConfigurableListableBeanFactory beanFactory;
    private final BiConsumer<BeanListener, Object> save;
    private final KnownListeners known;
    private final Set<String> classes = new HashSet<>();
    private final Set<String> names = new HashSet<>();
    private final List<ApplicationListener<ApplicationEvent>> selections = new CopyOnWriteArrayList<>();

    /** @param save gets a listener and one of its events, on the thread of the publisher */
    ListenersElsewhere(
            ConfigurableListableBeanFactory beanFactory, KnownListeners known, BiConsumer<BeanListener, Object> save) {
        this.known = known;
        this.beanFactory = beanFactory;
        this.save = save;
    }

    /** Adds the listeners of these classes. Of several with one name, the first counts, and that of this process before all. */
    synchronized void learn(List<String> classNames, List<BeanListener> own) {
        own.forEach(listener -> names.addAll(listener.names()));
        for (String className : classNames) {
            if (classes.add(className)) {
                listenersOf(className).forEach(this::add);
            }
        }
    }

    private List<BeanListener> listenersOf(String className) {
        try {
            Class<?> type = ClassUtils.forName(className, beanFactory.getBeanClassLoader());
            return BeanListener.allOf(className, type, () -> {
                throw new IllegalStateException("this process has no bean of " + className);
            });
        } catch (ClassNotFoundException | LinkageError e) {
            LOGGER.debug("This version of the application lacks the class {} of durable listeners", className, e);
            return List.of();
        }
    }

    private void add(BeanListener listener) {
        if (Collections.disjoint(listener.names(), names)) {
            EventSelection selection =
                    EventSelection.unregistered(listener, beanFactory, event -> save.accept(listener, event));
            known.add(listener, listener.method(), selection);
            selections.add(event -> select(listener, selection, event));
            names.addAll(listener.names());
            LOGGER.info(
                    "This process has no bean for the durable listener '{}', and saves its events for the nodes that have one",
                    listener.annotation().value());
        }
    }

    private static void select(
            BeanListener listener, ApplicationListener<ApplicationEvent> selection, ApplicationEvent event) {
        try {
            selection.onApplicationEvent(event);
        } catch (RuntimeException e) {
            if (NestedExceptionUtils.getMostSpecificCause(e) instanceof NoSuchBeanDefinitionException missing) {
                throw new IllegalStateException(
                        "the condition of the durable listener " + listener + " needs the bean '"
                                + missing.getBeanName()
                                + "', which this process lacks. The publisher of an event evaluates the condition, so give"
                                + " each process that bean, or move the check into the method of the listener",
                        e);
            }
            throw e;
        }
    }

    /** Any thread. */
    void offer(ApplicationEvent event) {
        for (ApplicationListener<ApplicationEvent> selection : selections) {
            selection.onApplicationEvent(event);
        }
    }
}
