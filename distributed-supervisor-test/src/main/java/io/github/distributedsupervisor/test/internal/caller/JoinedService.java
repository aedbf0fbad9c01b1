package io.github.distributedsupervisor.test.internal.caller;

import java.lang.StackWalker.StackFrame;
import java.lang.reflect.Method;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.support.AopUtils;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.annotation.AnnotationTransactionAttributeSource;
import org.springframework.transaction.interceptor.TransactionAttributeSource;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the service that would have begun a transaction, had it not joined that of the test. Spring tells no listener
 * of a join, so this reads the stack.
 */
final class JoinedService {

    private static final StackWalker STACK = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private final TransactionAttributeSource annotations = new AnnotationTransactionAttributeSource(false);

    /** Returns the name that its transaction would have; null if there is no such service, or it only reads. */
    @Nullable
    String writingTransaction() {
        List<StackFrame> frames = STACK.walk(Stream::toList);
        for (int i = frames.size() - 2; i >= 0; i--) { // the outermost one decides
            StackFrame frame = frames.get(i);
            if (frame.getDeclaringClass() == TransactionTemplate.class) {
                return "";
            }
            boolean throughProxy = frames.get(i + 1).getDeclaringClass() == AopUtils.class;
            TransactionDefinition found = throughProxy ? definitionOf(frame) : null;
            if (found != null && found.getPropagationBehavior() != TransactionDefinition.PROPAGATION_SUPPORTS) {
                return found.isReadOnly() ? null : frame.getClassName() + "." + frame.getMethodName();
            }
        }
        return null;
    }

    private @Nullable TransactionDefinition definitionOf(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        Method method = ReflectionUtils.findMethod(
                type, frame.getMethodName(), frame.getMethodType().parameterArray());
        return method == null ? null : annotations.getTransactionAttribute(method, type);
    }
}
