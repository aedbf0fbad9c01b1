package io.github.distributedsupervisor.test.internal.caller;

import java.util.function.Supplier;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.util.ClassUtils;

/** As on a node, a turn sees the user of its caller only if the application propagates that user. */
public final class CallerUser {

    private static final boolean SECURITY = ClassUtils.isPresent(
            "org.springframework.security.core.context.SecurityContextHolder", CallerUser.class.getClassLoader());

    private CallerUser() {}

    public static void runWithout(Runnable turns) {
        if (!SECURITY) {
            turns.run();
            return;
        }
        Supplier<SecurityContext> before = SecurityContextHolder.getDeferredContext();
        SecurityContextHolder.clearContext();
        try {
            turns.run();
        } finally {
            SecurityContextHolder.setContext(before.get());
        }
    }
}
