package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Summary;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.http.CacheControl;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.util.DigestUtils;
import tools.jackson.databind.json.JsonMapper;

/**
 * Serves the page at {@code /supervisor/} and its data, which come from {@link SupervisorEndpoint}. The names of
 * children are sent as parameters, because proxies and firewalls refuse some characters in a path.
 * {@link ConsoleOnServlets} and {@link ConsoleOnWebFlux} pass the requests to this class.
 */
@RegisterReflectionForBinding({
    StateViews.State.class,
    WorkViews.Work.class,
    WorkViews.Halted.class,
    Inventory.Pulse.class,
    MessageViews.Inbox.class
})
final class Console implements InitializingBean, DisposableBean {

    static final String ADDRESS = "/supervisor";
    static final String PAGE = ADDRESS + "/";
    static final String FILE = ADDRESS + "/{file:[a-z]+\\.(?:css|js|svg)}";
    static final String DATA = ADDRESS + "/data/{topic}";

    /** A header that each action must have. Browsers do not let a page of another site send it. */
    static final String MARK = "X-Supervisor-Console";

    static final String SHOW_STATES = "distributed-supervisor.console.show-states";

    private static final String FILES = "/io/github/distributedsupervisor/boot/console/";
    private static final String POLICY = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self';"
            + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
    private static final Map<String, MediaType> TYPES = Map.of(
            "html", MediaType.parseMediaType("text/html;charset=UTF-8"),
            "css", MediaType.parseMediaType("text/css;charset=UTF-8"),
            "js", MediaType.parseMediaType("text/javascript;charset=UTF-8"),
            "svg", MediaType.parseMediaType("image/svg+xml"));

    /** A separate mapper, because that of the application may be configured to name properties differently. */
    private final JsonMapper json = JsonMapper.builder().build();

    private final Supervisors supervisors;
    private final SupervisorEndpoint endpoint;
    private final Access access;
    private final ListenerTrends trends = new ListenerTrends();

    private final @Nullable StateViews states;

    /** @param states null unless the console may show them */
    Console(Supervisors supervisors, SupervisorEndpoint endpoint, Access access, @Nullable StateViews states) {
        this.states = states;
        this.supervisors = supervisors;
        this.endpoint = endpoint;
        this.access = access;
    }

    @Override
    public void afterPropertiesSet() {
        trends.start(supervisors);
    }

    @Override
    public void destroy() {
        trends.close();
    }

    /** A response, independent of the web framework. */
    record Answer(int status, HttpHeaders headers, byte[] body) {}

    /**
     * A CSRF token of Spring Security.
     *
     * @param header the name of the header in which it is sent
     * @param token the token
     */
    record Csrf(String header, String token) {}

    /**
     * What the page reads regularly, and before each action.
     *
     * @param supervisors the names of the supervisors, the first supervisor first
     * @param actions whether the page may change anything
     * @param states whether the page may show saved states
     * @param tenants whether the application has tenants
     * @param now the time of this node in epoch millis, because the clock of a browser may be wrong
     * @param csrf the token that Spring Security expects with an action; null without Spring Security
     */
    record About(
            List<String> supervisors,
            boolean actions,
            boolean states,
            boolean tenants,
            long now,
            @Nullable Csrf csrf) {}

    /**
     * Redirects to the address with a slash at the end, because the links of the page are relative to it. The redirect
     * is relative, too, because a proxy may remove the first part of the path.
     */
    Answer addSlash(@Nullable String query) {
        HttpHeaders headers = new HttpHeaders();
        headers.setLocation(URI.create("supervisor/" + (query == null ? "" : "?" + query)));
        return new Answer(HttpStatus.FOUND.value(), headers, new byte[0]);
    }

