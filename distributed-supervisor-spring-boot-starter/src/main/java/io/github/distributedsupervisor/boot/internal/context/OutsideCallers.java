package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.internal.bridge.CarriedContext;
import io.github.distributedsupervisor.internal.bridge.Outsiders;
import io.github.distributedsupervisor.spi.ContextPropagator;
import org.jspecify.annotations.Nullable;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/** Tells whether a thread works for a web request or a logged-in user. Can be loaded without Spring's web and security. */
public final class OutsideCallers {

    private static final boolean WEB = ClassUtils.isPresent(
            "org.springframework.web.context.request.RequestContextHolder", OutsideCallers.class.getClassLoader());

    static final ThreadLocal<Boolean> IN_REACTIVE_REQUEST = new ThreadLocal<>();

    private static volatile boolean watched;

    private OutsideCallers() {}

    /** Until a supervisor of this JVM has tenants, the requests of WebFlux get no mark. */
    public static void watch() {
        watched = true;
    }

    static boolean areWatched() {
        return watched;
    }

    /** Marks the messages of such threads. {@code security} is null without Spring Security. */
    public static ContextPropagator propagator(@Nullable SecurityPropagator security) {
        return new CarriedContext(
                new Outsiders(() -> servesRequest() || (security != null && security.isLoggedIn())),
                CarriedContext.Travel.ALWAYS,
                CarriedContext.Role.NONE);
    }

    private static boolean servesRequest() {
        return IN_REACTIVE_REQUEST.get() != null || (WEB && Servlets.serveRequest());
    }

    private static final class Servlets {

        /** An attribute of the mock request that Spring gives the thread of each test in a web application. */
        private static final String OF_TEST =
                "org.springframework.test.context.web.ServletTestExecutionListener.createdByTheTestContextFramework";

        static boolean serveRequest() {
            RequestAttributes request = RequestContextHolder.getRequestAttributes();
            try {
                return request != null && request.getAttribute(OF_TEST, RequestAttributes.SCOPE_REQUEST) == null;
            } catch (IllegalStateException e) {
                return true; // the thread goes on with the work of a request that is answered
            }
        }
    }
}
