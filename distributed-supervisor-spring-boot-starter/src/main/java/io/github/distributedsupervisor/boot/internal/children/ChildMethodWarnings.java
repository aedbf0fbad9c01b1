package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import org.slf4j.Logger;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.core.annotation.AnnotatedElementUtils;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.config.TaskManagementConfigUtils;
import org.springframework.util.ClassUtils;

/** Says at the start which methods of children behave differently from those of a bean. */
public final class ChildMethodWarnings implements SmartInitializingSingleton {

    private static final Logger LOGGER = LogText.logger(ChildMethodWarnings.class);
    private static final List<Class<?>> WITHOUT_CALLERS =
            List.of(Child.class, Stateful.class, ApplicationListener.class);

    private final ConfigurableListableBeanFactory beanFactory;

    public ChildMethodWarnings(ConfigurableListableBeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    public void afterSingletonsInstantiated() {
        for (ChildTypes.Entry entry : ChildTypes.find(beanFactory).byType().values()) {
            checkType(entry.childClass());
            ClassUtils.getAllInterfacesForClassAsSet(entry.childClass()).stream()
                    .flatMap(type -> Arrays.stream(type.getMethods()))
                    .filter(method -> !WITHOUT_CALLERS.contains(method.getDeclaringClass()) && !method.isSynthetic())
                    .distinct()
                    .forEach(method -> check(entry.childClass(), method));
        }
    }

    private void checkType(Class<? extends Child> child) {
        String type = ChildSpec.typeOf(child);
        if (!type.contains("${")) {
            return;
        }
        String description = "The type of " + child.getName() + " is the text '" + type + "'. A placeholder is not"
                + " resolved there, because the type is stored and must be the same on all nodes.";
        throw new InvalidSupervisorSetupException(description, "Write the type itself in @SupervisedChild.");
    }

    private void check(Class<?> child, Method method) {
        if (Arrays.stream(method.getParameterTypes())
                .anyMatch(type -> type.getName().equals("kotlin.coroutines.Continuation"))) {
            LOGGER.warn(
                    "{}.{} is a suspend function, which callers of a child cannot use. Let it return a"
                            + " CompletableFuture or a Mono, and await that in the caller.",
                    child.getName(),
                    method.getName());
        } else if (method.getReturnType() == void.class
                && !method.isAnnotationPresent(Cast.class)
                && isAsync(child, method)) {
            LOGGER.warn(
                    "{}.{} has @Async, but runs on the thread of the child, and its callers wait for it. Put @Cast on"
                            + " the method of {} so that they do not wait.",
                    child.getName(),
                    method.getName(),
                    method.getDeclaringClass().getName());
        }
    }

    private boolean isAsync(Class<?> child, Method method) {
        return beanFactory.containsBean(TaskManagementConfigUtils.ASYNC_ANNOTATION_PROCESSOR_BEAN_NAME)
                && (AnnotatedElementUtils.hasAnnotation(child, Async.class)
                        || AnnotatedElementUtils.hasAnnotation(
                                ClassUtils.getMostSpecificMethod(method, child), Async.class));
    }
}
