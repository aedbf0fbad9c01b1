package io.github.distributedsupervisor.boot.httpclients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.internal.web.ResponseForm;
import io.github.distributedsupervisor.boot.internal.web.WebClientResponseForm;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.ParameterizedTypeReference;
import org.springframework.http.HttpHeaders;
import org.springframework.http.ProblemDetail;
import org.springframework.http.client.JdkClientHttpRequestFactory;
import org.springframework.http.client.reactive.JdkClientHttpConnector;
import org.springframework.http.codec.json.JacksonJsonDecoder;
import org.springframework.http.converter.json.JacksonJsonHttpMessageConverter;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.client.ApiVersionInserter;
import org.springframework.web.client.RestClient;
import org.springframework.web.client.RestClientResponseException;
import org.springframework.web.reactive.function.client.WebClient;
import org.springframework.web.reactive.function.client.WebClientRequestException;
import org.springframework.web.reactive.function.client.WebClientResponseException;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;
import tools.jackson.databind.PropertyNamingStrategies;
import tools.jackson.databind.json.JsonMapper;

/** The caller of an entity can do with the exception of an HTTP client what the caller of a plain bean can. */
@DirtiesContext
@AutoConfigureTestSupervisor
@SpringBootTest(classes = ClientExceptionsTest.Shop.class, webEnvironment = SpringBootTest.WebEnvironment.NONE)
class ClientExceptionsTest {

    private static final String REFUSAL = "{\"error_code\": \"é7\", \"title\": \"No\"}";

    private static final Map<String, Reply> REPLIES = Map.of(
            "/missing", new Reply(404, "application/json", REFUSAL),
            "/problem", new Reply(500, "application/problem+json", REFUSAL),
            "/unusual", new Reply(499, "application/json;charset=UTF-8", REFUSAL),
            "/empty", new Reply(409, "application/json", ""),
            "/page", new Reply(502, "text/html", "<p>down</p>"),
            "/damaged", new Reply(400, "application/json", "{"));

    /** Counts what the interceptors and filters of the application see. */
    private static final AtomicInteger REQUESTS = new AtomicInteger();

    private static HttpServer server;

    record Reply(int status, String type, String body) {}

    record Refusal(@Nullable String errorCode) {}

    interface Provider {
        void askBlocking(String url);

        void askReactive(String url);
    }

    static class Clients implements Provider {
        private final RestClient rest;
        private final WebClient web;

        Clients(RestClient.Builder rest, WebClient.Builder web) {
            this.rest = rest.build();
            this.web = web.build();
        }

        @Override
        public void askBlocking(String url) {
            rest.get().uri(url).retrieve().toBodilessEntity();
        }

        @Override
        public void askReactive(String url) {
            web.get()
                    .uri(url)
                    .header("Authorization", "secret")
                    .retrieve()
                    .toBodilessEntity()
                    .block();
        }
    }

    @SupervisedEntity("provider")
    static class ProviderEntity extends EntityChild<Integer> implements Provider {
        @Autowired
        Clients clients;

        ProviderEntity() {
            super(0);
        }

        @Override
        public void askBlocking(String url) {
            clients.askBlocking(url);
        }

        @Override
        public void askReactive(String url) {
            clients.askReactive(url);
        }
    }

    /** Its clients read JSON in another way than Spring's defaults. */
    @EnableAutoConfiguration
    @Configuration(proxyBeanMethods = false)
    static class Shop {
        private final JsonMapper json = JsonMapper.builder()
                .propertyNamingStrategy(PropertyNamingStrategies.SNAKE_CASE)
                .build();

        @Bean
        RestClient.Builder restClients() {
            return RestClient.builder()
                    .requestFactory(new JdkClientHttpRequestFactory())
                    .configureMessageConverters(
                            all -> all.registerDefaults().withJsonConverter(new JacksonJsonHttpMessageConverter(json)))
                    .requestInterceptor((request, body, next) -> {
                        REQUESTS.incrementAndGet();
                        return next.execute(request, body);
                    });
        }

        @Bean
        WebClient.Builder webClients() {
            return WebClient.builder()
                    .clientConnector(new JdkClientHttpConnector())
                    .codecs(all -> all.defaultCodecs().jacksonJsonDecoder(new JacksonJsonDecoder(json)))
                    .filter((request, next) -> {
                        REQUESTS.incrementAndGet();
                        return next.exchange(request);
                    });
        }

        @Bean
        Clients clients(RestClient.Builder rest, WebClient.Builder web) {
            return new Clients(rest, web);
        }
    }

    @Autowired
    Clients bean;

    @Autowired
    DistributedSupervisor supervisor;

