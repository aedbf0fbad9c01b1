package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.boot.internal.children.AnnotationRules;
import io.github.distributedsupervisor.boot.internal.context.AuthenticationPropagator;
import io.github.distributedsupervisor.boot.internal.context.PrincipalPropagator;
import io.github.distributedsupervisor.boot.internal.context.Routers;
import io.github.distributedsupervisor.boot.internal.context.SecurityPropagator;
import io.github.distributedsupervisor.boot.internal.context.TenantCheck;
import io.github.distributedsupervisor.boot.internal.context.TenantResolvers;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.RoutedSql;
import io.github.distributedsupervisor.boot.internal.listeners.DurableListeners;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.threadlocals.ApplicationPackages;
import io.github.distributedsupervisor.boot.internal.threadlocals.FieldPropagator;
import io.github.distributedsupervisor.boot.internal.threadlocals.WithoutDefault;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Role;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.internal.bridge.Tenancy;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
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
    private static final String MICROMETER = "io.micrometer:context-propagation";
    static final String ALL = "all";

    private final ConfigurableListableBeanFactory beanFactory;
    private final List<Runnable> checks = new ArrayList<>();
    private final UnknownTenant unknownTenant = new UnknownTenant();
    private final StaticThreadLocals threadLocals;

    /** False if all supervisors leave the routers alone. */
    private boolean asksRouters;

    CallSettings(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
        this.threadLocals = new StaticThreadLocals(beanFactory);
    }

    /** The result chooses the tenant. Run it after the customizers, which may add its propagator. */
    Runnable apply(DistributedSupervisorBuilder builder, SupervisorProperties properties) {
        ApplicationPackages.of(beanFactory).names().forEach(builder::messagePackage);
        namesIn(properties.answers()).forEach(name -> builder.answers(exceptionOf(name)));
        Set<String> listed = contextsIn(properties.propagate());
        Set<String> excepted = contextsIn(properties.propagateExcept());
        String tenantKey = StringUtils.hasText(properties.tenantKey())
                ? contextOf(properties.tenantKey().strip())
                : null;
        Map<String, ContextPropagator> found = findPropagators(listed, tenantKey);
        excepted.forEach(name -> fieldOf(name).ifPresent(field -> found.putIfAbsent(name, field)));
        excepted.forEach(name -> checks.add(() -> checkExcepted(name, listed, found.keySet())));
        Set<String> staying = new HashSet<>(excepted);
        if (excepted.contains(SecurityPropagator.NAME)) {
            staying.add(PrincipalPropagator.NAME);
        }
        if (staying.contains(PrincipalPropagator.NAME)) {
            staying.add(AuthenticationPropagator.NAME);
        }
        found.forEach((name, propagator) -> {
            Role role = name.equals(SecurityPropagator.NAME) ? Role.CALLER : Role.NONE;
            if (!listed.contains(name) && (staying.contains(name) || staying.contains(ALL))) {
                builder.propagate(new CarriedContext(propagator, Travel.NEVER, Role.NONE));
            } else {
                boolean needed = listed.contains(name) || role != Role.NONE;
                builder.propagate(new CarriedContext(propagator, needed ? Travel.ALWAYS : Travel.IF_POSSIBLE, role));
            }
        });
        List<CarriedContext> ofStarter = Tenancy.of(builder).contexts();
        return () -> chooseTenant(builder, tenantKey, listed, excepted, ofStarter);
    }

    private void chooseTenant(
            DistributedSupervisorBuilder builder,
            @Nullable String tenantKey,
            Set<String> listed,
            Set<String> excepted,
            List<CarriedContext> ofStarter) {
        Tenancy tenancy = Tenancy.of(builder);
        List<CarriedContext> all = tenancy.contexts();
        if (tenantKey != null
                && !TenantChoice.isNone(tenantKey)
                && all.stream().noneMatch(each -> each.name().equals(tenantKey))) {
            require(tenantKey, REGISTRY, MICROMETER);
        }
        all.forEach(this::checkAccessor);
        TenantChoice choice = new TenantChoice(
                tenantKey,
                all,
                all.stream().filter(each -> mayBeTenant(each, ofStarter)).toList());
        choice.applyTo(builder);
        unknownTenant.add(tenancy, choice);
        threadLocals.add(
                new StaticThreadLocals.Settings(all, listed, excepted, choice),
                tenancy.entities().values());
        WithoutDefault tenant = choice.tenant();
        if (tenant != null) {
            checks.add(tenant::defaults);
            tenancy.ownedTypes().stream()
                    .map(type -> Objects.requireNonNull(tenancy.classes().get(type)))
                    .forEach(type -> checks.add(() -> AnnotationRules.requireTenantInCacheKeys(type)));
        }
        asksRouters |= isPresent(Routers.CLASS_NAME) && !excepted.contains(TenantCheck.NAME);
        if (!excepted.contains(ALL)) {
            boolean tenantStays = tenant == null && excepted.stream().anyMatch(choice::names);
            refuseLosses(builder, all.stream().map(CarriedContext::carrier).toList(), excepted, tenantStays);
        }
    }

    private void checkAccessor(CarriedContext context) {
        if (context.carrier() instanceof AccessorPropagator accessor) {
            checks.add(context.travel() == Travel.NEVER ? accessor::check : accessor::requireClearing);
        }
    }

    /** A field is left out, because the application has listed it as something else than the tenant. */
    private static boolean mayBeTenant(CarriedContext context, List<CarriedContext> ofStarter) {
        boolean own = context.carrier() instanceof AccessorPropagator accessor
                ? accessor.isOwn()
                : !ofStarter.contains(context);
        return own
                && context.travel() != Travel.NEVER
                && !List.of(SecurityPropagator.NAME, MdcPropagator.NAME, LocalePropagator.NAME)
                        .contains(context.name());
    }

    /** Null if no context carries the tenant. */
    @Nullable
    WithoutDefault tenant() {
        return unknownTenant.tenant();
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
                                    : "is not 'all', a static ThreadLocal, or one of " + found + "."),
                    "Correct or remove the name.");
        }
    }

    /** Refuses the accessors that come too late, and the sessions and transactions whose tenant has stayed behind. */
    private void refuseLosses(
            DistributedSupervisorBuilder builder,
            Collection<ContextPropagator> found,
            Set<String> excepted,
            boolean tenantStays) {
        if (isPresent(REGISTRY)) {
            LateAccessors late = new LateAccessors(found, excepted, ownAccessors());
            checks.add(late::check);
            builder.propagate(new CarriedContext(late, Travel.ALWAYS, Role.NONE));
        }
        if (isPresent(Routers.CLASS_NAME) && !excepted.contains(TenantCheck.NAME) && !tenantStays) {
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

    private OwnAccessors ownAccessors() {
        return new OwnAccessors(ApplicationPackages.of(beanFactory));
    }

    /**
     * Those that the application has, and those that it names. An accessor with the key 'locale' replaces the library's. The
     * accessors of the registry come before the user and the MDC, because some hold the same values and would clear them.
     */
    private Map<String, ContextPropagator> findPropagators(Set<String> listed, @Nullable String tenantKey) {
        Map<String, ContextPropagator> found = new LinkedHashMap<>();
        List<String> named = new ArrayList<>(listed);
        // without Micrometer, a key that is no field may still be the name of a customizer's propagator
        if (tenantKey != null
                && !TenantChoice.isNone(tenantKey)
                && (isPresent(REGISTRY) || fieldOf(tenantKey).isPresent())) {
            named.add(tenantKey);
        }
        named.forEach(name -> found.put(name, propagatorOf(name)));
        List<AccessorPropagator> beans =
                isPresent(REGISTRY) ? AccessorPropagator.ofBeans(beanFactory, ownAccessors()) : List.of();
        if (isPresent(REGISTRY)) {
            for (AccessorPropagator each : AccessorPropagator.ofRegistry(ownAccessors())) {
                boolean taken = each.name().equals(SecurityPropagator.NAME)
                        || beans.stream().anyMatch(bean -> bean.name().equals(each.name()));
                if (!taken) {
                    found.putIfAbsent(each.name(), each);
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

    private Set<String> contextsIn(List<String> property) {
        return namesIn(property).stream().map(this::contextOf).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /** The name by which the nodes know a context. */
    private String contextOf(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        return List.of(SecurityPropagator.NAME, MdcPropagator.NAME).contains(lowerCase)
                ? lowerCase
                : fieldOf(name).map(FieldPropagator::name).orElse(name);
    }

    private Optional<FieldPropagator> fieldOf(String name) {
        return FieldPropagator.named(name, beanFactory.getBeanClassLoader());
    }

    private static List<String> namesIn(List<String> property) {
        return property.stream().filter(StringUtils::hasText).map(String::strip).toList();
    }

    /** Fails for a name that is still unknown. Called when all beans exist, because they may register accessors. */
    void check() {
        checks.forEach(Runnable::run);
        unknownTenant.requireAnswer(listenersWithKeys());
        threadLocals.check();
        unknownTenant.requireTenantOfDatabase(
                () -> isPresent(HIBERNATE) && new TenantResolvers(beanFactory).exist(),
                () -> asksRouters ? Routers.anyOfTenants(beanFactory) : Optional.empty());
    }

    private List<String> listenersWithKeys() {
        return beanFactory.getBeanProvider(DurableListeners.class).stream()
                .flatMap(listeners -> listeners.all().stream())
                .filter(listener -> listener.concurrencyPerKey() != 0)
                .map(listener -> listener.annotation().value())
                .toList();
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
        Optional<FieldPropagator> field = fieldOf(name);
        if (field.isPresent()) {
            return field.get();
        }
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
        require(name, REGISTRY, MICROMETER);
        return AccessorPropagator.ofKey(name, beanFactory, ownAccessors());
    }

    private boolean isPresent(String className) {
        return ClassUtils.isPresent(className, beanFactory.getBeanClassLoader());
    }

    private void require(String name, String className, String library) {
        if (!isPresent(className)) {
            throw new InvalidSupervisorSetupException(
                    "distributed-supervisor.propagate or tenant-key contains '" + name + "', which needs " + library
                            + ".",
                    "Add that dependency, or correct the property: it takes the keys of Micrometer's ThreadLocalAccessors,"
                            + " and static ThreadLocals such as com.example.TenantContext.CURRENT.");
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
