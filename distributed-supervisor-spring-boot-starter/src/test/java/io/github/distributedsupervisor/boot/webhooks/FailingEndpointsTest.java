package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.webhooks.KeyedListenersTest.Caller;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import io.github.distributedsupervisor.operations.EventKey;
import io.github.distributedsupervisor.operations.FailedPage;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** What failing and hanging keys do to the others, and how an operator deals with one of them. */
@Tag("slow")
class FailingEndpointsTest extends Nodes {

    record Hook(String tenant, String endpoint, int number) {}

    record Listeners(Endpoints client) {

        @DurableEventListener(value = "webhook", key = "#event.endpoint", concurrency = 200, timeout = "10s")
        void send(Notice event) throws Exception {
            client.post(event, DurableEvent.id());
        }

        @DurableEventListener(value = "hook", key = "{#event.tenant, #event.endpoint}")
        void call(Hook event) throws Exception {
            client.call(event.tenant() + "|" + event.endpoint(), event.number());
        }
    }

    private final Set<String> broken = ConcurrentHashMap.newKeySet();
    private ConfigurableApplicationContext node;

    @Test
    void hundredsOfHangingMethodsLeaveRoomForSoundEndpointsAndOtherWork() throws Exception {
        node = start(
                Listeners.class,
                "spring.main.sources=" + KeyedListenersTest.CallerEntity.class.getName(),
                "distributed-supervisor.child-threads=4",
                "distributed-supervisor.messages.types.webhook.timeout=5m");
        CountDownLatch end = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> {
            if (key.startsWith("hanging")) {
                end.await();
            }
        };
        try {
            publish(node, upTo(2 * 199).stream().map(i -> new Notice("hanging" + i / 2, i % 2)));
            await().until(() -> endpoints.open() == 199);

            publish(node, upTo(40).stream().map(i -> new Notice("sound" + i % 8, i / 8)));
            node.publishEvent(new Hook("acme", "other listener", 0));
            DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
            supervisor.entity(Caller.class, "1").call("call");
            supervisor.messages().to(Caller.class, "2").call("message");

            await().until(() -> endpoints.accepted() == 43);
            await().until(() ->
                    node.getBean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections() == 0);
            assertThat(endpoints.open()).isEqualTo(199);
        } finally {
            end.countDown();
        }
    }

    @Test
    void oneKeyFailsAndIsRepairedAlone() throws Exception {
        node = start(
                Listeners.class,
                "spring.main.web-application-type=servlet",
                "server.address=127.0.0.1",
                "server.port=0",
                "management.endpoints.web.exposure.include=supervisor",
                "management.endpoint.supervisor.access=unrestricted",
                "distributed-supervisor.console.enabled=true",
                "distributed-supervisor.messages.initial-delay=1h",
                "distributed-supervisor.messages.max-delay=1h");
        endpoints.behaviour = (key, number) -> {
            if (broken.contains(key) && number == 0) {
                throw new IOException("503 from " + key);
            }
        };
        unequalKeysWithOneTextAreIndependent();
        theEndpointAndTheConsoleSelectAKey();
    }

    private void unequalKeysWithOneTextAreIndependent() {
        MessageOperations messages = messages(node);
        broken.add("acme, inc|7");
        publish(
                node,
                upTo(5).stream().flatMap(i -> Stream.of(new Hook("acme, inc", "7", i), new Hook("acme", "inc, 7", i))));
        await().until(() -> endpoints.acceptedBy("acme|inc, 7").equals(upTo(5)));

        EventKey failing = EventKey.of("hook", List.of("acme, inc", "7"));
        FailedPage page = await().until(
                        () -> messages.failedOf(failing, null, 9),
                        each -> each.messages().size() == 1);
        assertThat(messages.heldBack(page))
                .isEqualTo(Map.of(page.messages().get(0).id(), 4L));
        assertThat(messages.discardAll(EventKey.of("hook", List.of("acme", "inc, 7"))))
                .isZero();
        assertThat(endpoints.acceptedBy("acme, inc|7")).isEmpty();

        broken.clear();
        assertThat(messages.repeatAll(failing)).isOne();
        await().until(() -> endpoints.acceptedBy("acme, inc|7").equals(upTo(5)));
        assertThat(endpoints.peaks).containsEntry("acme, inc|7", 1).containsEntry("acme|inc, 7", 1);
    }

    private void theEndpointAndTheConsoleSelectAKey() throws Exception {
        broken.addAll(List.of("https://a/?b&c", "b", "c", "d"));
        publish(node, broken.stream().flatMap(key -> Stream.of(new Notice(key, 0), new Notice(key, 1))));
        await().until(() -> messages(node).failed(9).size() == 4);
        broken.clear();

        for (String path : List.of("actuator/supervisor/messages/backlog", "supervisor/data/messages")) {
            assertThat(send(path + "?type=webhook&key=https%3A%2F%2Fa%2F%3Fb%26c", null)
                            .body())
                    .containsOnlyOnce("503 from")
                    .contains("503 from https://a/?b&c");
            assertThat(send(path + "?key=b", null).statusCode()).isEqualTo(400);
        }
        assertThat(act("{'action':'pause','key':'b'}")).isEqualTo(400);
        assertThat(act("{'action':'discard','tenant':'acme'}")).isEqualTo(400);
        assertThat(act("{'action':'discard','kye':'b'}")).isEqualTo(400);
        assertThat(send("actuator/supervisor/message-types/webhook", "{\"action\":\"discard\",\"key\":\"b\"}")
                        .statusCode())
                .isEqualTo(400);
        assertThat(act("{'action':'discard','key':''}")).isEqualTo(404);
        assertThat(act("{'action':'repeat','key':'https://a/?b&c'}")).isEqualTo(200);
        assertThat(send("supervisor/data/event-key?name=webhook&action=discard&key=b", "")
                        .statusCode())
                .isEqualTo(200);
        String endpoint = "c";
        MessageOperations messages = messages(node);
        messages.repeatAll(EventKey.of("webhook", endpoint));

        await().until(() -> endpoints.acceptedBy("https://a/?b&c").equals(upTo(2))
                && endpoints.acceptedBy("b").equals(List.of(1))
                && endpoints.acceptedBy("c").equals(upTo(2)));
        assertThat(messages.failed(9)).singleElement().asString().contains("503 from d");
    }

    private int act(String json) throws Exception {
        return send("actuator/supervisor/event-keys/webhook", json.replace('\'', '"'))
                .statusCode();
    }

    /** @param body null for a GET */
    private HttpResponse<String> send(String path, String body) throws Exception {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                        "http://127.0.0.1:" + node.getEnvironment().getProperty("local.server.port") + "/" + path))
                .header("X-Supervisor-Console", "1");
        if (body != null) {
            request.header("Content-Type", "application/json").POST(HttpRequest.BodyPublishers.ofString(body));
        }
        return HttpClient.newHttpClient().send(request.build(), HttpResponse.BodyHandlers.ofString());
    }
}
