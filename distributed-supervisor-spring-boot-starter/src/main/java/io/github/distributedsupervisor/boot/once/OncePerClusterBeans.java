package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.boot.internal.OncePerClusterChildren;
import io.github.distributedsupervisor.boot.internal.ScheduledAnnotations;
import io.github.distributedsupervisor.boot.internal.brokers.Broker;
import io.github.distributedsupervisor.boot.internal.brokers.BrokerListener;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.Placeholders;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.ChildFactory;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.core.MethodIntrospector;
import org.springframework.core.MethodIntrospector.MetadataLookup;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.core.annotation.AnnotationUtils;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.StringValueResolver;
import org.springframework.util.function.SingletonSupplier;

/**
 * Finds the methods and beans with {@link OncePerCluster}, and declares a child for each. Each child has its own type,
 * so it runs only on nodes whose version of the application has the method or bean. Only the starter uses this class;
 * applications need only the annotation.
 */
final class OncePerClusterBeans implements OncePerClusterChildren {

    private static final Logger LOG = LogText.logger(OncePerClusterBeans.class);

    private final ConfigurableListableBeanFactory beanFactory;
    private final Map<String, Found> byName = new TreeMap<>();
    private final Map<String, LifecyclePermit> lifecycles = new TreeMap<>();
    private final Set<Method> methods = new HashSet<>();
    private final Set<String> beansWithJobs = new HashSet<>();
    private final Jobs jobs = new Jobs();
    private final ScopedJobs scopedJobs = new ScopedJobs(jobs);
    private final List<Map.Entry<Class<?>, Method>> transactional = new ArrayList<>();
    private final List<ListenerMethod> listeners = new ArrayList<>();

    /** The methods that have a child on this node. */
    private final Set<Method> active = new HashSet<>();

    private final Supplier<InactiveJobs> inactive;

    /** @param origin describes the method or bean in error messages */
    private record Found(String origin, ChildFactory factory, Shutdown shutdown, boolean scheduled) {}

