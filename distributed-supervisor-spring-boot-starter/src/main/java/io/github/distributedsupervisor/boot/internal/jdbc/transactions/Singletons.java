package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.util.stream.Stream;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.beans.factory.BeanFactory;
import org.springframework.beans.factory.ObjectProvider;

/** Finds the application's singletons of a type. */
final class Singletons {

    private Singletons() {}

    /** Also creates the lazy ones. A bean of a request or of another scope may not exist on this thread. */
    static <T> Stream<T> of(BeanFactory beanFactory, Class<T> type) {
        return beanFactory.getBeanProvider(type).stream(ObjectProvider.UNFILTERED, false)
                .filter(bean -> !(bean instanceof ScopedObject));
    }
}
