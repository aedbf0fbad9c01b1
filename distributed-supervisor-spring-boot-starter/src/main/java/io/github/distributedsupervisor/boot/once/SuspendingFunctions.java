package io.github.distributedsupervisor.boot.once;

import java.lang.reflect.Method;
import java.lang.reflect.UndeclaredThrowableException;
import kotlinx.coroutines.BuildersKt;
import kotlinx.coroutines.ThreadContextElementKt;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ReflectionUtils;

/** Calls a Kotlin {@code suspend fun}. Only this class needs Kotlin's libraries. */
final class SuspendingFunctions {

    private SuspendingFunctions() {}

    /**
     * Returns when the function and its child coroutines have ended. It resumes on this thread, so it keeps what a
     * {@code TaskDecorator} has set. An interruption cancels it.
     */
    static @Nullable Object call(Method method, Object bean) {
        try {
            return BuildersKt.runBlocking(
                    ThreadContextElementKt.asContextElement(ScheduledRun.CURRENT, ScheduledRun.CURRENT.get()),
                    (scope, continuation) -> ReflectionUtils.invokeMethod(method, bean, continuation));
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) { // Kotlin does not declare its checked exceptions
            throw new UndeclaredThrowableException(e);
        }
    }
}
