package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Set;
import java.util.stream.Stream;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttribute;
import org.springframework.util.ClassUtils;

/** Reads what the annotations of a method and its class say, without a bean factory. Can be loaded without Spring's transactions. */
public final class MethodAnnotations {

    private static final boolean TRANSACTIONS = ClassUtils.isPresent(
            "org.springframework.transaction.annotation.Transactional", MethodAnnotations.class.getClassLoader());

    private static final Set<String> RETRYABLE = Set.of(
            "org.springframework.resilience.annotation.Retryable",
            "org.springframework.retry.annotation.Retryable",
            "io.github.resilience4j.retry.annotation.Retry");

    private MethodAnnotations() {}

    public static boolean isRetried(Class<?> type, Method method) {
        return hasAny(type, method, RETRYABLE);
    }

    /** Whether a proxy runs the method in a transaction that is not read-only. */
    public static boolean mayWrite(Class<?> type, Method method) {
        return TRANSACTIONS
                && !Modifier.isPrivate(method.getModifiers())
                && !Modifier.isStatic(method.getModifiers())
                && WithTransactions.mayWrite(type, method);
    }

    static boolean hasAny(Class<?> type, Method method, Set<String> names) {
        return Stream.of(method, type)
                .map(each -> MergedAnnotations.from(each, MergedAnnotations.SearchStrategy.TYPE_HIERARCHY))
                .anyMatch(annotations -> names.stream().anyMatch(annotations::isPresent));
    }

    private static final class WithTransactions {

        static boolean mayWrite(Class<?> type, Method method) {
            TransactionAttribute attribute =
                    new AnnotationTransactionAttributeSource(false).getTransactionAttribute(method, type);
            return attribute != null
                    && !attribute.isReadOnly()
                    && attribute.getPropagationBehavior() != TransactionAttribute.PROPAGATION_NOT_SUPPORTED
                    && attribute.getPropagationBehavior() != TransactionAttribute.PROPAGATION_NEVER;
        }
    }
}
