package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.boot.NodeDownEvent;
import io.github.distributedsupervisor.boot.NodeUpEvent;
import io.github.distributedsupervisor.boot.internal.listeners.Broker;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.ProcessRole;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.transactions.ChildClass;
import io.github.distributedsupervisor.internal.transactions.ChildMailbox;
import io.github.distributedsupervisor.internal.transactions.CopiedTypes;
import io.github.distributedsupervisor.internal.transactions.SupervisorOfTest;
import io.github.distributedsupervisor.internal.transactions.UnsavedFields;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.EventListener;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** Reports declarations with which an entity would lose data, miss work or get the data of another entity. */
public final class EntityChecks implements SmartInitializingSingleton, ChildFeature {

    private static final Logger LOGGER = LogText.logger(EntityChecks.class);
    private static final String KEY_ADVICE = "The key needs the id and each argument. Add a public method cacheKey()"
            + " that returns id(), and for an argument sku write key = \"{target.cacheKey(), #sku}\".";

    /** The bean with which Spring Boot keeps an entity manager open for each request. */
    private static final String OPEN_IN_VIEW = "openEntityManagerInViewInterceptor";

    private static final Set<Class<?>> EVENTS_OF_EACH_NODE =
            Set.of(NodeUpEvent.class, NodeDownEvent.class, HistoryEvent.class);

    private final ConfigurableListableBeanFactory beanFactory;
    private final UnsavedFields fields = new UnsavedFields();