    @BeforeAll
    static void startServer() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", ClientExceptionsTest::answer);
        server.start();
    }

    /** Closes the connection without an answer for any other path. */
    private static void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            Reply reply = REPLIES.get(exchange.getRequestURI().getPath());
            if (reply != null) {
                byte[] body = reply.body().getBytes(StandardCharsets.UTF_8);
                exchange.getResponseHeaders().set("Content-Type", reply.type());
                exchange.sendResponseHeaders(reply.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            }
        }
    }

    @AfterAll
    static void stopServer() {
        server.stop(0);
    }

    private static String url(String path) {
        return "http://localhost:" + server.getAddress().getPort() + path;
    }

    private Provider entity() {
        return supervisor.entity(Provider.class, "1");
    }

    /** For several types, the converted body or the class of the failure. */
    private static List<String> bodiesOf(Function<ParameterizedTypeReference<?>, @Nullable Object> convert) {
        List<String> bodies = new ArrayList<>();
        for (ParameterizedTypeReference<?> type : List.<ParameterizedTypeReference<?>>of(
                ParameterizedTypeReference.forType(Refusal.class),
                ParameterizedTypeReference.forType(String.class),
                ParameterizedTypeReference.forType(ProblemDetail.class),
                new ParameterizedTypeReference<Map<String, String>>() {})) {
            try {
                bodies.add(String.valueOf(convert.apply(type)));
            } catch (RuntimeException e) {
                bodies.add(e.getClass().getName());
            }
        }
        return bodies;
    }

    @ParameterizedTest
    @ValueSource(strings = {"/missing", "/problem", "/unusual", "/empty", "/page", "/damaged"})
    void theResponseOfARestClient(String path) {
        var plain = (RestClientResponseException) catchThrowable(() -> bean.askBlocking(url(path)));
        var copy = (RestClientResponseException) catchThrowable(() -> entity().askBlocking(url(path)));
        int requests = REQUESTS.get();

        assertThat(copy).hasSameClassAs(plain).hasMessage(plain.getMessage());
        assertThat(copy.getStatusCode()).isEqualTo(plain.getStatusCode());
        assertThat(bodiesOf(copy::getResponseBodyAs)).isEqualTo(bodiesOf(plain::getResponseBodyAs));
        assertThat(REQUESTS).hasValue(requests);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/missing", "/problem", "/unusual", "/empty", "/page", "/damaged"})
    void theResponseOfAWebClient(String path) {
        var plain = (WebClientResponseException) catchThrowable(() -> bean.askReactive(url(path)));
        var copy = (WebClientResponseException) catchThrowable(() -> entity().askReactive(url(path)));
        int requests = REQUESTS.get();

        assertThat(copy).hasSameClassAs(plain).hasMessage(plain.getMessage());
        assertThat(copy.getStatusCode()).isEqualTo(plain.getStatusCode());
        assertThat(copy.getHeaders().getContentType())
                .isEqualTo(plain.getHeaders().getContentType());
        assertThat(Mono.fromCallable(() -> bodiesOf(copy::getResponseBodyAs))
                        .subscribeOn(Schedulers.parallel())
                        .block())
                .isEqualTo(bodiesOf(plain::getResponseBodyAs));
        assertThat(REQUESTS).hasValue(requests);
    }

    @Test
    void theBodyIsReadWithTheSettingsOfTheApplication() {
        var rest = (RestClientResponseException) catchThrowable(() -> entity().askBlocking(url("/missing")));
        var web = (WebClientResponseException) catchThrowable(() -> entity().askReactive(url("/missing")));

        assertThat(rest.getResponseBodyAs(Refusal.class)).isEqualTo(new Refusal("é7"));
        assertThat(web.getResponseBodyAs(Refusal.class)).isEqualTo(new Refusal("é7"));
    }

    @Test
    void withoutABuilderTheDefaultsApply() {
        var rest = (RestClientResponseException) catchThrowable(() -> bean.askBlocking(url("/problem")));
        var web = (WebClientResponseException) catchThrowable(() -> bean.askReactive(url("/problem")));
        ResponseForm restForm = new ResponseForm(RestClient::builder);
        WebClientResponseForm webForm = new WebClientResponseForm(WebClient::builder);

        assertThat(List.of(
                        restForm.recreate("", restForm.describe(rest, any -> true))
                                .getResponseBodyAs(ProblemDetail.class),
                        webForm.recreate("", webForm.describe(web, any -> true))
                                .getResponseBodyAs(ProblemDetail.class)))
                .extracting(ProblemDetail::getTitle)
                .containsOnly("No");
    }

    @Test
    void theSettingsForRequestsDoNotMatter() {
        var rest = (RestClientResponseException) catchThrowable(() -> bean.askBlocking(url("/page")));
        ResponseForm form = new ResponseForm(() -> RestClient.builder()
                .baseUrl(url("/{tenant}"))
                .defaultApiVersion("2")
                .apiVersionInserter(ApiVersionInserter.usePathSegment(1))
                .defaultRequest(request -> {
                    throw new IllegalStateException("no token");
                }));

        assertThat(form.recreate("", form.describe(rest, any -> true)).getResponseBodyAs(String.class))
                .isEqualTo("<p>down</p>");
    }

    @Test
    void aResponseThatFailsWithoutAnErrorStatusKeepsItsMessage() {
        WebClientResponseException plain =
                WebClientResponseException.create(200, "OK", new HttpHeaders(), new byte[0], null);
        IOException cause = new IOException("cut");
        plain.initCause(cause);
        WebClientResponseForm form = new WebClientResponseForm(WebClient::builder);

        Throwable copy = form.recreate(plain.getMessage(), form.describe(plain, any -> true))
                .initCause(cause);

        assertThat(copy).hasMessage(plain.getMessage());
    }

    @Test
    void aRequestWithoutAResponse() {
        Throwable blocking = catchThrowable(() -> bean.askBlocking(url("/closed")));
        var reactive = (WebClientRequestException) catchThrowable(() -> bean.askReactive(url("/closed")));

        assertThat(catchThrowable(() -> entity().askBlocking(url("/closed"))))
                .hasSameClassAs(blocking)
                .hasCauseInstanceOf(IOException.class);
        assertThat(catchThrowable(() -> entity().askReactive(url("/closed"))))
                .hasCauseInstanceOf(IOException.class)
                .isInstanceOfSatisfying(WebClientRequestException.class, copy -> {
                    assertThat(copy.getUri()).isEqualTo(reactive.getUri());
                    assertThat(copy.getMethod()).isEqualTo(reactive.getMethod());
                    assertThat(copy.getHeaders().isEmpty()).isTrue();
                });
    }
}
