package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.ExecutableMode;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Registers runtime hints when an application is compiled ahead of time, so that it can create children and call them
 * by their interfaces.
 */
public final class ChildRuntimeHints implements BeanFactoryInitializationAotProcessor {

    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory beanFactory) {
        Set<Class<?>> children = new LinkedHashSet<>();
        Set<Method> makers = new LinkedHashSet<>();
        for (String name : beanFactory.getBeanNamesForType(Child.class, true, false)) {
            Class<?> type = beanFactory.getType(name, false);
            if (type != null) {
                children.add(ClassUtils.getUserClass(type));
                Method maker = SpringChildFactory.beanMethod(beanFactory, name);
                if (maker != null) {
                    makers.add(maker);
                }
            }
        }
        return children.isEmpty()
                ? null
                : (context, code) -> {
                    RuntimeHints hints = context.getRuntimeHints();
                    hints.proxies().registerJdkProxy(DistributedSupervisor.class);
                    hints.reflection().registerType(DistributedSupervisor.class, MemberCategory.INVOKE_PUBLIC_METHODS);
                    children.forEach(child -> keep(child, hints));
                    makers.forEach(maker -> hints.reflection().registerMethod(maker, ExecutableMode.INVOKE));
                };
    }

    private static void keep(Class<?> child, RuntimeHints hints) {
        hints.reflection().registerType(child, MemberCategory.INVOKE_DECLARED_CONSTRUCTORS);
        for (Class<?> type : ClassUtils.getAllInterfacesForClass(child)) {
            if (type != Child.class && type != Stateful.class) {
                hints.reflection().registerType(type, MemberCategory.INVOKE_PUBLIC_METHODS);
                hints.proxies().registerJdkProxy(type);
            }
        }
    }
}
