package io.github.distributedsupervisor.boot.internal.setup.diagnostics;

import io.github.distributedsupervisor.boot.internal.children.ChildTypes;
import io.github.distributedsupervisor.boot.internal.setup.NearestName;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import java.util.Set;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.diagnostics.AbstractFailureAnalyzer;
import org.springframework.boot.diagnostics.FailureAnalysis;

/** Explains that the application starts a child of an unknown type, and suggests a similar type. */
final class UnknownChildTypeFailureAnalyzer extends AbstractFailureAnalyzer<UnknownChildTypeException> {

    private final BeanFactory beanFactory;

    UnknownChildTypeFailureAnalyzer(BeanFactory beanFactory) {
        this.beanFactory = beanFactory;
    }

    @Override
    protected FailureAnalysis analyze(Throwable rootFailure, UnknownChildTypeException cause) {
        Set<String> known = beanFactory instanceof ConfigurableListableBeanFactory listable
                ? ChildTypes.find(listable).byType().keySet()
                : Set.of();
        return new FailureAnalysis(
                String.valueOf(cause.getMessage()), NearestName.actionForUnknownType(cause.type(), known), cause);
    }
}