    /** @param known the ETag of the file in the browser's cache; null when there is none */
    Answer file(String name, @Nullable String known) {
        HttpHeaders headers = new HttpHeaders();
        byte[] content;
        try (InputStream stream = Console.class.getResourceAsStream(FILES + name)) {
            if (stream == null) {
                return new Answer(HttpStatus.NOT_FOUND.value(), headers, new byte[0]);
            }
            content = stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        String tag = '"' + DigestUtils.md5DigestAsHex(content) + '"';
        headers.setETag(tag);
        headers.setCacheControl(CacheControl.noCache());
        if (known != null && known.contains(tag)) {
            return new Answer(HttpStatus.NOT_MODIFIED.value(), headers, new byte[0]);
        }
        headers.setContentType(
                TYPES.getOrDefault(name.substring(name.indexOf('.') + 1), MediaType.APPLICATION_OCTET_STREAM));
        headers.set("Content-Security-Policy", POLICY);
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set("Referrer-Policy", "no-referrer");
        return new Answer(HttpStatus.OK.value(), headers, content);
    }

    /** Returns data for the page. May wait for other nodes. */
    Answer read(String topic, WebRequest request, @Nullable Csrf csrf) {
        return answer(request, true, () -> switch (topic) {
            case "about" ->
                found(new About(
                        supervisors.all().stream()
                                .map(DistributedSupervisor::name)
                                .toList(),
                        access == Access.UNRESTRICTED,
                        states != null,
                        hasTenants(request),
                        System.currentTimeMillis(),
                        csrf));
            case "children" -> children(request);
            case "child" -> found(endpoint.child(required(request, "name"), text(request, "supervisor")));
            case "owner" -> ask(request, supervisor -> Map.of("missing", lacksOwner(supervisor, request)));
            case "state" -> state(request);
            case "placement" -> tell("explain", request);
            case "history" -> tell("history", request);
            case "differences" -> found(endpoint.about("declarations", "differences", text(request, "supervisor")));
            case "stuck" -> found(endpoint.about("children", "stuck", text(request, "supervisor")));
            case "streams" -> ask(request, supervisor -> supervisor.operations().streams());
            case "registrations" ->
                ask(
                        request,
                        supervisor -> Registrations.of(
                                supervisor.operations(),
                                Objects.requireNonNullElse(text(request, "prefix"), ""),
                                null,
                                20));
            case "topics" -> found(endpoint.about("topics", "counts", text(request, "supervisor")));
            case "work" -> ask(request, supervisor -> WorkViews.of(supervisor, trends));
            case "halted" -> ask(request, WorkViews.Halted::of);
            case "pulse" -> ask(request, Console::pulseOf);
            case "inbox" -> ask(request, supervisor -> MessageViews.inboxOf(supervisor, required(request, "name")));
            case "messages" ->
                found(endpoint.about(
                        "messages",
                        "backlog",
                        text(request, "supervisor"),
                        text(request, "type"),
                        text(request, "key"),
                        text(request, "tenant"),
                        text(request, "after")));
            case "forecast" -> tell("nodes", request);
            default -> found(null);
        });
    }

    /** Executes an action. May wait for other nodes. */
    Answer act(String topic, WebRequest request) {
        return answer(request, false, () -> switch (topic) {
            case "child" -> actOnChild(request);
            case "node", "message", "message-type" ->
                found(endpoint.actOnNode(
                        topic + "s",
                        required(request, "name"),
                        required(request, "action"),
                        text(request, "supervisor"),
                        SecurityContext.NONE));
            case "event-key" ->
                found(endpoint.actOnNode(
                        "event-keys",
                        required(request, "name"),
                        required(request, "action"),
                        required(request, "key"),
                        text(request, "tenant"),
                        text(request, "supervisor"),
                        SecurityContext.NONE));
            default -> found(null);
        });
    }

    private Answer answer(WebRequest request, boolean reads, Supplier<Answer> content) {
        String refusal = refusal(request, reads);
        if (refusal != null) {
            return json(HttpStatus.FORBIDDEN.value(), problem(refusal));
        }
        try {
            return content.get();
        } catch (InvalidEndpointRequestException | IllegalArgumentException e) {
            return json(HttpStatus.BAD_REQUEST.value(), problem(String.valueOf(e.getMessage())));
        } catch (SupervisorException e) {
            return json(HttpStatus.SERVICE_UNAVAILABLE.value(), problem(String.valueOf(e.getMessage())));
        }
    }

    private @Nullable String refusal(WebRequest request, boolean reads) {
        if (access == Access.NONE) {
            return "management.endpoint.supervisor.access is none";
        }
        if (!reads && access != Access.UNRESTRICTED) {
            return "this console is read-only unless management.endpoint.supervisor.access is unrestricted";
        }
        String foreign = endpoint.crossSiteProblem();
        if (foreign != null) {
            return foreign;
        }
        return reads || request.header(MARK) != null ? null : "the header " + MARK + " is missing";
    }

    private Answer children(WebRequest request) {
        String status = text(request, "status");
        String limit = text(request, "limit");
        String events = text(request, "events");
        String supervisor = text(request, "supervisor");
        Supplier<@Nullable Summary> ofCluster = () -> endpoint.summary(
                supervisor,
                null,
                text(request, "contains"),
                status == null ? null : statusOf(status),
                text(request, "type"),
                text(request, "node"),
                limit == null ? null : Integer.valueOf(limit),
                text(request, "after"),
                events == null ? null : Integer.valueOf(events),
                text(request, "sort"),
                text(request, "tenant"));
        return found(RoleViews.withRole(supervisors.find(supervisor), ofCluster));
    }

    private boolean hasTenants(WebRequest request) {
        DistributedSupervisor supervisor = supervisors.find(text(request, "supervisor"));
        return supervisor != null
                && supervisor.operations() instanceof Inventory inventory
                && inventory.tenants().carrier() != null;
    }

    private static Inventory.Pulse pulseOf(DistributedSupervisor supervisor) {
        return supervisor.operations() instanceof Inventory inventory
                ? inventory.pulse()
                : new Inventory.Pulse(List.of(), false, false);
    }

    private static boolean lacksOwner(DistributedSupervisor supervisor, WebRequest request) {
        String name = required(request, "name");
        return TypedNames.isName(name)
                && supervisor.operations() instanceof Inventory inventory
                && inventory.lacksOwner(EntityName.stored(name));
    }

    private static ChildStatus statusOf(String text) {
        return Stream.of(ChildStatus.values())
                .filter(status -> status.name().equalsIgnoreCase(text))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("there is no status '" + text + "'"));
    }

