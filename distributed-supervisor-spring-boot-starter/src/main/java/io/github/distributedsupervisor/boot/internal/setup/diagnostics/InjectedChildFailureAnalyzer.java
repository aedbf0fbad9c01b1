package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ListableBeanFactory;
import org.springframework.beans.factory.NoSuchBeanDefinitionException;
import org.springframework.boot.diagnostics.FailureAnalysis;
import org.springframework.boot.diagnostics.analyzer.AbstractInjectionFailureAnalyzer;
import org.springframework.core.Ordered;
import org.springframework.core.ResolvableType;
import org.springframework.core.annotation.Order;

/** Explains how to inject a child when a bean needs its interface or its class. */
@Order(Ordered.HIGHEST_PRECEDENCE) // before Spring Boot's analyzer, which only says that there is no such bean
final class InjectedChildFailureAnalyzer extends AbstractInjectionFailureAnalyzer<NoSuchBeanDefinitionException> {

    private final @Nullable BeanFactory beanFactory;

    InjectedChildFailureAnalyzer(@Nullable BeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    protected @Nullable FailureAnalysis analyze(
            Throwable rootFailure, NoSuchBeanDefinitionException cause, @Nullable String description) {
        ResolvableType missing = cause.getResolvableType();
        Class<?> type = missing == null ? null : missing.resolve();
        Class<?> child = type == null ? null : childThatIs(type);
        if (type == null || child == null || cause.getNumberOfBeansFound() > 0) {
            return null;
        }
        String client = (type.isInterface() ? type : interfaceOf(child)).getSimpleName();
        String needs = (description == null ? "A bean" : description) + " needs a bean of the type '" + type.getName();
        if (ChildClass.of(child).entity()) {
            return new FailureAnalysis(
                    needs + "', which is an entity. There is one for each id, so there is no such bean.",
                    "Inject DistributedSupervisor, and call supervisor.entity(" + client + ".class, id).",
                    cause);
        }
        return new FailureAnalysis(
                needs + "', which is a child. Children of the child type '"
                        + ChildSpec.typeOf(child.asSubclass(Child.class))
                        + "' are called by their names, so there is no such bean until you say which one is meant.",
                String.format(
                        "Inject the interface of the child, and define a bean that calls one child by its name:%n%n"
                                + "\t@Bean%n\t%1$s %2$s(DistributedSupervisor supervisor) {%n"
                                + "\t\treturn supervisor.child(\"name of the child\", %1$s.class);%n\t}%n%n"
                                + "For names that are known later, inject DistributedSupervisor and do the same there.",
                        client, Character.toLowerCase(client.charAt(0)) + client.substring(1)),
                cause);
    }

    private @Nullable Class<?> childThatIs(Class<?> type) {
        if (type.isAssignableFrom(Child.class) || !(beanFactory instanceof ListableBeanFactory beans)) {
            return null;
        }
        return Arrays.stream(beans.getBeanNamesForType(Child.class, true, false))
                .map(name -> beans.getType(name, false))
                .filter(child -> child != null && type.isAssignableFrom(child))
                .findFirst()
                .orElse(null);
    }

    private static Class<?> interfaceOf(Class<?> child) {
        return Arrays.stream(child.getInterfaces())
                .filter(each -> each != Child.class && each != Stateful.class)
                .findFirst()
                .orElse(child);
    }
}
