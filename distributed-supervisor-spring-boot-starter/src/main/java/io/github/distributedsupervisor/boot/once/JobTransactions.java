package io.github.distributedsupervisor.boot.once;

import io.github.distributedsupervisor.boot.internal.setup.SetUp;
import java.lang.reflect.Method;
import java.util.Set;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

/** Decides which scheduled methods commit together with the end of their run. */
final class JobTransactions {

    private JobTransactions() {}

    /** Without a database, the end of a run is not in any transaction. */
    static boolean commitsWithRun(ConfigurableListableBeanFactory beanFactory, Class<?> type, Method method) {
        return beanFactory.getBeanProvider(SetUp.class).stream().anyMatch(SetUp::isDatabase)
                && ClassUtils.isPresent(
                        "org.springframework.transaction.annotation.Transactional",
                        JobTransactions.class.getClassLoader())
                && WithSpringTransactions.beginsOneThatWrites(type, method);
    }

    private static final class WithSpringTransactions {

        private static final Set<Integer> BEGINNING = Set.of(
                TransactionDefinition.PROPAGATION_REQUIRED,
                TransactionDefinition.PROPAGATION_REQUIRES_NEW,
                TransactionDefinition.PROPAGATION_NESTED);

        static boolean beginsOneThatWrites(Class<?> type, Method method) {
            TransactionAttribute attribute =
                    new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type);
            return attribute != null
                    && !attribute.isReadOnly()
                    && BEGINNING.contains(attribute.getPropagationBehavior());
        }
    }
}
