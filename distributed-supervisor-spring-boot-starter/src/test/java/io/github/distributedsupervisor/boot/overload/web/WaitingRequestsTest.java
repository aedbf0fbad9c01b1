package io.github.distributedsupervisor.boot.overload.web;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.Clusters;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** More requests wait for one child than the servlet container has threads. With {@code -Pjetty}, that is Jetty. */
@Tag("slow")
class WaitingRequestsTest {

    private static final int THREADS = 40;
    private static final int REQUESTS = 52;
    private static final AtomicInteger ARRIVED = new AtomicInteger();
    private static volatile CompletableFuture<Boolean> opened = new CompletableFuture<>();

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    interface Turnstile {
        boolean pass();
    }

    @SupervisedChild(value = "turnstile", onDemand = true)
    static class TurnstileChild implements Turnstile, Child {
        @Override
        public boolean pass() {
            return opened.join();
        }
    }

    @EnableAutoConfiguration
    @RestController
    static class Entrance {
        private final DistributedSupervisor supervisor;

        Entrance(DistributedSupervisor supervisor) {
            this.supervisor = supervisor;
        }

        @GetMapping("/pass")
        boolean pass() {
            ARRIVED.incrementAndGet();
            return supervisor.child("turnstile:1", Turnstile.class).pass();
        }
    }

    @ParameterizedTest(name = "virtual threads: {0}")
    @ValueSource(booleans = {false, true})
    void aProbeIsAnsweredWhileTheChildHangs(boolean virtual) {
        assumeTrue(!virtual || Runtime.version().feature() >= 21);
        opened = new CompletableFuture<>();
        ARRIVED.set(0);
        try (ConfigurableApplicationContext node = start(virtual)) {
            List<CompletableFuture<Integer>> requests =
                    Stream.generate(() -> get(node, "/pass")).limit(REQUESTS).toList();
            try {
                await().until(() -> ARRIVED.get() == REQUESTS);
                assertThat(get(node, "/actuator/health/liveness"))
                        .succeedsWithin(Duration.ofMinutes(1))
                        .isEqualTo(200);
            } finally {
                opened.complete(true);
            }

            List<Integer> statuses =
                    requests.stream().map(CompletableFuture::join).toList();
            if (virtual && !node.containsBean("jettyServletWebServerFactory")) {
                assertThat(statuses).as("Tomcat has a virtual thread for each").containsOnly(200);
            } else {
                assertThat(statuses).containsOnly(200, 503);
            }
        }
    }

    private static ConfigurableApplicationContext start(boolean virtual) {
        return new SpringApplicationBuilder(Entrance.class)
                .properties(Clusters.h2().toArray(String[]::new))
                .properties(
                        "spring.main.web-application-type=servlet",
                        "spring.threads.virtual.enabled=" + virtual,
                        "server.address=127.0.0.1",
                        "server.port=0",
                        "server.tomcat.threads.max=" + THREADS,
                        "server.jetty.threads.max=" + THREADS,
                        "server.jetty.threads.acceptors=1",
                        "server.jetty.threads.selectors=1",
                        "distributed-supervisor.call-timeout=5m",
                        "distributed-supervisor.cluster.interface=127.0.0.1",
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID())
                .run();
    }

    private CompletableFuture<Integer> get(ConfigurableApplicationContext node, String path) {
        URI uri = URI.create("http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + path);
        return http.sendAsync(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .thenApply(HttpResponse::statusCode);
    }
}
