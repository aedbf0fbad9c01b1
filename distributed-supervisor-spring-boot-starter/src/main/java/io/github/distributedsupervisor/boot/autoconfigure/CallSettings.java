package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.internal.context.AuthenticationPropagator;
import io.github.distributedsupervisor.boot.internal.context.OutsideCallers;
import io.github.distributedsupervisor.boot.internal.context.PrincipalPropagator;
import io.github.distributedsupervisor.boot.internal.context.Routers;
import io.github.distributedsupervisor.boot.internal.context.SecurityPropagator;
import io.github.distributedsupervisor.boot.internal.context.TenantCheck;
import io.github.distributedsupervisor.boot.internal.context.TenantResolvers;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.RoutedSql;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.annotation.AnnotatedBeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurationPackage;
import org.springframework.boot.autoconfigure.AutoConfigurationPackages;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.StringUtils;
import org.springframework.util.function.SingletonSupplier;

/** Tells the builders of the supervisors what calls may carry: classes, exceptions and the caller's context. */
final class CallSettings {

    private static final String AUTHENTICATION = "org.springframework.security.core.Authentication";
    private static final String REGISTRY = "io.micrometer.context.ContextRegistry";
    private static final String HIBERNATE = "org.hibernate.SessionFactory";
    private static final String ALL = "all";

    private final ConfigurableListableBeanFactory beanFactory;
    private final List<Runnable> checks = new ArrayList<>();
    private final UnknownTenant unknownTenant = new UnknownTenant();

