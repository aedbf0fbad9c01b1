package io.github.distributedsupervisor.boot.internal.listeners;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnInterceptor;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.KeyText;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.delivery.ListenerType;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.EventListenerFactory;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.util.ClassUtils;
import org.springframework.util.function.SingletonSupplier;

/** Gives the supervisor a type of children for each durable listener, and gives Spring a listener that saves its events. */
public final class DurableListeners
        implements EventListenerFactory,
                Ordered,
                ApplicationListener<PayloadApplicationEvent<?>>,
                SmartInitializingSingleton {

    private static final Logger LOGGER = LogText.logger(DurableListeners.class);
    private static final Set<String> SCOPES_OF_CALLERS = Set.of("request", "session", "websocket");

    private final ConfigurableListableBeanFactory beanFactory;
    private final SingletonSupplier<List<BeanListener>> listeners = SingletonSupplier.of(this::find);
    private volatile @Nullable DistributedSupervisor supervisor;

    /** Spring registers annotated listeners only when all singletons exist. */
    private volatile boolean registered;

    private final ListenersElsewhere elsewhere;
    private final KnownListeners known = new KnownListeners();

    /** The keys, by the names of the listeners that have one. */
    private final Map<String, KeyExpression> expressions = new ConcurrentHashMap<>();

    /** The events from before the supervisor exists, when the listeners of other nodes are not known yet. */
    private final List<ApplicationEvent> earlyEvents = new CopyOnWriteArrayList<>();

    private final Supplier<List<ApplicationListener<ApplicationEvent>>> refusals = SingletonSupplier.of(this::refusals);

    public DurableListeners(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
        this.elsewhere = new ListenersElsewhere(beanFactory, known, this::saveForOtherNodes);
    }

    public List<BeanListener> all() {
        return listeners.obtain();
    }

    /** Creates no bean, because a listener may need the supervisor. */
    private List<BeanListener> find() {
        List<BeanListener> found = new ArrayList<>();
        for (String name : beanFactory.getBeanNamesForType(Object.class, true, false)) {
            // the type of a scoped proxy may not be known yet, so its target stands for it
            Class<?> type = hasScopedTarget(name) ? null : classOf(name);
            if (type != null
                    && !type.getName().startsWith("org.springframework.boot.")
                    && AnnotationUtils.isCandidateClass(type, DurableEventListener.class)) {
                String bean = ScopedProxyUtils.isScopedTarget(name) ? ScopedProxyUtils.getOriginalBeanName(name) : name;
                found.addAll(BeanListener.allOf(bean, type, SingletonSupplier.of(() -> prepare(bean))));
            }
        }
        for (BeanListener listener : found) {
            listener.check();
            var unused = keyOf(listener);
            checkScope(listener);
        }
        return found;
    }

    private boolean hasScopedTarget(String bean) {
        return beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(bean));
    }

    private void checkScope(BeanListener listener) {
        String bean = listener.beanName();
        String target = ScopedProxyUtils.getTargetBeanName(bean);
        if (hasScopedTarget(bean) ? beanFactory.isPrototype(target) : !beanFactory.isSingleton(bean)) {
            throw listener.refusal(
                    "belongs to a child or a prototype, or to a scoped bean without a proxy",
                    "Move it to a singleton bean, which can send a message to a child.");
        }
        String scope = hasScopedTarget(bean)
                ? beanFactory.getMergedBeanDefinition(target).getScope()
                : null;
        if (scope != null && SCOPES_OF_CALLERS.contains(scope)) {
            throw listener.refusal(
                    "belongs to a bean of the scope '" + scope + "', which is not active when an event is delivered",
                    "Move it to a singleton bean, and put what it needs into the event.");
        }
    }

    private Optional<KeyExpression> keyOf(BeanListener listener) {
        return listener.concurrencyPerKey() == 0
                ? Optional.empty()
                : Optional.of(expressions.computeIfAbsent(
                        listener.annotation().value(), name -> new KeyExpression(listener, beanFactory)));
    }

    private @Nullable Class<?> classOf(String name) {
        Class<?> type = beanFactory.getType(name, false);
        type = type != null && Proxy.isProxyClass(type) ? AutoProxyUtils.determineTargetClass(beanFactory, name) : type;
        return type == null ? null : ClassUtils.getUserClass(type);
    }

    private Object prepare(String name) {
        Object bean = beanFactory.getBean(name);
        TurnInterceptor.addTo(bean);
        return bean;
    }

    public void registerWith(
            DistributedSupervisorBuilder builder, SupervisorProperties properties, Set<String> childTypes) {
        Map<String, SupervisorProperties.MessageType> unused =
                new TreeMap<>(properties.messages().types());
        Map<String, Object> owners = new HashMap<>();
        childTypes.forEach(type -> owners.put(type, "a type of children"));
        for (BeanListener listener : all()) {
            List<String> keys = unused.keySet().stream()
                    .filter(key ->
                            MessagePolicies.names(key, listener.annotation().value()))
                    .toList();
            ListenerType type = listener.typeWith(keys.isEmpty() ? null : unused.get(keys.get(0)));
            keys.forEach(unused::remove);
            for (String name : listener.names()) {
                Object earlier = owners.putIfAbsent(name, listener);
                if (earlier != null) {
                    throw listener.refusal(
                            "has the name '" + name + "', and so has " + earlier, "Give one of them another name.");
                }
            }
            type.registerWith(builder, properties.drainTimeout());
            listener.eventPackage().ifPresent(builder::messagePackage);
        }
        unused.values().removeIf(each -> each.rate() == null && each.timeout() == null);
        unused.forEach((key, own) -> LOGGER.warn(
                "distributed-supervisor.messages.types.{}.{} has no effect, because no durable listener has that name.",
                key,
                own.rate() != null ? "rate" : "timeout"));
    }

    public void publishTo(DistributedSupervisor first) {
        earlyEvents.forEach(elsewhere::offer);
        earlyEvents.clear();
        supervisor = first;
        try {
            ((DurableListener.Publisher) first.messages()).selectWith(this::select);
        } catch (IllegalStateException e) {
            LOGGER.trace("without a database, supervisor.events() throws the same exception", e);
        }
    }

    private List<DurableListener.Selected> select(Object event) {
        if (!registered) {
            PayloadApplicationEvent<?> early = new PayloadApplicationEvent<>(this, event);
            refusals.get().forEach(refusal -> refusal.onApplicationEvent(early));
        }
        List<DurableListener.Selected> selected = new ArrayList<>();
        for (KnownListeners.Known each : known.of(event)) {
            String name = each.listener().annotation().value();
            each.listener().eventPackage().ifPresent(publisher(name)::allow);
            KeyText key = keyOf(each.listener())
                    .map(expression -> expression.of(event))
                    .orElse(null);
            selected.add(new DurableListener.Selected(name, each.method(), key));
        }
        return selected;
    }

    /** Refuses a listener whose events have a field that cannot be saved.  */
    public void checkEvents() {
        if (supervisor == null) {
            return;
        }
        for (BeanListener listener : all()) {
            String name = listener.annotation().value();
            try {
                publisher(name).checkEvents(name, listener.method());
            } catch (InvalidMessageException e) {
                throw listener.refusal(
                        "takes an event that cannot be saved: " + e.getMessage(),
                        "Follow that advice, or publish a record with the ids and values that the listener needs.");
            }
        }
    }

    /** Saves events also for the listeners in these classes, if this process has the classes but no beans of them. */
    public void learn(List<String> classNames) {
        elsewhere.learn(classNames, all());
    }

    @Override
    public void onApplicationEvent(PayloadApplicationEvent<?> event) {
        if (!registered) {
            refusals.get().forEach(refusal -> refusal.onApplicationEvent(event));
        }
        if (registered || supervisor != null) {
            elsewhere.offer(event);
        } else {
            earlyEvents.add(event);
        }
    }

    @Override
    public void afterSingletonsInstantiated() {
        registered = true; // also without a listener of its own
        earlyEvents.clear();
    }

    private List<ApplicationListener<ApplicationEvent>> refusals() {
        return all().stream()
                .<ApplicationListener<ApplicationEvent>>map(
                        listener -> EventSelection.unregistered(listener, beanFactory, event -> {
                            throw tooEarly(listener, event);
                        }))
                .toList();
    }

    private static InvalidSupervisorSetupException tooEarly(BeanListener listener, Object event) {
        return listener.refusal(
                "would miss a " + event.getClass().getName() + ", because it is published while Spring still creates"
                        + " beans, as in a @PostConstruct method",
                "Publish it from an ApplicationRunner, or from a listener for ApplicationReadyEvent.");
    }

    private void saveForOtherNodes(BeanListener listener, Object event) {
        if (supervisor == null && !registered) {
            throw tooEarly(listener, event);
        }
        String name = listener.annotation().value();
        listener.eventPackage().ifPresent(publisher(name)::allow);
        save(listener, listener.method(), event);
    }

    private void save(BeanListener listener, Method method, Object event) {
        String name = listener.annotation().value();
        KeyText key = keyOf(listener).map(expression -> expression.of(event)).orElse(null);
        publisher(name).publish(name, method, event, key);
    }

    @Override
    public boolean supportsAsyncExecution() {
        return false;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE + 1;
    }

    @Override
    public boolean supportsMethod(Method method) {
        return AnnotatedElementUtils.hasAnnotation(method, DurableEventListener.class);
    }

    @Override
    public ApplicationListener<?> createApplicationListener(String beanName, Class<?> type, Method method) {
        String name = Objects.requireNonNull(AnnotatedElementUtils.findMergedAnnotation(
                        AopUtils.getMostSpecificMethod(method, type), DurableEventListener.class))
                .value();
        BeanListener listener = all().stream()
                .filter(each -> each.beanName().equals(beanName)
                        && each.annotation().value().equals(name))
                .findFirst()
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "The durable listener '" + name + "' is found too late, because the definition of the bean '"
                                + beanName + "' does not tell its class.",
                        "Let its @Bean method return " + type.getName() + "."));
        registered = true;
        EventSelection selection = new EventSelection(beanName, type, method, event -> save(listener, method, event));
        known.add(listener, method, selection);
        return selection;
    }

    private DurableListener.Publisher publisher(String listener) {
        DistributedSupervisor first = supervisor;
        if (first == null) {
            throw new IllegalStateException("the event cannot be saved for the durable listener '" + listener
                    + "', because the supervisor of the starter is disabled, or replaced by another bean");
        }
        return (DurableListener.Publisher) first.messages();
    }
}
