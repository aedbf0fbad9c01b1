package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.Objects;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.AbstractTransactionStatus;

/** A call for Spring's interceptor, which joins the transaction of a turn. The method sees that transaction as its own. */
final class JoinedCall implements MethodInvocation {

    private static final CurrentStatus CURRENT = new CurrentStatus();

    private final MethodInvocation original;
    private final TransactionStatus ofTurn;
    private @Nullable TransactionStatus joined;

    private JoinedCall(MethodInvocation original, TransactionStatus ofTurn) {
        this.original = original;
        this.ofTurn = ofTurn;
    }

    static @Nullable Object run(MethodInterceptor spring, MethodInvocation original, TransactionStatus ofTurn)
            throws Throwable {
        JoinedCall call = new JoinedCall(original, ofTurn);
        Object result = spring.invoke(call);
        if (call.joined instanceof AbstractTransactionStatus status && status.isLocalRollbackOnly()) {
            ofTurn.setRollbackOnly(); // the result is a failure, such as a Try of Vavr
        }
        return result;
    }

    @Override
    public @Nullable Object proceed() throws Throwable {
        joined = TransactionAspectSupport.currentTransactionStatus();
        return CURRENT.proceed(original, ofTurn);
    }

    @Override
    public Method getMethod() {
        return original.getMethod();
    }

    @Override
    public @Nullable Object[] getArguments() {
        return original.getArguments();
    }

    @Override
    public @Nullable Object getThis() {
        return original.getThis();
    }

    @Override
    public AccessibleObject getStaticPart() {
        return original.getStaticPart();
    }

    /** Only a subclass may set what {@code currentTransactionStatus()} returns. */
    private static final class CurrentStatus extends TransactionAspectSupport {

        @Nullable
        Object proceed(MethodInvocation call, TransactionStatus status) throws Throwable {
            TransactionInfo joined = Objects.requireNonNull(currentTransactionInfo());
            TransactionInfo own = prepareTransactionInfo(
                    joined.getTransactionManager(),
                    joined.getTransactionAttribute(),
                    joined.getJoinpointIdentification(),
                    status);
            try {
                return call.proceed();
            } finally {
                cleanupTransactionInfo(own);
            }
        }
    }
}
