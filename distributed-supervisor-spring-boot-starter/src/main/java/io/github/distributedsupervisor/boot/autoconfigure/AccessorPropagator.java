package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.spi.ContextPropagator;
import io.micrometer.context.ContextRegistry;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.util.function.SingletonSupplier;

/** Carries the value of a {@link ThreadLocalAccessor} that is a bean or is in Micrometer's {@link ContextRegistry}. */
final class AccessorPropagator implements ContextPropagator {

    private final String key;
    private final boolean identifies;
    private final SingletonSupplier<ThreadLocalAccessor<Object>> accessor;

    AccessorPropagator(String key, boolean identifies, BeanFactory beanFactory) {
        this.key = key;
        this.identifies = identifies;
        this.accessor = SingletonSupplier.of(() -> find(key, beanFactory));
    }

    @SuppressWarnings("unchecked") // it gets only values that the accessor of the same key has returned
    private static ThreadLocalAccessor<Object> find(String key, BeanFactory beanFactory) {
        List<ThreadLocalAccessor<?>> all = new ArrayList<>();
        beanFactory.getBeanProvider(ThreadLocalAccessor.class).forEach(all::add);
        all.addAll(ContextRegistry.getInstance().getThreadLocalAccessors());
        return (ThreadLocalAccessor<Object>) all.stream()
                .filter(each -> each.key().toString().equals(key))
                .findFirst()
                .orElseThrow(() -> new InvalidSupervisorSetupException(
                        "distributed-supervisor.propagate contains '" + key + "', which is not 'security', 'mdc' or"
                                + " the key of a ThreadLocalAccessor. The keys are "
                                + all.stream().map(ThreadLocalAccessor::key).toList() + ".",
                        "Correct the name, or define the accessor as a bean, or register it in Micrometer's"
                                + " ContextRegistry before the application has started."));
    }

    /** Throws an exception when there is no such accessor. */
    void check() {
        accessor.obtain();
    }

    @Override
    public String name() {
        return key;
    }

    @Override
    public @Nullable Object capture() {
        return accessor.obtain().getValue();
    }

    @Override
    public @Nullable Object identityOf(Object value) {
        return identifies ? value : null;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        ThreadLocalAccessor<Object> local = accessor.obtain();
        Object before = local.getValue();
        if (value == null) {
            local.setValue();
        } else {
            local.setValue(value);
        }
        return before == null ? local::restore : () -> local.restore(before);
    }
}
