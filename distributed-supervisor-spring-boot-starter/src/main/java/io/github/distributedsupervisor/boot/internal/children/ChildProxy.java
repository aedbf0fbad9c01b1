package io.github.distributedsupervisor.boot.internal.children;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.boot.internal.jdbc.transactions.TurnInterceptor;
import io.github.distributedsupervisor.boot.internal.streams.ReactorFailures;
import io.github.distributedsupervisor.internal.bridge.ChildTransaction;
import io.github.distributedsupervisor.internal.turn.classes.ChildClass;
import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.ProxyMethodInvocation;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.AopUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.util.ClassUtils;

/**
 * Fits the proxy that Spring has put around one child to the rules of a child. As the outermost interceptor, it notes
 * the exceptions with which other interceptors refuse a call. Such an exception cannot have damaged the child.
 * It also reports a transaction that fails at its end.
 */
final class ChildProxy implements MethodInterceptor {

    private static final String CALL = ChildProxy.class.getName();
    private static final Set<String> OF_SUPERVISOR = Stream.concat(
                    Stream.of("onStart", "onStop", "onSchedule"),
                    Stream.of(Stateful.class.getMethods()).map(Method::getName))
            .collect(Collectors.toUnmodifiableSet());

    private final Set<Throwable> refusals =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>(2)));

    /** For a proxy inside a proxy, which does not see the attributes of the outer invocation. */
    private volatile Call latest = new Call();

    private volatile Function<Child, ChildTransaction> transactions = target -> ChildTransaction.NONE;

    /** How far a call has come. */
    private static final class Call {
        volatile boolean entered;
        volatile boolean returned;
        volatile @Nullable MethodTransaction transaction;
    }

    private ChildProxy() {}

    /** Changes the interceptors of a child. Does nothing if it is no proxy, or one that cannot be changed. */
    static void fit(Child child) {
        if (child instanceof Advised
                && ChildClass.of(AopProxyUtils.ultimateTargetClass(child)).transactional()) {
            TurnInterceptor.addTo(child);
        }
        Advised innermost = null;
        for (Object each = child; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
            if (proxy.isFrozen()) {
                return;
            }
            Stream.of(proxy.getAdvisors()).forEach(advisor -> fit(proxy, advisor));
            innermost = proxy;
        }
        if (innermost != null) {
            ChildProxy outermost = new ChildProxy();
            ((Advised) child).addAdvice(0, outermost);
            innermost.addAdvice((MethodInterceptor) outermost::enter);
        }
    }

    private static void fit(Advised proxy, Advisor advisor) {
        if (advisor.getAdvice() instanceof AsyncExecutionInterceptor) {
            proxy.removeAdvisor(advisor); // another thread would run the method beside the next message
        } else if (advisor instanceof PointcutAdvisor matching
                && advisor.getAdvice() instanceof MethodInterceptor security
                && security.getClass().getName().startsWith("org.springframework.security.")) {
            MethodInterceptor ofCallers = call -> hasNoCaller(call) ? call.proceed() : security.invoke(call);
            proxy.replaceAdvisor(advisor, new DefaultPointcutAdvisor(matching.getPointcut(), ofCallers));
        }
    }

    /** Whether only the supervisor calls a method, so that there is no user whose rights could be checked. */
    private static boolean hasNoCaller(MethodInvocation call) {
        String name = call.getMethod().getName();
        if (!OF_SUPERVISOR.contains(name)) {
            return false;
        }
        Class<?> type = AopProxyUtils.ultimateTargetClass(Objects.requireNonNull(call.getThis()));
        Method implementation = AopUtils.getMostSpecificMethod(call.getMethod(), type);
        List<Class<?>> owners = ClassUtils.getAllInterfacesForClassAsSet(type).stream()
                .flatMap(ChildProxy::withSuperinterfaces)
                .filter(each -> Stream.of(each.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals(name)
                                && AopUtils.getMostSpecificMethod(method, type).equals(implementation)))
                .toList();
        return !owners.isEmpty() && owners.stream().allMatch(each -> each == Child.class || each == Stateful.class);
    }

    private static Stream<Class<?>> withSuperinterfaces(Class<?> type) {
        return Stream.concat(Stream.of(type), Stream.of(type.getInterfaces()).flatMap(ChildProxy::withSuperinterfaces));
    }

    static boolean isRefusal(Child child, Throwable failure) {
        // Spring wraps a checked exception that the method does not declare
        Throwable thrown = failure instanceof UndeclaredThrowableException ? failure.getCause() : failure;
        ChildProxy outermost = of(child);
        return outermost != null && (outermost.refusals.remove(failure) || outermost.refusals.remove(thrown));
    }

    static void reportTransactions(Child child, Function<Child, ChildTransaction> begin) {
        ChildProxy outermost = of(child);
        if (outermost != null) {
            outermost.transactions = begin;
        }
    }

    private static @Nullable ChildProxy of(Child child) {
        return child instanceof Advised proxy
                        && proxy.getAdvisorCount() > 0
                        && proxy.getAdvisors()[0].getAdvice() instanceof ChildProxy outermost
                ? outermost
                : null;
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Call call = new Call();
        latest = call;
        ((ProxyMethodInvocation) invocation).setUserAttribute(CALL, call);
        try {
            Object result = invocation.proceed();
            if (call.transaction != null) {
                call.transaction.reportResult();
            }
            return result == null ? null : watched(result, invocation.getMethod(), call);
        } catch (Exception e) {
            note(e, call);
            MethodTransaction transaction = call.transaction;
            if (transaction != null) {
                transaction.report(e, call.returned);
            }
            throw e;
        } finally {
            call.transaction = null; // it holds a copy of the state
        }
    }

    /** An interceptor can refuse a call later, by the future, {@code Mono} or stream that it has returned. */
    private Object watched(Object result, Method method, Call call) {
        if (ReactorFailures.canWatch(method)) {
            return ReactorFailures.watched(result, failure -> note(failure, call));
        }
        if (!call.entered
                && result instanceof CompletionStage<?> stage
                && method.getReturnType().isAssignableFrom(CompletableFuture.class)) {
            return stage.toCompletableFuture()
                    .whenCompleteAsync(
                            (value, failure) -> {
                                if (failure != null && !call.entered) {
                                    refusals.add(failure instanceof CompletionException ? failure.getCause() : failure);
                                }
                            },
                            Runnable::run);
        }
        return result;
    }

    private void note(Throwable failure, Call call) {
        if (!call.entered || (call.returned && RefusalForms.isVerdict(failure))) {
            refusals.add(failure);
        }
    }

    /** The innermost interceptor. */
    private @Nullable Object enter(MethodInvocation invocation) throws Throwable {
        Call call = ((ProxyMethodInvocation) invocation).getUserAttribute(CALL) instanceof Call own ? own : latest;
        call.transaction = transactionOf(invocation, call);
        call.entered = true;
        call.returned = false; // a retry enters again
        Object result = call.transaction == null ? invocation.proceed() : call.transaction.proceed(invocation);
        call.returned = true;
        return result != null && ReactorFailures.canWatch(invocation.getMethod())
                ? ReactorFailures.watched(result, failure -> call.returned = false)
                : result;
    }

    private @Nullable MethodTransaction transactionOf(MethodInvocation invocation, Call call) {
        String method = invocation.getMethod().getName();
        if (!(invocation.getThis() instanceof Child target)
                || (OF_SUPERVISOR.contains(method) && !method.equals("onSchedule"))) {
            return null;
        }
        MethodTransaction earlier = call.transaction;
        if (earlier == null) {
            return MethodTransaction.watch(() -> transactions.apply(target));
        }
        if (call.returned && !earlier.hasCommitted() && target instanceof Stateful) {
            throw new IllegalStateException(target.getClass().getName() + "." + method
                    + " cannot be retried after its commit has failed, because it would change the state of its child twice."
                    + " Move the retry and @Transactional to a bean, and change the state after that has returned");
        }
        return earlier.again();
    }
}
