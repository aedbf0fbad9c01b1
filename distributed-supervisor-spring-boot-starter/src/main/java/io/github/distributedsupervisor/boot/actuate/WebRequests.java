package io.github.distributedsupervisor.boot.actuate;

import jakarta.servlet.http.HttpServletRequest;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.util.ClassUtils;
import org.springframework.web.context.request.RequestContextHolder;
import org.springframework.web.context.request.ServletRequestAttributes;

/**
 * Checks the HTTP request that the current operation of the endpoint answers. Spring Boot does not pass it to the
 * operation, so it is taken from the current thread. There is no request when the operation is called by JMX, or on
 * WebFlux, where {@link EndpointRequestFilter} has already checked it.
 */
final class WebRequests {

    private static final boolean SERVLETS = isPresent("jakarta.servlet.http.HttpServletRequest")
            && isPresent("org.springframework.web.context.request.ServletRequestAttributes");
    private static final ThreadLocal<@Nullable WebRequest> GIVEN = new ThreadLocal<>();

    private final List<String> hosts;

    /** @param hosts host names of the application; empty to allow all */
    WebRequests(List<String> hosts) {
        this.hosts = hosts.stream()
                .flatMap(entry -> Stream.of(entry.split(",", -1)))
                .map(host -> host.strip().toLowerCase(Locale.ROOT))
                .filter(host -> !host.isEmpty())
                .toList();
    }

    private static boolean isPresent(String type) {
        return ClassUtils.isPresent(type, WebRequests.class.getClassLoader());
    }

    /** Runs a task in which the given request is the current one. */
    static <T> T during(WebRequest request, Supplier<T> task) {
        GIVEN.set(request);
        try {
            return task.get();
        } finally {
            GIVEN.remove();
        }
    }

    static WebRequest of(HttpServletRequest request) {
        return new Servlet(request);
    }

    /** @param user the name of the user, or an empty text */
    static WebRequest of(ServerHttpRequest request, String user) {
        return new Reactive(request, user);
    }

    private static @Nullable WebRequest current() {
        WebRequest given = GIVEN.get();
        return given != null || !SERVLETS ? given : Servlet.current();
    }

    /** Whether the current request has a parameter with this name. */
    static boolean hasParameter(String name) {
        WebRequest request = current();
        return request != null && request.parameter(name) != null;
    }

    /** Returns the name of the user who sent the current request. It is empty when no login was required. */
    static String user() {
        WebRequest request = current();
        String user = request == null ? null : request.user();
        return user == null ? "" : user;
    }

    /** Returns why the current request may come from a page of another site in the user's browser, or null. */
    @Nullable
    String crossSiteProblem() {
        WebRequest request = current();
        return request == null ? null : crossSiteProblem(request);
    }

    @Nullable
    String crossSiteProblem(WebRequest request) {
        String host = request.header("Host");
        if (host == null) {
            return null;
        }
        String origin = request.header("Origin");
        String site = request.header("Sec-Fetch-Site");
        boolean ofAnother = site != null
                ? !site.equals("same-origin") && !site.equals("none")
                : origin != null && !origin.toLowerCase(Locale.ROOT).endsWith("://" + host.toLowerCase(Locale.ROOT));
        if (ofAnother && (origin == null || !hosts.contains(nameIn(origin)))) {
            return "it was sent by a page of another site";
        }
        String name = nameIn("http://" + host);
        return hosts.isEmpty() || hosts.contains(name)
                ? null
                : "'" + name + "' is not in distributed-supervisor.endpoint.hosts";
    }

    private static String nameIn(String address) {
        try {
            String name = URI.create(address).getHost();
            return name == null ? "" : name.toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "";
        }
    }

    /** A separate class, because an application may have no servlets. */
    private record Servlet(HttpServletRequest request) implements WebRequest {

        static @Nullable WebRequest current() {
            return RequestContextHolder.getRequestAttributes() instanceof ServletRequestAttributes attributes
                    ? new Servlet(attributes.getRequest())
                    : null;
        }

        @Override
        public @Nullable String header(String name) {
            return request.getHeader(name);
        }

        @Override
        public @Nullable String parameter(String name) {
            return request.getParameter(name);
        }

        @Override
        public @Nullable String user() {
            return request.getRemoteUser();
        }
    }

    /** The same for WebFlux. */
    private record Reactive(
            ServerHttpRequest request, @Nullable String user) implements WebRequest {

        @Override
        public @Nullable String header(String name) {
            return request.getHeaders().getFirst(name);
        }

        @Override
        public @Nullable String parameter(String name) {
            return request.getQueryParams().getFirst(name);
        }
    }
}
