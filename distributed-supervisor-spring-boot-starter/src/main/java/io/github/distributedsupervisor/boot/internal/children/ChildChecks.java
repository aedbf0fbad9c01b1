package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.MethodAnnotations;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.ProcessRole;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.SupervisorOfTest;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import io.github.distributedsupervisor.internal.turn.classes.ChildRule.Slip;
import io.github.distributedsupervisor.internal.turn.classes.ChildRules;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.springframework.beans.TypeMismatchException;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/** Fails the start with the slips of all classes of children: those of {@link ChildRules}, and those that depend on the application. */
public final class ChildChecks implements SmartInitializingSingleton {

    private static final List<String> OPEN_IN_VIEW = List.of(
            "org.springframework.orm.jpa.support.OpenEntityManagerInViewInterceptor",
            "org.springframework.orm.jpa.support.OpenEntityManagerInViewFilter");

    private final ConfigurableListableBeanFactory beanFactory;

    public ChildChecks(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public void afterSingletonsInstantiated() {
        List<Slip> slips = new ArrayList<>();
        boolean openInView = isOpenInView();
        ChildTypes.find(beanFactory).byType().values().stream()
                .sorted(Comparator.comparing(ChildTypes.Entry::beanName))
                .forEach(entry -> {
                    Class<?> type = entry.childClass();
                    entry.factory()
                            .idleTimes()
                            .reportAmbiguous((problem, remedy) -> slips.add(new Slip(problem, remedy)));
                    slips.addAll(ChildRules.slipsOf(
                            type, entry.factory().passivateAfter().isPresent()));
                    if (ChildClass.of(type).entity()) {
                        checkPlaceholders(type, slips);
                    }
                    if (openInView) {
                        checkWriters(type, slips);
                    }
                });
        if (!slips.isEmpty()) {
            throw new InvalidSupervisorSetupException(linesOf(slips, Slip::problem), linesOf(slips, Slip::remedy));
        }
    }

    private static String linesOf(List<Slip> slips, Function<Slip, String> part) {
        return slips.stream().map(part).distinct().collect(Collectors.joining("\n"));
    }

    /**
     * A singleton would fail the start too, which stops a rolling update. A client creates no entity. Neither may a test
     * slice, or a node that only sends.
     */
    private void checkPlaceholders(Class<?> type, List<Slip> slips) {
        SupervisorProperties properties = beanFactory.getBean(SupervisorProperties.class);
        if (properties.role() == ProcessRole.CLIENT
                || mayOnlySend(properties)
                || beanFactory.getBeanNamesForType(SupervisorOfTest.class, false, false).length > 0) {
            return;
        }
        try {
            InjectedValues.resolveAll(type, beanFactory);
        } catch (IllegalArgumentException | TypeMismatchException e) {
            slips.add(new Slip(
                    "The entity " + type.getName() + " cannot be created: " + e.getMessage() + ".",
                    "Set or correct that property, or give the placeholder a default."));
        }
    }

    /** The list may also contain the address of this node, which is not known yet. */
    private static boolean mayOnlySend(SupervisorProperties properties) {
        return !properties.nodes().isEmpty()
                && properties.nodes().stream().noneMatch(node -> node.equals(properties.nodeName()));
    }

    private boolean isOpenInView() {
        ClassLoader loader = beanFactory.getBeanClassLoader();
        return OPEN_IN_VIEW.stream()
                .filter(name -> ClassUtils.isPresent(name, loader))
                .map(name -> ClassUtils.resolveClassName(name, loader))
                .anyMatch(type -> beanFactory.getBeanNamesForType(type, true, false).length > 0);
    }

    /** A bean would share the entity manager of the request that calls it. A child has its own. */
    private static void checkWriters(Class<?> type, List<Slip> slips) {
        List<String> methods = ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .flatMap(each -> Stream.of(each.getMethods()))
                .filter(method -> isCalled(method) && MethodAnnotations.mayWrite(type, method))
                .map(Method::getName)
                .distinct()
                .sorted()
                .toList();
        if (!methods.isEmpty()) {
            slips.add(new Slip(
                    "The methods " + methods + " of " + type.getName() + " have a transaction that may write, and"
                            + " spring.jpa.open-in-view is on. A request that has loaded a row before it calls them would"
                            + " keep the old values, and could overwrite their change.",
                    "Set spring.jpa.open-in-view=false, and load what a view needs inside a transaction."));
        }
    }

    private static boolean isCalled(Method method) {
        Class<?> owner = method.getDeclaringClass();
        return owner == Child.class ? method.getName().equals("onCall") : owner != Stateful.class;
    }
}