    CallSettings(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    void apply(DistributedSupervisorBuilder builder, SupervisorProperties properties) {
        applicationPackages().stream().filter(StringUtils::hasText).forEach(builder::messagePackage);
        namesIn(properties.answers()).forEach(name -> builder.answers(exceptionOf(name)));
        Set<String> listed = contextsIn(properties.propagate());
        Set<String> excepted = contextsIn(properties.propagateExcept());
        Map<String, ContextPropagator> found = findPropagators(listed, properties.tenantKey());
        List.copyOf(excepted).forEach(name -> checks.add(() -> checkExcepted(name, listed, found.keySet())));
        if (excepted.contains(SecurityPropagator.NAME)) {
            excepted.add(PrincipalPropagator.NAME);
        }
        if (excepted.contains(PrincipalPropagator.NAME)) {
            excepted.add(AuthenticationPropagator.NAME);
        }
        String tenant =
                properties.tenantKey() != null ? properties.tenantKey() : CarriedContext.tenantAmong(found.keySet());
        found.forEach((name, propagator) -> {
            Role role =
                    name.equals(tenant) ? Role.TENANT : name.equals(SecurityPropagator.NAME) ? Role.CALLER : Role.NONE;
            if (!listed.contains(name) && (excepted.contains(name) || excepted.contains(ALL))) {
                builder.propagate(new CarriedContext(propagator, Travel.NEVER, Role.NONE));
            } else {
                boolean needed = listed.contains(name) || role != Role.NONE;
                builder.propagate(new CarriedContext(propagator, needed ? Travel.ALWAYS : Travel.IF_POSSIBLE, role));
                if (propagator instanceof AccessorPropagator accessor) {
                    checks.add(accessor::requireClearing);
                    unknownTenant.add(accessor);
                }
            }
        });
        if (tenant != null) {
            OutsideCallers.watch();
        }
        builder.propagate(OutsideCallers.propagator(isPresent(AUTHENTICATION) ? Security.of(beanFactory) : null));
        if (isPresent(Routers.CLASS_NAME) && !excepted.contains(TenantCheck.NAME)) {
            checks.add(() -> Routers.anyOfTenants(beanFactory).ifPresent(unknownTenant::noteRouter));
        }
        if (!excepted.contains(ALL)) {
            refuseLosses(builder, found.values(), excepted, tenant);
        }
    }

    /** Called after the customizers, which may name or derive the tenant. */
    void noteTenancyOf(DistributedSupervisorBuilder builder) {
        unknownTenant.add(Tenancy.of(builder));
    }

    /** The name of the context that carries the tenant; null if none does. */
    @Nullable
    String tenantKey() {
        return unknownTenant.context();
    }

    private void checkExcepted(String name, Set<String> listed, Set<String> found) {
        boolean exists = found.contains(name)
                || List.of(ALL, TenantCheck.NAME).contains(name)
                || (isPresent(REGISTRY) && AccessorPropagator.exists(name, beanFactory));
        if (listed.contains(name) || !exists) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.propagate-except contains '" + name + "', which "
                            + (listed.contains(name)
                                    ? "distributed-supervisor.propagate contains too."
                                    : "is not 'all' or one of " + found + "."),
                    "Correct or remove the name.");
        }
    }

    /** Refuses the accessors that come too late, and the sessions and transactions whose tenant has stayed behind. */
    private void refuseLosses(
            DistributedSupervisorBuilder builder,
            Collection<ContextPropagator> found,
            Set<String> excepted,
            @Nullable String tenant) {
        if (isPresent(REGISTRY)) {
            LateAccessors late = new LateAccessors(found, excepted);
            checks.add(late::check);
            builder.propagate(new CarriedContext(late, Travel.ALWAYS, Role.NONE));
        }
        if (isPresent(Routers.CLASS_NAME) && !excepted.contains(TenantCheck.NAME) && !excepted.contains(tenant)) {
            builder.propagate(new CarriedContext(tenantCheck(), Travel.AS_CHECK, Role.NONE));
        }
    }

    private TenantCheck tenantCheck() {
        Routers routers = new Routers();
        checks.add(() -> {
            boolean guarded = !routers.get().isEmpty(); // a context can be started again
            routers.find(beanFactory);
            if (!guarded && !routers.get().isEmpty()) {
                RoutedSql.guard(beanFactory);
            }
        });
        if (!isPresent(HIBERNATE)) {
            return new TenantCheck(List.of(routers));
        }
        TenantResolvers resolvers = new TenantResolvers(beanFactory);
        checks.add(resolvers::findFactories);
        return new TenantCheck(List.of(routers, resolvers::resolvers));
    }

    private List<String> applicationPackages() {
        List<String> packages = new ArrayList<>();
        if (AutoConfigurationPackages.has(beanFactory)) {
            packages.addAll(AutoConfigurationPackages.get(beanFactory));
        }
        // A module test of Spring Modulith narrows those packages to its module, which also uses the values of others.
        for (String name : beanFactory.getBeanDefinitionNames()) {
            if (beanFactory.getBeanDefinition(name) instanceof AnnotatedBeanDefinition bean
                    && bean.getFactoryMethodMetadata() == null
                    && bean.getMetadata().isAnnotated(SpringBootApplication.class.getName())
                    && !bean.getMetadata().hasAnnotation(AutoConfigurationPackage.class.getName())) {
                packages.add(ClassUtils.getPackageName(bean.getMetadata().getClassName()));
            }
        }
        return packages;
    }

    /**
     * Those that the application has, and those that it names. An accessor with the key 'locale' replaces the library's. The
     * accessors of the registry come before the user and the MDC, because some hold the same values and would clear them.
     */
    private Map<String, ContextPropagator> findPropagators(Set<String> listed, @Nullable String tenantKey) {
        Map<String, ContextPropagator> found = new LinkedHashMap<>();
        List<String> named = new ArrayList<>(listed);
        if (tenantKey != null) {
            named.add(tenantKey);
        }
        named.forEach(name -> found.put(name, propagatorOf(name)));
        List<AccessorPropagator> beans = isPresent(REGISTRY) ? AccessorPropagator.ofBeans(beanFactory) : List.of();
        if (isPresent(REGISTRY)) {
            for (AccessorPropagator each : AccessorPropagator.ofRegistry()) {
                boolean taken = each.name().equals(SecurityPropagator.NAME)
                        || beans.stream().anyMatch(bean -> bean.name().equals(each.name()));
                if (!taken && found.putIfAbsent(each.name(), each) == null) {
                    checks.add(each::check);
                }
            }
        }
        if (isPresent(AUTHENTICATION)) {
            found.putIfAbsent(SecurityPropagator.NAME, Security.of(beanFactory));
            found.put(PrincipalPropagator.NAME, Security.principalsOf(beanFactory));
            found.put(AuthenticationPropagator.NAME, new AuthenticationPropagator(Security.of(beanFactory)));
        }
        found.putIfAbsent(MdcPropagator.NAME, new MdcPropagator(false));
        beans.forEach(each -> found.putIfAbsent(each.name(), each));
        found.putIfAbsent(LocalePropagator.NAME, new LocalePropagator());
        return found;
    }

    private static Set<String> contextsIn(List<String> property) {
        Set<String> names = new LinkedHashSet<>();
        for (String name : namesIn(property)) {
            String lowerCase = name.toLowerCase(Locale.ROOT);
            names.add(List.of(SecurityPropagator.NAME, MdcPropagator.NAME).contains(lowerCase) ? lowerCase : name);
        }
        return names;
    }

    private static List<String> namesIn(List<String> property) {
        return property.stream().filter(StringUtils::hasText).map(String::strip).toList();
    }

    /** Fails for a name that is still unknown. Called when all beans exist, because they may register accessors. */
    void check() {
        checks.forEach(Runnable::run);
        unknownTenant.check(() -> isPresent(HIBERNATE) && new TenantResolvers(beanFactory).exist());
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

    private ContextPropagator propagatorOf(String name) {
        if (name.equals(MdcPropagator.NAME)) {
            return new MdcPropagator(true);
        }
        if (name.equals(SecurityPropagator.NAME)) {
            require(name, AUTHENTICATION, "Spring Security");
            return Security.of(beanFactory);
        }
        if (name.equals(LocalePropagator.NAME)
                && !(isPresent(REGISTRY) && AccessorPropagator.exists(name, beanFactory))) {
            return new LocalePropagator();
        }
        require(name, REGISTRY, "io.micrometer:context-propagation");
        AccessorPropagator propagator = AccessorPropagator.ofKey(name, beanFactory);
        checks.add(propagator::check);
        return propagator;
    }

    private boolean isPresent(String className) {
        return ClassUtils.isPresent(className, beanFactory.getBeanClassLoader());
    }

    private void require(String name, String className, String library) {
        if (!isPresent(className)) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.propagate or tenant-key contains '" + name + "', which needs " + library
                            + ".",
                    "Add that dependency, or correct the property: it takes the keys of Micrometer's ThreadLocalAccessors.");
        }
    }

    /** Loaded only with Spring Security. */
    private static final class Security {

        static ContextPropagator principalsOf(ConfigurableListableBeanFactory beanFactory) {
            return new PrincipalPropagator(of(beanFactory));
        }

        static SecurityPropagator of(ConfigurableListableBeanFactory beanFactory) {
            return new SecurityPropagator(SingletonSupplier.of(() -> beanFactory
                    .getBeanProvider(SecurityContextHolderStrategy.class)
                    .getIfUnique(SecurityContextHolder::getContextHolderStrategy)));
        }
    }
}
