package io.github.distributedsupervisor.boot.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.AnswerNotKeptException;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.constraints.Positive;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Scope;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.validation.annotation.Validated;
import org.springframework.validation.beanvalidation.MethodValidationPostProcessor;
import org.springframework.web.bind.annotation.ExceptionHandler;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.ResponseStatus;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.bind.annotation.RestControllerAdvice;
import org.springframework.web.server.ResponseStatusException;

/** Entities behind Spring MVC and WebFlux. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProblemDetailsTest {

    private final HttpClient client = HttpClient.newHttpClient();
    private final Map<String, ConfigurableApplicationContext> servers = new HashMap<>();
    private String address;

    interface Desk {
        String work(String what);

        int book(@RequestKey String key, @Positive int seats);
    }

    @ResponseStatus(code = HttpStatus.PAYMENT_REQUIRED, reason = "Pay \"first\"")
    @SuppressWarnings("serial")
    static class Unpaid extends RuntimeException {}

    @SuppressWarnings("serial")
    static class Unsendable extends Unpaid {
        final Thread thread = Thread.currentThread();
    }

    @SuppressWarnings("serial")
    static class Throttled extends ResponseStatusException {

        Throttled() {
            super(HttpStatus.TOO_MANY_REQUESTS);
            getBody().setProperty("limit", 5);
        }

        @Override
        public HttpHeaders getHeaders() {
            HttpHeaders headers = new HttpHeaders();
            headers.set("Retry-After", "7");
            return headers;
        }
    }

    @Durable
    @Validated
    @Scope("prototype")
    @SupervisedChild(
            value = "desk",
            onDemand = true,
            expireAfter = "${desk.life}",
            answers = {Unpaid.class, ResponseStatusException.class})
    static class DeskChild implements Desk, Child, Stateful<Integer> {

        private int booked;

        @Override
        public String work(String what) {
            throw switch (what) {
                case "gone" -> new ResponseStatusException(HttpStatus.GONE, "Sold");
                case "unpaid" -> new Unpaid();
                case "unsendable" -> new Unsendable();
                case "throttled" -> new Throttled();
                case "limited" -> RetryLaterException.after(Duration.ofMillis(89_500), "secret");
                case "busy" -> new RetryLaterException("secret");
                default -> new IllegalStateException("secret");
            };
        }

        @Override
        public int book(String key, int seats) {
            booked += seats;
            return booked;
        }

        @Override
        public Integer captureState() {
            return booked;
        }

        @Override
        public void restoreState(Integer saved) {
            booked = saved;
        }
    }

    @RestController
    static class Routes {

        private final DistributedSupervisor supervisor;

        Routes(DistributedSupervisor supervisor) {
            this.supervisor = supervisor;
        }

        @GetMapping("/now/{what}")
        String now(@PathVariable String what) {
            return switch (what) {
                case "missing" ->
                    supervisor.existingEntity("desk", "secret", Desk.class).work(what);
                case "name" -> supervisor.child("secret name", Desk.class).work(what);
                case "unavailable" -> throw new ChildUnavailableException("secret");
                case "full" -> throw new MailboxFullException("secret");
                case "moved" -> throw new StreamEndedException(StreamEndedException.Reason.MOVED, "secret", null);
                case "late" -> throw new ChildCallTimeoutException("secret");
                case "unknown" -> throw new OutcomeUnknownException("secret", null);
                case "repeated" -> throw new AnswerNotKeptException("secret");
                case "handled" -> throw new NodeUnavailableException("secret");
                default -> supervisor.entity("desk", what, Desk.class).work(what);
            };
        }

        @GetMapping("/later/{what}")
        CompletableFuture<String> later(@PathVariable String what) {
            return CompletableFuture.supplyAsync(() -> now(what));
        }
    }

    @RestControllerAdvice
    static class Handlers {
        @ExceptionHandler(NodeUnavailableException.class)
        String handle() {
            return "mine";
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    @Import({DeskChild.class, Routes.class, Handlers.class})
    static class Application {
        @Bean
        static MethodValidationPostProcessor validation() {
            return new MethodValidationPostProcessor();
        }
    }

    private ConfigurableApplicationContext start(String web, String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "spring.main.web-application-type=" + web,
                        "server.port=0",
                        "desk.life=1d",
                        "spring.mvc.problemdetails.enabled=true",
                        "spring.webflux.problemdetails.enabled=true",
                        "spring.web.error.include-stacktrace=always",
                        "management.endpoints.web.exposure.include=supervisor",
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)),
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID())
                .properties(properties)
                .run();
    }

    /** Directs the requests to the application with this kind of web server, which the tests share. */
    private ConfigurableApplicationContext use(String web) {
        ConfigurableApplicationContext context = servers.computeIfAbsent(web, this::start);
        address = "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port");
        return context;
    }

    @AfterAll
    void stop() {
        servers.values().forEach(ConfigurableApplicationContext::close);
    }

    private HttpResponse<String> get(String path) {
        return client.sendAsync(
                        HttpRequest.newBuilder(URI.create(address + path)).build(), BodyHandlers.ofString())
                .join();
    }

    private void expect(String what, int status, String retryAfter) {
        for (String path : List.of("/now/" + what, "/later/" + what)) {
            HttpResponse<String> response = get(path);
            assertThat(response.statusCode()).as(path).isEqualTo(status);
            assertThat(response.headers().firstValue("Content-Type")).as(path).hasValue("application/problem+json");
            assertThat(response.headers().firstValue("Retry-After").orElse("")).isEqualTo(retryAfter);
            assertThat(response.body()).contains("\"status\":" + status).doesNotContain("secret", "127.0", "Exception");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void eachFailureHasItsStatus(String web) {
        ConfigurableApplicationContext context = use(web);
        expect("missing", 404, "");
        expect("name", 400, "");
        expect("unavailable", 503, "1");
        expect("full", 503, "1");
        expect("moved", 503, "1");
        expect("busy", 503, "1");
        expect("limited", 503, "90");
        expect("late", 504, "");
        expect("unknown", 504, "");
        expect("repeated", 410, "");
        expect("gone", 410, "");
        expect("unpaid", 402, "");
        expect("unsendable", 402, "");
        expect("throttled", 429, "7");
        expect("crash", 500, "");
        assertThat(get("/now/gone").body()).contains("Sold");
        assertThat(get("/now/throttled").body()).contains("\"limit\":5");
        assertThat(get("/now/handled").body()).isEqualTo("mine");

        context.getBean(DistributedSupervisor.class)
                .entity("desk", "living room", Desk.class)
                .book("k", 1);
        for (String route : List.of(
                "/desk:living%20room", "/desk:living~20room", "?contains=g%20r", "/explain/desk:living%20room")) {
            assertThat(get("/actuator/supervisor" + route).body()).contains("desk:living room");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"servlet", "reactive"})
    void answerThatWasNotKeptInvitesNoRepetition(String web) {
        ConfigurableApplicationContext context = use(web);
        assertThat(context.containsBean("supervisorProblems")).isTrue();
        expect("repeated", 410, "");
        assertThat(get("/now/repeated").body()).contains("Already carried out", "Do not send it again");
    }

    @Test
    @Tag("slow")
    void refusedCallKeepsItsKeyAndAPlaceholderSetsTheExpiry() {
        try (ConfigurableApplicationContext context = start("none", "desk.life=1s")) {
            DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
            Desk desk = supervisor.entity("desk", "1", Desk.class);
            assertThatThrownBy(() -> desk.book("k", -1)).isInstanceOf(ConstraintViolationException.class);
            assertThat(List.of(desk.book("k", 2), desk.book("k", 2))).containsOnly(2);
            await().until(() -> supervisor.whereis("desk:1").isEmpty());
        }
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"30", "30 days", "0s", "${typo}"})
    void wrongTimeStopsTheStart(String time) {
        assertThatThrownBy(() -> start("none", "desk.life=" + time).close())
                .hasStackTraceContaining("expireAfter = \"${desk.life}\") on " + DeskChild.class.getName());
    }

    @Test
    void tableThatIgnoresCaseIsRefused() {
        assertThatThrownBy(() -> start("none", "spring.datasource.url=jdbc:h2:mem:cases;IGNORECASE=TRUE")
                        .close())
                .hasStackTraceContaining("would share one row");
    }
}
