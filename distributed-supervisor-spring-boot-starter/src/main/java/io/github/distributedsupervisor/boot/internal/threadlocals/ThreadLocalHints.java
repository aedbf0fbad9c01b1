package io.github.distributedsupervisor.boot.internal.threadlocals;

import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotContribution;
import org.springframework.beans.factory.aot.BeanFactoryInitializationAotProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/** Keeps the static {@link ThreadLocal}s of an application readable in a native image, so that its properties can name them. */
public final class ThreadLocalHints implements BeanFactoryInitializationAotProcessor {

    @Override
    public @Nullable BeanFactoryInitializationAotContribution processAheadOfTime(
            ConfigurableListableBeanFactory beanFactory) {
        List<FieldPropagator> fields = new ApplicationClasses(
                        ApplicationPackages.withScanned(beanFactory), beanFactory.getBeanClassLoader())
                .threadLocals(List.of());
        return fields.isEmpty()
                ? null
                : (context, code) -> fields.forEach(
                        each -> context.getRuntimeHints().reflection().registerField(each.field()));
    }
}
