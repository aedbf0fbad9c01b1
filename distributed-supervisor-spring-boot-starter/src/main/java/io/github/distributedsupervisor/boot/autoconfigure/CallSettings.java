package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.internal.MissingLocale;
import io.github.distributedsupervisor.boot.internal.MissingUser;
import io.github.distributedsupervisor.boot.internal.SecurityPropagator;
import io.github.distributedsupervisor.boot.internal.settings.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.settings.SupervisorProperties;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.support.AbstractApplicationContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Applies the properties {@code answers}, {@code propagate} and {@code receipts-ignore} to the builders of the supervisors. */
final class CallSettings {

    private static final String AUTHENTICATION = "org.springframework.security.core.Authentication";

    private final ConfigurableListableBeanFactory beanFactory;
    private final List<Runnable> checks = new ArrayList<>();

    CallSettings(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    void apply(DistributedSupervisorBuilder builder, SupervisorProperties properties) {
        namesIn(properties.answers()).forEach(name -> builder.answers(exceptionOf(name)));
        List<String> propagate = namesIn(properties.propagate());
        List<String> ignored = namesIn(properties.receiptsIgnore());
        for (String name : ignored) {
            if (!propagate.contains(name) || name.equalsIgnoreCase(SecurityPropagator.NAME)) {
                throw new InvalidSupervisorSetupException(
                        "distributed-supervisor.receipts-ignore contains '" + name + "', but can list only the keys of"
                                + " ThreadLocalAccessors in distributed-supervisor.propagate, which is " + propagate
                                + ".",
                        "Correct or remove the name. The user of Spring Security cannot be ignored.");
            }
        }
        propagate.forEach(name -> builder.propagate(propagatorOf(name, !ignored.contains(name))));
        watchMissingContexts(builder, propagate);
    }

    private void watchMissingContexts(DistributedSupervisorBuilder builder, List<String> propagate) {
        if (ClassUtils.isPresent(AUTHENTICATION, beanFactory.getBeanClassLoader())
                && !mentions(propagate, SecurityPropagator.NAME)) {
            builder.propagate(Security.missingUser(beanFactory));
        }
        // Spring Boot defines this bean only for an application with message bundles
        if (beanFactory.containsBeanDefinition(AbstractApplicationContext.MESSAGE_SOURCE_BEAN_NAME)
                && !mentions(propagate, "locale")) {
            builder.propagate(new MissingLocale());
        }
    }

    /** Also finds the key of an accessor, such as that of Spring Security. */
    private static boolean mentions(List<String> names, String word) {
        return names.stream().anyMatch(name -> name.toLowerCase(Locale.ROOT).contains(word));
    }

    private static List<String> namesIn(List<String> property) {
        return property.stream().filter(StringUtils::hasText).map(String::strip).toList();
    }

    /** Fails for a name that is still unknown. Called when all beans exist, because they may register accessors. */
    void check() {
        checks.forEach(Runnable::run);
    }

    private Class<? extends RuntimeException> exceptionOf(String name) {
        try {
            return ClassUtils.forName(name, beanFactory.getBeanClassLoader()).asSubclass(RuntimeException.class);
        } catch (ClassNotFoundException | ClassCastException | LinkageError e) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.answers contains '" + name + "', which is "
                            + (e instanceof ClassCastException
                                    ? "no RuntimeException."
                                    : "no class of the application."),
                    "List subclasses of RuntimeException with their packages, such as"
                            + " java.lang.IllegalArgumentException. Checked exceptions are always answers.",
                    e);
        }
    }

    private ContextPropagator propagatorOf(String name, boolean identifies) {
        if (name.equalsIgnoreCase(MdcPropagator.NAME)) {
            return new MdcPropagator();
        }
        if (name.equalsIgnoreCase(SecurityPropagator.NAME)) {
            require(name, AUTHENTICATION, "Spring Security");
            return Security.of(beanFactory);
        }
        require(name, "io.micrometer.context.ContextRegistry", "io.micrometer:context-propagation");
        AccessorPropagator propagator = new AccessorPropagator(name, identifies, beanFactory);
        checks.add(propagator::check);
        return propagator;
    }

    private void require(String name, String className, String library) {
        if (!ClassUtils.isPresent(className, beanFactory.getBeanClassLoader())) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.propagate contains '" + name + "', which needs " + library + ".",
                    "Add that dependency, or correct the property: it takes 'security', 'mdc' and the keys of"
                            + " Micrometer's ThreadLocalAccessors.");
        }
    }

    /** Loaded only with Spring Security. */
    private static final class Security {

        static ContextPropagator of(ConfigurableListableBeanFactory beanFactory) {
            return new SecurityPropagator(holderIn(beanFactory));
        }

        static ContextPropagator missingUser(ConfigurableListableBeanFactory beanFactory) {
            return new MissingUser(holderIn(beanFactory));
        }

        private static Supplier<SecurityContextHolderStrategy> holderIn(ConfigurableListableBeanFactory beanFactory) {
            return SingletonSupplier.of(() -> beanFactory
                    .getBeanProvider(SecurityContextHolderStrategy.class)
                    .getIfUnique(SecurityContextHolder::getContextHolderStrategy));
        }
    }
}