    OncePerClusterBeans(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
        this.inactive = SingletonSupplier.of(() -> new InactiveJobs(beanFactory, active));
        for (String defined : beanFactory.getBeanNamesForType(Object.class, true, false)) {
            Class<?> type = classOf(defined);
            // the type of a scoped proxy may not be known yet, so its target stands for it
            if (type != null && !beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(defined))) {
                String bean = ScopedProxyUtils.isScopedTarget(defined)
                        ? ScopedProxyUtils.getOriginalBeanName(defined)
                        : defined;
                findLifecycle(bean, defined, type);
                findMethods(bean, defined, type);
            }
        }
        if (!byName.isEmpty()
                && beanFactory.getBeanNamesForType(DistributedSupervisor.class, true, false).length == 0) {
            throw new InvalidSupervisorSetupException(
                    "@OncePerCluster is used in a child context, but the supervisor is in its parent: "
                            + byName.keySet() + ".",
                    "Define these beans in the parent context.");
        }
        if (!lifecycles.isEmpty()
                && !beanFactory.isTypeMatch(
                        AbstractApplicationContext.LIFECYCLE_PROCESSOR_BEAN_NAME, LifecycleBeanProcessor.class)) {
            throw new InvalidSupervisorSetupException(
                    "The application has a bean 'lifecycleProcessor' of its own, which would start the beans with"
                            + " @OncePerCluster on every node: " + lifecycles.keySet() + ".",
                    "Remove that bean. spring.lifecycle.timeout-per-shutdown-phase sets how long a phase may take to stop.");
        }
    }

    private @Nullable Class<?> classOf(String bean) {
        Class<?> type = beanFactory.getType(bean, false);
        return type != null && Proxy.isProxyClass(type)
                ? AutoProxyUtils.determineTargetClass(beanFactory, bean)
                : type == null ? null : ClassUtils.getUserClass(type);
    }

    private void findLifecycle(String bean, String defined, Class<?> type) {
        OncePerCluster annotation = beanFactory.findAnnotationOnBean(defined, OncePerCluster.class, false);
        if (annotation == null) {
            return;
        }
        String origin = "the bean '" + bean + "'";
        if (!SmartLifecycle.class.isAssignableFrom(type)) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has @OncePerCluster, but its type " + type.getName()
                            + " is not a SmartLifecycle.",
                    "Let it implement SmartLifecycle, and a @Bean method return that type; or put the annotation on a"
                            + " @Scheduled method, or on a method with @JmsListener, @KafkaListener or @RabbitListener.");
        }
        warnOfOtherTriggers(bean, type);
        LifecyclePermit permit = new LifecyclePermit(bean);
        lifecycles.put(bean, permit);
        add(
                annotation,
                bean,
                new Found(
                        origin,
                        arguments -> {
                            SmartLifecycle lifecycle = beanFactory.getBean(bean, SmartLifecycle.class);
                            return new LifecycleChild(
                                    lifecycle, permit, new BeanWatch(bean, lifecycle, annotation.restartIfStopped()));
                        },
                        Shutdown.infinity(),
                        false));
    }

    private static void warnOfOtherTriggers(String bean, Class<?> type) {
        for (Method method : ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS)) {
            if ((MergedAnnotations.from(method).isPresent(Scheduled.class) || Broker.listens(method))
                    && !AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class)) {
                LOG.warn(
                        "The method {} of the bean '{}' runs on every node, because @OncePerCluster on a bean governs"
                                + " only start() and stop(). That is harmless if the method checks isRunning(). Otherwise"
                                + " add that check, or annotate the method too if it may run on another node than the bean.",
                        method.getName(),
                        bean);
            }
        }
    }

    private void findMethods(String bean, String defined, Class<?> type) {
        if (AnnotationUtils.isCandidateClass(type, OncePerCluster.class)) {
            MethodIntrospector.selectMethods(type, (MetadataLookup<OncePerCluster>)
                            method -> AnnotatedElementUtils.hasAnnotation(method, Bean.class)
                                    ? null // the annotation is meant for the bean
                                    : AnnotatedElementUtils.findMergedAnnotation(method, OncePerCluster.class))
                    .forEach((method, annotation) -> addMethod(bean, defined, type, method, annotation));
        }
    }

    private void addMethod(String bean, String defined, Class<?> type, Method method, OncePerCluster annotation) {
        String origin = "the method " + method.getName() + " of the bean '" + bean + "'";
        if (annotation.restartIfStopped()) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has restartIfStopped, which is only for lifecycle beans.",
                    "Remove restartIfStopped. A listener that stops after an error is restarted without it.");
        }
        Set<Scheduled> scheduled = ScheduledAnnotations.on(method);
        if (scheduled.isEmpty() && Broker.listens(method)) {
            addListener(bean, method, annotation, origin);
            return;
        }
        if (scheduled.isEmpty() || ScheduledAnnotations.takesParameters(method)) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " has @OncePerCluster, but "
                            + (scheduled.isEmpty() ? "is not @Scheduled." : "takes parameters."),
                    "Put the annotation on a method that is @Scheduled and takes no parameters, or that has @JmsListener, @KafkaListener or, from Spring Boot 4.1 on, @RabbitListener.");
        }
        JobRules.requireCallable(beanFactory, bean, method, origin);
        methods.add(method);
        boolean inTransaction = annotation.transactional() && JobRules.commitsWithRun(beanFactory, type, method);
        Runnable call = new ScheduledMethod(beanFactory, bean, method, inTransaction);
        Supplier<List<Schedule>> reader = () -> schedules(call, scheduled, annotation, origin);
        List<Schedule> schedules = reader.get();
        boolean scoped = beanFactory.containsBeanDefinition(defined)
                && !beanFactory.getMergedBeanDefinition(defined).isSingleton();
        if (!beanFactory.containsBean(ScheduledMethodProcessor.BEAN_NAME)) {
            LOG.warn("This node does not run {}, because scheduling is off; @EnableScheduling switches it on", origin);
        } else if (scoped || !schedules.isEmpty()) {
            Timetable timetable = jobs.add(schedules);
            active.add(method);
            beansWithJobs.add(bean);
            if (inTransaction) {
                transactional.add(Map.entry(type, method));
            }
            String name = add(
                    annotation,
                    bean + "." + method.getName(),
                    new Found(
                            origin,
                            arguments -> inTransaction
                                    ? new ScheduledTransaction(timetable, jobs, type, method)
                                    : new ScheduledJob(timetable, jobs),
                            Shutdown.timeout(Shutdown.DEFAULT_TIMEOUT),
                            true));
            if (scoped) {
                scopedJobs.add(new ScopedJobs.ScopedJob(defined, TYPE + name, origin, timetable, reader));
            }
        }
    }

    private void addListener(String bean, Method method, OncePerCluster annotation, String origin) {
        if (!beanFactory.isSingleton(bean)
                || beanFactory.containsBeanDefinition(ScopedProxyUtils.getTargetBeanName(bean))) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin)
                            + " is a listener with @OncePerCluster, but its bean is not a singleton.",
                    "Move the method to a singleton bean, which can call a child or a bean of another scope.");
        }
        String name = bean + "." + method.getName();
        ListenerMethod listener = new ListenerMethod(beanFactory, bean, method);
        LifecyclePermit permit = new LifecyclePermit(name);
        listeners.add(listener);
        active.add(method);
        lifecycles.put(name + "#" + listeners.size(), permit); // the method may be overloaded
        add(
                annotation,
                name,
                new Found(
                        origin,
                        arguments -> new LifecycleChild(listener, permit, listener),
                        Shutdown.infinity(),
                        false));
    }

    /** Takes the listeners of methods with the annotation. */
    boolean takes(Object bean, @Nullable Method invoked, BrokerListener<?> listener) {
        Method method = invoked == null
                ? null
                : AopUtils.getMostSpecificMethod(invoked, AopProxyUtils.ultimateTargetClass(bean));
        if (method == null || !AnnotatedElementUtils.hasAnnotation(method, OncePerCluster.class)) {
            return false;
        }
        listeners.stream()
                .filter(each -> each.is(method) && each.belongsTo(bean))
                .findFirst()
                .orElseThrow(() -> hidden("method " + method, bean))
                .add(listener);
        return true;
    }

    void requireListeners() {
        listeners.forEach(ListenerMethod::requireListeners);
    }

    private List<Schedule> schedules(
            Runnable call, Set<Scheduled> scheduled, OncePerCluster annotation, String origin) {
        StringValueResolver placeholders = Placeholders.explaining(beanFactory);
        List<Schedule> schedules;
        try {
            schedules = scheduled.stream()
                    .flatMap(each -> Schedule.of(each, placeholders, call).stream())
                    .toList();
        } catch (IllegalArgumentException | ArithmeticException e) {
            throw new InvalidSupervisorSetupException(
                    "The schedule of " + origin + " is not valid: " + e.getMessage(),
                    "Correct its @Scheduled, or set the property that it uses.");
        }
        JobRules.requireOnceEver(annotation, schedules, origin);
        return schedules;
    }

    /** Returns the name of the child. */
    private String add(OncePerCluster annotation, String defaultName, Found found) {
        if (annotation.onceEver() && !found.scheduled()) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(found.origin()) + " has onceEver, but is not a @Scheduled method.",
                    "Remove onceEver. For work that is done once, use a method with @Scheduled(initialDelay = 0).");
        }
        String name = nameOf(annotation, defaultName, found.origin());
        Found earlier = byName.putIfAbsent(name, found);
        if (earlier != null) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(earlier.origin()) + " and " + found.origin()
                            + " have the same name in the cluster, '" + name + "'.",
                    "Give each a name of its own: @OncePerCluster(\"...\").");
        }
        return name;
    }

    private String nameOf(OncePerCluster annotation, String defaultName, String origin) {
        try {
            String given = Placeholders.explaining(beanFactory).resolveStringValue(annotation.value());
            String name = StringUtils.hasText(given) ? given : defaultName;
            ChildSpec.of(TYPE).name(name); // checks it
            if (annotation.onceEver() && !StringUtils.hasText(given)) {
                throw JobRules.unnamedOnceEver(defaultName, origin);
            }
            return name;
        } catch (IllegalArgumentException e) {
            throw new InvalidSupervisorSetupException(
                    StringUtils.capitalize(origin) + " cannot have its name in the cluster: " + e.getMessage() + ".",
                    "Name it, @OncePerCluster(\"...\"), or set the property that its name uses.");
        }
    }

    @Override
    public void registerWith(DistributedSupervisorBuilder builder) {
        byName.forEach((name, found) ->
                builder.childType(TYPE + name, new UrgentChildren(found.factory(), found.scheduled())));
    }

    @Override
    public Map<String, ChildSpec> specs() {
        Map<String, ChildSpec> specs = new TreeMap<>();
        // a child that always fails is restarted with growing delays and is never quarantined
        byName.forEach((name, found) -> specs.put(
                found.origin(),
                ChildSpec.of(TYPE + name)
                        .name(name)
                        .shutdown(found.shutdown())
                        .intensity(RestartIntensity.MOST, Duration.ofMillis(1))));
        return specs;
    }

    @Override
    public Set<String> switchedOffTypes() {
        return scopedJobs.switchedOffTypes();
    }

    @Override
    public void onSwitch(Runnable listener) {
        scopedJobs.onSwitch(listener);
    }

    @Override
    public void forEachTransactional(BiConsumer<Class<?>, Method> action) {
        transactional.forEach(each -> action.accept(each.getKey(), each.getValue()));
    }

    boolean isTransactional(Method method) {
        return transactional.stream().anyMatch(each -> each.getValue().equals(method));
    }

    @Override
    public boolean isInactive(String job) {
        return inactive.get().has(job);
    }

    /** Returns the permits of the lifecycle beans, by the names of the beans. */
    Map<String, LifecyclePermit> lifecycles() {
        return lifecycles;
    }

    Set<String> beansWithJobs() {
        return beansWithJobs;
    }

    ScopedJobs scopedJobs() {
        return scopedJobs;
    }

    Jobs jobs() {
        return jobs;
    }

    /**
     * Throws an exception for a method that was not found earlier, because the bean does not declare the class that has
     * it, and for one that cannot be called through the proxy of its bean.
     */
    void requireKnown(Method method, Object bean) {
        if (!methods.contains(method)) {
            throw hidden("method " + method, bean);
        }
        AopUtils.selectInvocableMethod(method, bean.getClass());
    }

    /** Throws an exception for a lifecycle bean that was not found earlier for the same reason. */
    void requireKnown(String name, Lifecycle bean) {
        if (!lifecycles.containsKey(name)
                && AnnotatedElementUtils.hasAnnotation(AopUtils.getTargetClass(bean), OncePerCluster.class)) {
            throw hidden("class of the bean '" + name + "'", bean);
        }
    }

    private static InvalidSupervisorSetupException hidden(String what, Object bean) {
        Class<?> type = AopUtils.getTargetClass(bean);
        return new InvalidSupervisorSetupException(
                "The " + what + " has @OncePerCluster, but the bean does not declare the type " + type.getName()
                        + ", so it was not found.",
                "Let the @Bean method return " + type.getSimpleName() + ".");
    }
}