    public EntityChecks(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public void afterSingletonsInstantiated() {
        Collection<ChildTypes.Entry> entries =
                ChildTypes.find(beanFactory).byType().values();
        if (entries.stream().anyMatch(entry -> ChildClass.of(entry.childClass()).transactional())) {
            checkOpenInView();
        }
        for (ChildTypes.Entry entry : entries) {
            Class<?> type = entry.childClass();
            entry.factory().idleTimes().reportAmbiguous(EntityChecks::refuse); // other children expire too
            checkCopies(type);
            if (ChildClass.of(type).entity()) {
                fields.checkClass(type);
                checkPlaceholders(type);
                checkCacheKeys(type);
                checkTriggers(type, entry.factory().passivateAfter().isPresent());
            } else {
                checkListenersOfWorker(type);
            }
        }
    }

    @Override
    public @Nullable Runnable attach(String beanName, Child child, ChildMailbox mailbox) {
        fields.checkInstance(targetOf(child));
        return null;
    }

    private static Object targetOf(Object bean) {
        Object target = AopProxyUtils.getSingletonTarget(bean);
        return target == null ? bean : targetOf(target);
    }

    /**
     * A singleton would fail the start too, which stops a rolling update. A client creates no entity. Neither may a test
     * slice, or a node that only sends.
     */
    private void checkPlaceholders(Class<?> type) {
        SupervisorProperties properties = beanFactory.getBean(SupervisorProperties.class);
        if (properties.role() == ProcessRole.CLIENT
                || mayOnlySend(properties)
                || beanFactory.getBeanNamesForType(SupervisorOfTest.class, false, false).length > 0) {
            return;
        }
        try {
            InjectedValues.resolveAll(type, beanFactory);
        } catch (IllegalArgumentException | TypeMismatchException e) {
            refuse(
                    "The entity " + type.getName() + " cannot be created: " + e.getMessage() + ".",
                    "Set or correct that property, or give the placeholder a default.");
        }
    }

    /** The list may also contain the address of this node, which is not known yet. */
    private static boolean mayOnlySend(SupervisorProperties properties) {
        return !properties.nodes().isEmpty()
                && properties.nodes().stream().noneMatch(node -> node.equals(properties.nodeName()));
    }

    private void checkOpenInView() {
        if (beanFactory.containsBeanDefinition(OPEN_IN_VIEW)) {
            LOGGER.warn("spring.jpa.open-in-view is on beside supervised entities. A request that has"
                    + " loaded a row before it calls an entity keeps the old values, and can overwrite the entity's"
                    + " change with them. It also holds a connection that the entity may need."
                    + " Set spring.jpa.open-in-view=false.");
        }
    }

    private void checkCopies(Class<?> type) {
        try {
            List<Method> methods = ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                    .flatMap(each -> Stream.of(each.getMethods()))
                    .distinct()
                    .filter(method -> !Modifier.isStatic(method.getModifiers()))
                    .toList();
            methods.forEach(method -> checkInnerKeys(type, method));
            if (ChildClass.of(type).entity()) {
                CopiedTypes.checkState(type, DeclaredTypes.ofState(type));
                methods.forEach(
                        method -> CopiedTypes.checkParameters(type, method, DeclaredTypes.ofParameters(method, type)));
            }
        } catch (TypeNotPresentException | LinkageError e) {
            LOGGER.debug("Cannot inspect the types of {}", type.getName(), e); // a library may lack an optional class
        }
    }

    private void checkInnerKeys(Class<?> type, Method method) {
        List<String> classes = CopiedTypes.withInnerKey(DeclaredTypes.ofParameters(method, type));
        if (!classes.isEmpty()) {
            refuse(
                    "The method " + method.getName() + " of " + type.getName() + " takes " + classes
                            + ", in which @RequestKey has no effect. A retry would take effect twice.",
                    "Move @RequestKey to a parameter of the interface's method.");
        }
    }

    private void checkCacheKeys(Class<?> type) {
        Collection<CacheOperationSource> sources = beanFactory
                .getBeansOfType(CacheOperationSource.class, false, false)
                .values();
        Set<String> methods = namesOf(
                type, method -> sources.stream().anyMatch(source -> CacheKeys.usesDefault(source, type, method)));
        if (!methods.isEmpty()) {
            refuse(
                    "The methods " + methods + " of the entity " + type.getName() + " are cached without a key or key"
                            + " generator. The default key lacks the id, so one entity would get another's result.",
                    "Remove the cache annotation, or name a key or key generator. " + KEY_ADVICE);
        }
        Set<String> shared =
                namesOf(type, method -> sources.stream().anyMatch(source -> CacheKeys.omitsId(source, type, method)));
        if (!shared.isEmpty()) {
            LOGGER.warn(
                    "The cache keys of the methods {} of the entity {} lack its id, so one entity gets another's"
                            + " result. {} If all entities may share the result, move the method to a bean.",
                    shared,
                    type.getName(),
                    KEY_ADVICE);
        }
    }

    /** Warns of methods that Spring calls only while the entity is in memory. */
    private static void checkTriggers(Class<?> type, boolean sleeps) {
        Set<String> methods = namesOf(
                type,
                method -> AnnotatedElementUtils.hasAnnotation(method, EventListener.class)
                        || (sleeps && Broker.listens(method)));
        if (ApplicationListener.class.isAssignableFrom(type)) {
            methods.add("onApplicationEvent");
        }
        if (sleeps) {
            ChildSchedule.annotationsOf(type).keySet().forEach(method -> methods.add(method.getName()));
        }
        if (!methods.isEmpty()) {
            LOGGER.warn(
                    "The scheduled methods and listeners {} of the entity {} run only while it is in memory, and get"
                            + " only the application events of its node. They neither wake it nor keep it awake. Use"
                            + " reminders instead of @Scheduled, and let a listener on a bean send it durable"
                            + " messages.",
                    methods,
                    type.getName());
        }
    }

    private static void checkListenersOfWorker(Class<?> type) {
        Set<String> methods = namesOf(type, EntityChecks::listensToEventOfOneNode);
        if (!methods.isEmpty()) {
            LOGGER.warn(
                    "The listeners {} of the worker {} get only the events that are published on its own node. To get"
                            + " those of all nodes, let a listener on a bean call the worker.",
                    methods,
                    type.getName());
        }
    }

    /** Each node publishes Spring's events by itself. */
    private static boolean listensToEventOfOneNode(Method method) {
        EventListener listener = AnnotatedElementUtils.findMergedAnnotation(method, EventListener.class);
        return listener != null
                && Stream.concat(Stream.of(listener.classes()), Stream.of(method.getParameterTypes()))
                        .anyMatch(event -> !EVENTS_OF_EACH_NODE.contains(event)
                                && !event.getName().startsWith("org.springframework."));
    }

    private static Set<String> namesOf(Class<?> type, Predicate<Method> filter) {
        return MethodIntrospector.selectMethods(type, (ReflectionUtils.MethodFilter) filter::test).stream()
                .map(Method::getName)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Fails the start. */
    private static void refuse(String description, String action) {
        throw new InvalidSupervisorSetupException(description, action);
    }
}
