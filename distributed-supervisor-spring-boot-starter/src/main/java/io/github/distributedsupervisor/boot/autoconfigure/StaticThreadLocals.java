package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.threadlocals.ApplicationClasses;
import io.github.distributedsupervisor.boot.internal.threadlocals.ApplicationPackages;
import io.github.distributedsupervisor.boot.internal.threadlocals.CarrierProbe;
import io.github.distributedsupervisor.boot.internal.threadlocals.FieldPropagator;
import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.CarriedContext.Travel;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Refuses an application with entities if it has not said what becomes of a static {@link ThreadLocal}. An entity runs on another
 * thread than its caller, so it would work without the value, which is often the tenant.
 */
final class StaticThreadLocals {

    private static final String PROPAGATE = "distributed-supervisor.propagate";
    private static final String EXCEPT = "distributed-supervisor.propagate-except";

    /** @param contexts all of one supervisor, with those that stay with the caller */
    record Settings(List<CarriedContext> contexts, Set<String> listed, Set<String> excepted, TenantChoice choice) {}

    private final ConfigurableListableBeanFactory beanFactory;

    /** One for each supervisor. A customizer may be meant for only one, so an answer of any counts. */
    private final List<Settings> supervisors = new CopyOnWriteArrayList<>();

    private final Set<Class<?>> entities = new CopyOnWriteArraySet<>();

    StaticThreadLocals(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    void add(Settings supervisor, Collection<Class<?>> itsEntities) {
        supervisors.add(supervisor);
        entities.addAll(itsEntities);
    }

    /** Called when all beans exist. */
    void check() {
        supervisors.forEach(StaticThreadLocals::refuseSecondCarriers);
        if (entities.isEmpty()
                || supervisors.stream().allMatch(each -> each.excepted().contains(CallSettings.ALL))) {
            return;
        }
        List<CarriedContext> contexts =
                supervisors.stream().flatMap(each -> each.contexts().stream()).toList();
        List<FieldPropagator> fields = new ApplicationClasses(
                        ApplicationPackages.withScanned(beanFactory), beanFactory.getBeanClassLoader())
                .threadLocals(entities);
        List<String> open = fields.stream()
                .filter(field -> contexts.stream().noneMatch(each -> each.name().equals(field.name())))
                .filter(field -> contexts.stream().noneMatch(each -> carries(each, field, fields)))
                .map(FieldPropagator::name)
                .toList();
        if (!open.isEmpty()) {
            throw new InvalidSupervisorSetupException(
                    "An entity runs on another thread than its caller, so it would not see the value of a static ThreadLocal."
                            + open.stream().map(this::answersFor).collect(Collectors.joining()),
                    "Add one of these lines for each field to application.properties. Separate several names in one property with commas.");
        }
    }

    /** One would remove what the other has set. */
    private static void refuseSecondCarriers(Settings supervisor) {
        for (CarriedContext named : supervisor.contexts()) {
            if (!(named.carrier() instanceof FieldPropagator field)) {
                continue;
            }
            field.check();
            for (CarriedContext other : supervisor.contexts()) {
                if ((named.travel() != Travel.NEVER || other.travel() != Travel.NEVER)
                        && carries(other, field, List.of())) {
                    throw new InvalidSupervisorSetupException(
                            "A property names the static ThreadLocal " + field.name()
                                    + ", which belongs to the context '" + other.name() + "'.",
                            "Write '" + other.name() + "' in its place in " + TenantChoice.PROPERTY
                                    + ", propagate or propagate-except.");
                }
            }
        }
    }

    private static boolean carries(CarriedContext context, FieldPropagator field, List<FieldPropagator> all) {
        ContextPropagator carrier = context.carrier();
        return !(carrier instanceof FieldPropagator)
                && new CarrierProbe(
                                carrier,
                                carrier instanceof AccessorPropagator accessor ? accessor::read : carrier::capture)
                        .carries(field, all);
    }

    /** Each line keeps what its property has already. */
    private String answersFor(String field) {
        Settings first = supervisors.get(0);
        return "%nSay what %s is.".formatted(field)
                + (first.choice().isOpen() ? answer("It holds the tenant", TenantChoice.PROPERTY, Set.of(), field) : "")
                + answer("It is no tenant, and children need it", PROPAGATE, first.listed(), field)
                + answer("It stays with the caller", EXCEPT, first.excepted(), field);
    }

    private static String answer(String meaning, String property, Set<String> names, String field) {
        String value = Stream.concat(names.stream(), Stream.of(field)).collect(Collectors.joining(","));
        return "%n  %s:%n    %s=%s".formatted(meaning, property, value);
    }
}
