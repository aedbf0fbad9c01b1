package io.github.distributedsupervisor.boot.once;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aop.support.DefaultPointcutAdvisor;
import org.springframework.aop.support.annotation.AnnotationMatchingPointcut;
import org.springframework.core.KotlinDetector;

/** Fails an interrupted job inside its transaction, so that its retry finds nothing half done. */
final class InterruptedRunAdvisor {

    private static final Advisor ADVISOR = new DefaultPointcutAdvisor(
            new AnnotationMatchingPointcut(null, OncePerCluster.class, true),
            (MethodInterceptor) InterruptedRunAdvisor::invoke);

    private InterruptedRunAdvisor() {}

    /** Adds it as the innermost advice of a bean that has a proxy. Idempotent. */
    static void addTo(Object bean) {
        Advised innermost = null;
        for (Object each = bean; each instanceof Advised proxy; each = AopProxyUtils.getSingletonTarget(proxy)) {
            innermost = proxy;
        }
        if (innermost != null && !innermost.isFrozen() && innermost.indexOf(ADVISOR) < 0) {
            innermost.addAdvisor(ADVISOR);
        }
    }

    private static @Nullable Object invoke(MethodInvocation call) throws Throwable {
        JobRun run = JobRun.current();
        if (run == null) {
            return call.proceed();
        }
        run.requireFinished(); // outer advice, such as @Retryable, may call the method again
        Object result;
        try {
            result = call.proceed();
        } catch (Exception e) {
            run.requireFinished(); // Spring would commit after a checked exception
            throw e;
        }
        boolean goesOn = result instanceof Future
                || result instanceof CompletionStage
                || KotlinDetector.isSuspendingFunction(call.getMethod());
        if (!goesOn) {
            run.requireFinished();
        }
        return result;
    }
}
