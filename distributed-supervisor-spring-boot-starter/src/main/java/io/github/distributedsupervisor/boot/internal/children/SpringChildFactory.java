package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.setup.Placeholders;
import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.bridge.ChildTransaction;
import io.github.distributedsupervisor.internal.bridge.HookedFactory;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfChild;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.AotDetector;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.annotation.AutowiredAnnotationBeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.beans.factory.support.SimpleInstantiationStrategy;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.function.SingletonSupplier;

/**
 * Creates children of a class with the bean factory. The constructor or the prototype {@code @Bean} method takes the
 * arguments of the child and beans. Then fields and setters are injected and the initialization callbacks run, as for
 * any other prototype.
 */
public final class SpringChildFactory implements HookedFactory {

    private static final ThreadLocal<String> CREATING = new ThreadLocal<>();

    private final ConfigurableListableBeanFactory beanFactory;
    private final String beanName;
    private final Class<?> childClass;
    private final IdleTimes idleTimes;
    private final ChildParameters parameters;
    private final ChildCreators creators;

    private final SingletonSupplier<List<ChildFeature>> features;

    /** What ends with each instance to which a feature applies. */
    private final Map<Child, List<Runnable>> attached = Collections.synchronizedMap(new IdentityHashMap<>());

    /**
     * Injects fields and setters in an application that was compiled ahead of time; null in any other. The generated
     * code does this only for beans that the bean factory creates itself.
     */
    private final @Nullable AutowiredAnnotationBeanPostProcessor injection;

    public SpringChildFactory(
            ConfigurableListableBeanFactory beanFactory, String beanName, Class<? extends Child> childClass) {
        this.beanFactory = beanFactory;
        this.beanName = beanName;
        this.childClass = childClass;
        this.idleTimes =
                new IdleTimes(childClass, Placeholders.explaining(beanFactory::resolveEmbeddedValue, beanFactory));
        this.parameters = new ChildParameters(beanFactory, beanName);
        this.features = SingletonSupplier.of(() -> List.copyOf(
                beanFactory.getBeansOfType(ChildFeature.class, false, false).values()));
        Method method = beanMethod(beanFactory, beanName);
        this.creators = method == null
                ? ChildCreators.constructorsOf(childClass, parameters::isBean)
                : ChildCreators.method(method, parameters::isBean);
        if (AotDetector.useGeneratedArtifacts()) {
            injection = new AutowiredAnnotationBeanPostProcessor();
            injection.setBeanFactory(beanFactory);
        } else {
            injection = null;
        }
    }

    /**
     * Returns the bean method that creates a bean, or null. Spring has found it when it was asked for the type of the
     * bean. This also works with code that was generated ahead of time.
     */
    static @Nullable Method beanMethod(ConfigurableListableBeanFactory beanFactory, String beanName) {
        return beanFactory.containsBeanDefinition(beanName)
                        && beanFactory.getMergedBeanDefinition(beanName) instanceof RootBeanDefinition definition
                ? definition.getResolvedFactoryMethod()
                : null;
    }

    /** Returns the constructors or the bean method that can create the children. */
    ChildCreators creators() {
        return creators;
    }

    IdleTimes idleTimes() {
        return idleTimes;
    }

    @Override
    public Child create(List<@Nullable Object> arguments) {
        CREATING.set(beanName);
        try {
            Child child = createBean(arguments);
            ChildProxy.fit(child);
            return child;
        } finally {
            CREATING.remove();
        }
    }

    /** Whether this thread is creating a bean of this name for a supervisor. */
    static boolean isCreating(String beanName) {
        return beanName.equals(CREATING.get());
    }

    private Child createBean(List<@Nullable Object> arguments) {
        ChildCreators.Choice choice = creators.choose(arguments);
        @Nullable Object[] all = parameters.fill(choice, arguments);
        for (int i = 0; i < all.length; i++) {
            if (all[i] instanceof DistributedSupervisor supervisor
                    && ChildClass.of(childClass).durable()) {
                all[i] = SupervisorOfChild.ofCurrent(supervisor);
            }
        }
        Object bean;
        if (choice.creator() instanceof Method method) {
            if (injection == null) {
                return (Child) beanFactory.getBean(beanName, all);
            }
            // the definition does not contain the name of the method here, so getBean would call a constructor
            bean = invoke(method, all);
        } else {
            bean = BeanUtils.instantiateClass((Constructor<?>) choice.creator(), all);
        }
        if (injection != null) {
            injection.processInjection(bean);
        }
        // unlike autowireBean, this method also applies the bean definition
        return (Child) beanFactory.configureBean(bean, beanName);
    }

    /** Calls the method as the code that was generated ahead of time does, but with arguments. */
    private Object invoke(Method method, @Nullable Object[] all) {
        Object owner = Modifier.isStatic(method.getModifiers()) ? null : ownerOf(method);
        ReflectionUtils.makeAccessible(method);
        Object bean = SimpleInstantiationStrategy.instantiateWithFactoryMethod(
                method, () -> ReflectionUtils.invokeMethod(method, owner, all));
        if (bean == null) {
            throw new IllegalStateException("the bean method " + method + " has made no child");
        }
        return bean;
    }

    private Object ownerOf(Method method) {
        String owner = beanFactory.getMergedBeanDefinition(beanName).getFactoryBeanName();
        return owner != null ? beanFactory.getBean(owner) : beanFactory.getBean(method.getDeclaringClass());
    }

    @Override
    public Optional<Duration> passivateAfter() {
        return idleTimes.passivateAfter();
    }

    @Override
    public Optional<Duration> expireAfter() {
        return idleTimes.expireAfter();
    }

    @Override
    public Optional<Class<?>> childClass() {
        return Optional.of(childClass);
    }

    @Override
    public Class<?> classOf(Child child) {
        return AopProxyUtils.ultimateTargetClass(child);
    }

    @Override
    public void attach(Child child, ChildMailbox mailbox) {
        for (ChildFeature feature : features.obtain()) {
            Runnable end = feature.attach(beanName, child, mailbox);
            if (end != null) {
                attached.computeIfAbsent(child, any -> new ArrayList<>(2)).add(end);
            }
        }
    }

    @Override
    public boolean isRefusal(Child child, Throwable failure) {
        return ChildProxy.isRefusal(child, failure);
    }

    @Override
    public void reportTransactions(Child child, Function<Child, ChildTransaction> begin) {
        ChildProxy.reportTransactions(child, begin);
    }

    @Override
    public boolean isFailedCommit(Throwable failure) {
        return MethodTransaction.isFailedCommit(failure);
    }

    @Override
    public void destroy(Child child) {
        List<Runnable> ends = attached.remove(child);
        if (ends != null) {
            ends.forEach(Runnable::run);
        }
        Object target = AopProxyUtils.getSingletonTarget(child);
        beanFactory.destroyBean(beanName, target != null ? target : child);
    }
}
