package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Export;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;

/** A call that ignores its interruption outlives the child of its listener, and keeps exactly one place. */
@Tag("slow")
class AbandonedAttemptsTest extends Nodes {

    private final Semaphore socket = new Semaphore(0);
    private ConfigurableApplicationContext node;

    static class Listeners {
        private final Endpoints endpoints;

        Listeners(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @DurableEventListener(value = "batch", key = "endpoint", concurrency = 2, batchSize = 10)
        void send(List<Notice> notices) throws Exception {
            for (Notice notice : notices) {
                endpoints.call(notice.endpoint(), notice.number());
            }
        }

        @DurableEventListener(value = "keyless", concurrency = 2)
        void export(Export export) throws Exception {
            endpoints.call(export.tenant(), export.number());
        }
    }

    @BeforeEach
    void startNode() {
        node = start(Listeners.class, "distributed-supervisor.drain-timeout=1s");
        endpoints.behaviour = (key, number) -> {
            if (key.startsWith("deaf")) {
                socket.acquireUninterruptibly();
            } else {
                Thread.sleep(20);
            }
        };
    }

    @AfterEach
    void answer() {
        socket.release(100);
    }

    private void terminateDuringCall(String listener) {
        await().until(() -> endpoints.open() == 1);
        assertThat(node.getBean(DistributedSupervisor.class).terminateChild(listener + ":events"))
                .isTrue();
    }

    @Test
    void aBatchLeavesTheOtherPlaceToOtherKeys() {
        publish(node, upTo(5).stream().map(key -> new Notice("deaf" + key, 0)));
        terminateDuringCall("batch");

        publish(node, upTo(5).stream().map(number -> new Notice("sound", number)));

        await().until(() -> endpoints.acceptedBy("sound").size() == 5);
        answer();
        await().until(() -> messages(node).backlog().due() == 0);
        upTo(5).forEach(key -> assertThat(endpoints.peaks).containsEntry("deaf" + key, 1));
    }

    @Test
    void anAttemptWithoutAKeyCountsForTheConcurrency() {
        publish(node, Stream.of(new Export("deaf", 0)));
        terminateDuringCall("keyless");

        publish(node, upTo(5).stream().map(number -> new Export("sound", number)));

        await().until(() -> endpoints.acceptedBy("sound").size() == 5);
        answer();
        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.peaks).containsEntry("", 2).containsEntry("deaf", 1);
    }
}
