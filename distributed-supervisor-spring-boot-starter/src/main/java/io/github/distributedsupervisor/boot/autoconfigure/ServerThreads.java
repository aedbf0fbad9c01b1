package io.github.distributedsupervisor.boot.autoconfigure;

import io.github.distributedsupervisor.boot.internal.transactions.ViewConnections;
import io.github.distributedsupervisor.internal.transactions.RequestThreads;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.thread.Threading;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;

/** Finds the threads of the application's servlet container. */
final class ServerThreads {

    /** The default of both Tomcat and Jetty. */
    private static final int DEFAULT_MAX = 200;

    private ServerThreads() {}

    static RequestThreads of(Environment environment) {
        if (!isPresent("org.springframework.web.context.request.RequestContextHolder")) {
            return RequestThreads.NONE;
        }
        if (Threading.VIRTUAL.isActive(environment)) {
            return new RequestThreads(Integer.MAX_VALUE, () -> false, ViewConnections::release);
        }
        String server = isPresent("org.apache.catalina.startup.Tomcat") ? "tomcat" : "jetty";
        int max = Binder.get(environment)
                .bind("server." + server + ".threads.max", Integer.class)
                .orElseGet(() -> DEFAULT_MAX);
        return new RequestThreads(
                max > 0 ? max : DEFAULT_MAX,
                () -> RequestContextHolder.getRequestAttributes() != null,
                ViewConnections::release);
    }

    private static boolean isPresent(String className) {
        return ClassUtils.isPresent(className, ServerThreads.class.getClassLoader());
    }
}
