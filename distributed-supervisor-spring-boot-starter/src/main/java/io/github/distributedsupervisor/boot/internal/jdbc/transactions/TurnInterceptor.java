package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import java.lang.reflect.Method;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.scope.ScopedObject;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.transaction.interceptor.TransactionInterceptor;
import org.springframework.util.ReflectionUtils;

/**
 * Begins and ends the transaction of a turn where Spring's interceptor stands in a proxy. So all other advice is inside or
 * outside the transaction as in a bean. Spring's interceptor joins, and serves all other calls alone.
 */
public final class TurnInterceptor implements MethodInterceptor {

    /** The call of this thread's turn, while it is outside its transaction. */
    private static final ThreadLocal<@Nullable Expected> EXPECTED = new ThreadLocal<>();

    private final MethodInterceptor spring;

    /** The same for any thread, in the proxy of a child. */
    private volatile @Nullable Expected ofChild;

    private record Expected(TransactionalMethods.Found found, Transactions.Scope scope, Thread thread) {

        boolean is(MethodInvocation call) {
            return found.method().getName().equals(call.getMethod().getName())
                    && found.method().getParameterCount() == call.getMethod().getParameterCount();
        }

        @Nullable
        Object enter(Transactions.Code method) throws Throwable {
            if (SendingTransaction.isOpen(found.definition().manager().dataSource())) {
                throw new IllegalStateException(found.definition().name()
                        + " must commit together with the supervisor's tables, but advice has begun"
                        + " a transaction before. Order that advice after Spring's, for example with"
                        + " @EnableTransactionManagement(order = 0) and @Order(1), so that it joins the transaction");
            }
            EXPECTED.set(null);
            try {
                return scope.around(method);
            } finally {
                EXPECTED.set(this);
            }
        }

        @Nullable
        Object during(Transactions.Code code) throws Throwable {
            EXPECTED.set(this);
            try {
                return code.run();
            } finally {
                EXPECTED.set(null);
            }
        }
    }

    private TurnInterceptor(MethodInterceptor spring) {
        this.spring = spring;
    }

    /** Called before a child, or the bean of a job or listener, is used. Idempotent. */
    public static void addTo(Object bean) {
        if (!Libraries.TRANSACTIONS) {
            return;
        }
        for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (!proxy.isFrozen()
                        && advisor instanceof PointcutAdvisor methods
                        && advisor.getAdvice() instanceof TransactionInterceptor spring) {
                    proxy.replaceAdvisor(
                            advisor, new DefaultPointcutAdvisor(methods.getPointcut(), new TurnInterceptor(spring)));
                }
            }
        }
    }

    /** Null if there is none for this method, as with AspectJ's weaving. The transaction then surrounds the whole call. */
    private static @Nullable TurnInterceptor in(Object bean, TransactionalMethods.Found found) {
        Object target = bean instanceof ScopedObject scoped ? scoped.getTargetObject() : bean;
        for (Object each = target; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof PointcutAdvisor methods
                        && advisor.getAdvice() instanceof TurnInterceptor interceptor
                        && methods.getPointcut().getMethodMatcher().matches(found.method(), found.type())) {
                    return interceptor;
                }
            }
        }
        return null;
    }

    static @Nullable Object callChild(
            Child child, TransactionalMethods.Found found, Transactions.Code withAdvice, Transactions.Scope scope)
            throws Throwable {
        TurnInterceptor interceptor = in(child, found);
        if (interceptor == null) {
            return scope.around(withAdvice);
        }
        Expected expected = new Expected(found, scope, Thread.currentThread());
        interceptor.ofChild = expected;
        try {
            return expected.during(withAdvice);
        } finally {
            interceptor.ofChild = null;
        }
    }

    /** Several threads may call a bean at once. */
    static @Nullable Object callBean(
            Object bean, TransactionalMethods.Found found, Transactions.Code withAdvice, Transactions.Scope scope)
            throws Throwable {
        return in(bean, found) == null
                ? scope.around(withAdvice)
                : new Expected(found, scope, Thread.currentThread()).during(withAdvice);
    }

    /** @param run leads to {@link #callBeanOfJob} */
    static @Nullable Object runJob(
            TransactionalJob job, TransactionalMethods.Found found, Transactions.Code run, Transactions.Scope scope)
            throws Throwable {
        return new Expected(found, method -> withNextRun(job, scope, method), Thread.currentThread()).during(run);
    }

    private static @Nullable Object withNextRun(
            TransactionalJob job, Transactions.Scope scope, Transactions.Code method) throws Throwable {
        AtomicReference<@Nullable TurnTransaction> begun = new AtomicReference<>();
        try {
            return scope.around(() -> {
                begun.set(TurnTransaction.current());
                try {
                    return method.run();
                } catch (Throwable e) {
                    if (job.isRepeatedAfter(e)) {
                        TurnTransaction.currentStatus().setRollbackOnly();
                    }
                    throw e;
                } finally {
                    job.planNextRun();
                }
            });
        } catch (RuntimeException e) {
            TurnTransaction transaction = begun.get();
            throw transaction == null ? e : transaction.explained(e);
        }
    }

    /** Calls the method of a transactional job. */
    public static void callBeanOfJob(Object bean, Method method) {
        Expected expected = EXPECTED.get();
        Transactions.Code call = () -> AopUtils.invokeJoinpointUsingReflection(bean, method, new Object[0]);
        try {
            if (expected == null || in(bean, expected.found()) != null) {
                call.run();
            } else {
                expected.enter(call);
            }
        } catch (Throwable e) {
            ReflectionUtils.rethrowRuntimeException(e);
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) throws Throwable {
        Expected expected = EXPECTED.get();
        if (expected != null && expected.is(call)) {
            MethodInterceptor joiner =
                    Objects.requireNonNullElse(expected.found().joiner(), spring);
            return expected.enter(() -> JoinedCall.run(joiner, call, TurnTransaction.currentStatus()));
        }
        Expected elsewhere = ofChild;
        if (elsewhere != null && elsewhere.is(call) && !elsewhere.thread().equals(Thread.currentThread())) {
            throw new IllegalStateException(
                    elsewhere.found().definition().name() + " must commit together with its child, but advice has"
                            + " moved it to another thread. Remove that advice. For a time limit, use @Transactional(timeout = ...)");
        }
        // with @Transactional on the class, each capture of the state would need a connection
        boolean ofState = call.getThis() instanceof Child child
                && TransactionalMethods.isOfState(child.getClass(), call.getMethod());
        return ofState ? call.proceed() : spring.invoke(call);
    }
}