    private Answer state(WebRequest request) {
        if (states == null) {
            return json(HttpStatus.FORBIDDEN.value(), problem(SHOW_STATES + " is false"));
        }
        DistributedSupervisor supervisor = supervisors.find(text(request, "supervisor"));
        return found(supervisor == null ? null : states.read(supervisor, required(request, "name"), request.user()));
    }

    private Answer ask(WebRequest request, Function<DistributedSupervisor, Object> question) {
        DistributedSupervisor supervisor = supervisors.find(text(request, "supervisor"));
        return found(supervisor == null ? null : question.apply(supervisor));
    }

    private Answer tell(String topic, WebRequest request) {
        return found(endpoint.about(topic, required(request, "name"), text(request, "supervisor")));
    }

    private Answer actOnChild(WebRequest request) {
        String name = required(request, "name");
        String action = required(request, "action");
        String supervisor = text(request, "supervisor");
        return found(
                action.equals("terminate")
                        ? endpoint.terminate(name, supervisor, SecurityContext.NONE)
                        : endpoint.act(
                                name,
                                action,
                                text(request, "node"),
                                text(request, "schedule"),
                                action.equals(ChildActions.ASSIGN_TENANT) ? required(request, "tenant") : null,
                                supervisor,
                                SecurityContext.NONE));
    }

    private static @Nullable String text(WebRequest request, String parameter) {
        String value = request.parameter(parameter);
        return value == null || value.isEmpty() ? null : value;
    }

    private static String required(WebRequest request, String parameter) {
        String value = request.parameter(parameter);
        if (value == null) {
            throw new IllegalArgumentException("the parameter '" + parameter + "' is missing");
        }
        return value;
    }

    private Answer found(@Nullable Object content) {
        if (content instanceof WebEndpointResponse<?> response) {
            return json(response.getStatus(), Objects.requireNonNull(response.getBody()));
        }
        return content == null
                ? json(HttpStatus.NOT_FOUND.value(), problem("not found"))
                : json(HttpStatus.OK.value(), content);
    }

    private static Map<String, String> problem(String text) {
        return Map.of("problem", text);
    }

    private Answer json(int status, Object content) {
        HttpHeaders headers = new HttpHeaders();
        headers.setContentType(MediaType.APPLICATION_JSON);
        headers.setCacheControl(CacheControl.noStore());
        headers.set("X-Content-Type-Options", "nosniff");
        return new Answer(status, headers, json.writeValueAsBytes(content));
    }
}
