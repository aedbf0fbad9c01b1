package io.github.distributedsupervisor.boot.once;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.Method;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.PointcutAdvisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.interceptor.AsyncExecutionInterceptor;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.util.ReflectionUtils;

/**
 * Lets the run of a method with {@code @Async} last until its executor has done the work. It wraps Spring's interceptor
 * in the proxy of the bean. All other calls stay asynchronous.
 */
final class AsyncJobInterceptor implements MethodInterceptor {

    private final MethodInterceptor async;

    private AsyncJobInterceptor(MethodInterceptor async) {
        this.async = async;
    }

    /** Does nothing for a bean without asynchronous methods. Idempotent. */
    static void addTo(Object bean) {
        for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(each)) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor instanceof PointcutAdvisor methods
                        && advisor.getAdvice() instanceof AsyncExecutionInterceptor async) {
                    proxy.replaceAdvisor(
                            advisor, new DefaultPointcutAdvisor(methods.getPointcut(), new AsyncJobInterceptor(async)));
                }
            }
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation invocation) throws Throwable {
        Method job = ScheduledMethod.CALLING.get();
        Method called = invocation.getMethod();
        JobRun run = JobRun.current();
        if (run == null
                || job == null
                || !job.getName().equals(called.getName())
                || job.getParameterCount() != called.getParameterCount()) {
            return async.invoke(invocation);
        }
        ScheduledMethod.CALLING.remove();
        return new Call(invocation).await(run);
    }

    /** The call of a job. */
    private final class Call {

        private final MethodInvocation invocation;
        private volatile @Nullable Object result;
        private volatile @Nullable Throwable failure;

        Call(MethodInvocation invocation) {
            this.invocation = invocation;
        }

        @Nullable
        Object await(JobRun run) throws Throwable {
            if (!run.elsewhere(this::submit, this::proceed)) {
                throw new CancellationException("the run is put off, because the application is pausing or closing");
            }
            Throwable thrown = failure;
            if (thrown == null) {
                return result;
            }
            if (!Future.class.isAssignableFrom(invocation.getMethod().getReturnType())) {
                run.failureIsReported(); // to the AsyncUncaughtExceptionHandler
            }
            throw thrown;
        }

        private void submit(Runnable task) {
            try {
                async.invoke(new Replaced(invocation, task));
            } catch (Throwable e) {
                ReflectionUtils.rethrowRuntimeException(e);
            }
        }

        private void proceed() {
            try {
                result = invocation.proceed();
                if (result instanceof Future<?> future && !(future instanceof CompletionStage)) {
                    future.get();
                }
            } catch (Throwable e) {
                boolean wrapped = e instanceof ExecutionException && result != null && e.getCause() != null;
                failure = wrapped ? e.getCause() : e;
                throw new Failed(e);
            }
        }
    }

    /** Carries an exception of the method through a {@link Runnable}. */
    private static final class Failed extends RuntimeException {

        private static final long serialVersionUID = 1L;

        private final Throwable thrown;

        Failed(Throwable thrown) {
            super(thrown);
            this.thrown = thrown;
        }
    }

    /** The same call for Spring's interceptor, which runs the task in place of the method. */
    private record Replaced(MethodInvocation original, Runnable task) implements MethodInvocation {

        @Override
        public @Nullable Object proceed() throws Throwable {
            try {
                task.run();
                return null;
            } catch (Failed e) {
                throw e.thrown;
            }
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
    }
}
