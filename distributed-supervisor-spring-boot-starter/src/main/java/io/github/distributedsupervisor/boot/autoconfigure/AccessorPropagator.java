package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.context.Credentials;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.core.ResolvableType;
import org.springframework.util.function.SingletonSupplier;

/** Carries the value of a {@link ThreadLocalAccessor} that is a bean or is in Micrometer's {@link ContextRegistry}. */
final class AccessorPropagator implements ContextPropagator {

    private final String key;
    private final boolean named;
    private final boolean own;
    private final SingletonSupplier<ThreadLocalAccessor<Object>> accessor;

    /** @param named whether the application has asked for this value, whatever it contains */
    @SuppressWarnings("unchecked") // it gets only values that the accessor of the same key has returned
    private AccessorPropagator(String key, boolean named, boolean own, Supplier<ThreadLocalAccessor<?>> accessor) {
        this.key = key;
        this.named = named;
        this.own = own;
        this.accessor = SingletonSupplier.of(() -> (ThreadLocalAccessor<Object>) accessor.get());
    }

    static AccessorPropagator ofKey(String key, BeanFactory beanFactory, OwnAccessors own) {
        boolean ofLibrary = ContextRegistry.getInstance().getThreadLocalAccessors().stream()
                .anyMatch(each -> each.key().toString().equals(key) && !own.include(each.getClass()));
        return new AccessorPropagator(key, true, !ofLibrary, () -> find(key, beanFactory));
    }

    /** One for each accessor of the application that is a bean. */
    static List<AccessorPropagator> ofBeans(ListableBeanFactory beanFactory, OwnAccessors own) {
        List<AccessorPropagator> found = new ArrayList<>();
        for (String bean : beanFactory.getBeanNamesForType(ThreadLocalAccessor.class, true, false)) {
            Supplier<ThreadLocalAccessor<?>> accessor = () -> beanFactory.getBean(bean, ThreadLocalAccessor.class);
            try {
                ThreadLocalAccessor<?> local = accessor.get();
                if (own.include(local.getClass())) {
                    found.add(new AccessorPropagator(local.key().toString(), false, true, () -> local));
                }
            } catch (BeanCreationException e) {
                if (!e.contains(BeanCurrentlyInCreationException.class)) {
                    throw e;
                }
                // it needs the supervisor, which is being built, so the nodes know it by the name of its bean
                found.add(new AccessorPropagator(bean, false, true, accessor));
            }
        }
        return found;
    }

    /**
     * One for each accessor of the application that is in the registry. That is shared by the JVM, so the accessor may be one
     * of an earlier application context, which this one replaces before its {@link #check}.
     */
    static List<AccessorPropagator> ofRegistry(OwnAccessors own) {
        return registered(own).stream()
                .map(local ->
                        new AccessorPropagator(local.key().toString(), false, true, () -> successorOf(local, own)))
                .toList();
    }

    private static ThreadLocalAccessor<?> successorOf(ThreadLocalAccessor<?> local, OwnAccessors own) {
        return registered(own).stream()
                .filter(each -> each.key().equals(local.key()))
                .findFirst()
                .orElse(local);
    }

    /** The application's accessors in the registry, except one for the whole MDC, which the library carries itself. */
    static List<ThreadLocalAccessor<?>> registered(OwnAccessors own) {
        List<ThreadLocalAccessor<?>> found = new ArrayList<>();
        for (ThreadLocalAccessor<?> local : ContextRegistry.getInstance().getThreadLocalAccessors()) {
            if (own.include(local.getClass()) && !local.key().toString().equalsIgnoreCase(MdcPropagator.NAME)) {
                found.add(local);
            }
        }
        return found;
    }

    /** The interface has a default for that method, which throws an exception. */
    void requireClearing() {
        Class<?> type = AopProxyUtils.ultimateTargetClass(accessor.obtain());
        if (!canClear(type)) {
            throw new InvalidSupervisorSetupException(
                    "The ThreadLocalAccessor '" + key + "' of the class " + type.getName() + " lacks the method"
                            + " setValue() without parameters, so the value of one caller would stay on the thread for"
                            + " the next.",
                    "Override setValue(), and remove the value there. If the value is to stay with the caller, list '"
                            + key + "' only in distributed-supervisor.propagate-except.");
        }
    }

    private static boolean canClear(Class<?> type) {
        return Stream.of(type.getMethods())
                .filter(method -> method.getParameterCount() == 0)
                .filter(method -> List.of("setValue", "reset").contains(method.getName()))
                .anyMatch(method -> method.getDeclaringClass() != ThreadLocalAccessor.class);
    }

    static boolean exists(String key, BeanFactory beanFactory) {
        return all(beanFactory).stream().anyMatch(each -> each.key().toString().equals(key));
    }

    private static List<ThreadLocalAccessor<?>> all(BeanFactory beanFactory) {
        List<ThreadLocalAccessor<?>> all = new ArrayList<>();
        beanFactory.getBeanProvider(ThreadLocalAccessor.class).forEach(all::add);
        all.addAll(ContextRegistry.getInstance().getThreadLocalAccessors());
        return all;
    }

    private static ThreadLocalAccessor<?> find(String key, BeanFactory beanFactory) {
        List<ThreadLocalAccessor<?>> all = all(beanFactory);
        return all.stream()
                .filter(each -> each.key().toString().equals(key))
                .findFirst()
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "distributed-supervisor.propagate or tenant-key contains '" + key + "', which is not"
                                + " the key of a ThreadLocalAccessor, and no static ThreadLocal. The keys are "
                                + all.stream().map(ThreadLocalAccessor::key).toList() + ".",
                        "Correct the name: a field needs its class, as in com.example.TenantContext.CURRENT, and 'mdc' stands for the entries of the MDC. Or define the accessor as a bean, or register it in Micrometer's"
                                + " ContextRegistry before the application has started."));
    }

    /** Chooses the accessor for good, and throws an exception when there is none. */
    void check() {
        accessor.obtain();
    }

    /** False for the accessor of a library that a property lists. */
    boolean isOwn() {
        return own;
    }

    /** The declared type argument. */
    Class<?> valueType() {
        return ResolvableType.forClass(ThreadLocalAccessor.class, AopProxyUtils.ultimateTargetClass(accessor.obtain()))
                .getGeneric(0)
                .toClass();
    }

    /** Unlike {@link #capture}, this checks nothing and passes on an exception. */
    @Nullable
    Object read() {
        return accessor.obtain().getValue();
    }

    /** Differs from the name for a bean that needs the supervisor. */
    String keyOfAccessor() {
        return accessor.obtain().key().toString();
    }

    @Override
    public String name() {
        return key;
    }

    @Override
    public @Nullable Object capture() {
        Object value = valueOf(accessor.obtain());
        if (value != null && !named && (Credentials.isNamedBy(key) || Credentials.mayBeIn(value))) {
            throw new InvalidMessageException(
                    "the context '" + key + "' is not sent, because its value may contain a credential. Let its"
                            + " ThreadLocalAccessor hold only an id, or list it in distributed-supervisor.propagate"
                            + " or propagate-except",
                    null);
        }
        return value;
    }

    /** Some holders throw an exception on a thread that has no value. */
    static @Nullable Object valueOf(ThreadLocalAccessor<?> local) {
        try {
            return local.getValue();
        } catch (RuntimeException e) {
            return null;
        }
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        ThreadLocalAccessor<Object> local = accessor.obtain();
        Object before = valueOf(local);
        if (value == null) {
            local.setValue();
        } else {
            local.setValue(value);
        }
        return before == null ? local::restore : () -> local.restore(before);
    }
}
