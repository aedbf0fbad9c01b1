package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.jdbc.transactions.ViewConnections;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;

/** Finds the threads of the application's servlet container. */
final class ServerThreads {

    /** The default of both Tomcat and Jetty. */
    private static final int DEFAULT_MAX = 200;

    private static final int TOMCAT_CONNECTIONS = 8_192;

    private ServerThreads() {}

    static RequestThreads of(Environment environment) {
        if (!isPresent("org.springframework.web.context.request.RequestContextHolder")) {
            return RequestThreads.NONE;
        }
        // with both containers, Spring Boot starts Jetty
        boolean jetty = isPresent("org.springframework.boot.jetty.servlet.JettyServletWebServerFactory");
        return new RequestThreads(
                mostRequests(Binder.get(environment), jetty, Threading.VIRTUAL.isActive(environment)),
                () -> RequestContextHolder.getRequestAttributes() != null,
                ViewConnections::release);
    }

    /**
     * How many requests the container handles at once. Jetty applies its maximum to virtual threads too. Tomcat does
     * not, so only its connections limit them.
     */
    static int mostRequests(Binder properties, boolean jetty, boolean virtualThreads) {
        String server = jetty ? "server.jetty." : "server.tomcat.";
        int threads = properties.bind(server + "threads.max", Integer.class).orElseGet(() -> DEFAULT_MAX);
        int connections = properties
                .bind(server + "max-connections", Integer.class)
                .orElseGet(() -> jetty ? -1 : TOMCAT_CONNECTIONS);
        return Math.min(
                virtualThreads && !jetty ? Integer.MAX_VALUE : threads > 0 ? threads : DEFAULT_MAX,
                connections > 0 ? connections : Integer.MAX_VALUE);
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, ServerThreads.class.getClassLoader());
    }
}
