package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DurableEvent;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Export;
import io.github.distributedsupervisor.boot.webhooks.Webhooks.Notice;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.operations.FailedPage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Scope;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("slow")
class KeyedListenersTest extends Nodes {

    private static final String QUICK_RETRIES = "distributed-supervisor.messages.initial-delay=20ms";

    @Test
    void eachKeyKeepsItsOrderThroughRetries() {
        ConfigurableApplicationContext node = start(Webhooks.class, QUICK_RETRIES);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        endpoints.behaviour = (key, number) -> {
            if (number % 7 == 3 && failed.add(key + "/" + number)) {
                throw new RetryLaterException("503");
            }
        };

        upTo(10).forEach(number -> publish(node, upTo(30).stream().map(key -> new Notice("e" + key, number))));
        node.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> node.getBean(DistributedSupervisor.class)
                        .messages()
                        .inBulk(() ->
                                upTo(300).forEach(i -> node.publishEvent(new Notice("e" + i % 30, 10 + i / 30)))));

        await().until(() -> endpoints.accepted() == 600);
        for (int key : upTo(30)) {
            assertThat(endpoints.acceptedBy("e" + key)).isEqualTo(upTo(20));
            assertThat(endpoints.peaks).containsEntry("e" + key, 1);
        }
    }

    @Test
    void aDeadLetterHoldsBackOnlyItsKeyUntilAnOperatorDiscardsIt() {
        ConfigurableApplicationContext node = start(Webhooks.class, "distributed-supervisor.messages.max-attempts=1");
        endpoints.behaviour = (key, number) -> {
            if (key.equals("broken") && number == 0) {
                throw new IOException("410");
            }
        };
        publish(node, upTo(4).stream().map(number -> new Notice("broken", number)));
        await().until(() -> messages(node).backlog().deadLetters() == 1);

        publish(node, upTo(4).stream().map(number -> new Notice("sound", number)));

        await().until(() -> endpoints.acceptedBy("sound").size() == 4);
        assertThat(endpoints.acceptedBy("broken")).isEmpty();
        FailedPage page = messages(node).failed("webhook", null, 9);
        long id = page.messages().get(0).id();
        assertThat(messages(node).heldBack(page)).isEqualTo(Map.of(id, 3L));
        await().until(() -> messages(node).recentBacklog().due() == 3);
        messages(node).discard(id);
        await().until(() -> endpoints.acceptedBy("broken").equals(List.of(1, 2, 3)));
    }

    private static void askForRollback() {
        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly();
    }

    /** Asks for a rollback in the first two attempts at the first event. */
    static class RollingBack {
        private final Endpoints endpoints;

        RollingBack(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @Transactional
        @DurableEventListener(value = "webhook", key = "#event.endpoint")
        void send(Notice event) throws Exception {
            if (event.number() == 0 && DurableEvent.attempt() < 3) {
                askForRollback();
            } else {
                endpoints.post(event, "");
            }
        }

        @Transactional
        @DurableEventListener(value = "export", key = "#a0.tenant", batchSize = 10)
        void export(List<Export> events) throws Exception {
            if (events.stream().anyMatch(event -> event.number() == 0) && DurableEvent.attempt() < 3) {
                askForRollback();
                return;
            }
            for (Export event : events) {
                endpoints.upload(event);
            }
        }
    }

    @Test
    void anEventWhoseMethodAsksForARollbackIsRetriedAndHoldsItsKey() {
        ConfigurableApplicationContext node = start(RollingBack.class, QUICK_RETRIES);

        publish(node, upTo(3).stream().map(number -> new Notice("alone", number)));
        publish(node, upTo(6).stream().map(i -> new Export(i % 2 == 0 ? "ann" : "bob", i / 2)));

        for (String key : List.of("alone", "ann", "bob")) {
            await().until(() -> endpoints.acceptedBy(key).contains(2));
            assertThat(endpoints.acceptedBy(key)).isEqualTo(upTo(3));
        }
    }

    @Test
    void oneExportPassesTheBacklogOfAnotherTenant() {
        ConfigurableApplicationContext node = start(Webhooks.class);
        CountDownLatch large = new CountDownLatch(1);
        endpoints.behaviour = (tenant, number) -> {
            if (tenant.equals("large")) {
                large.await();
            }
        };
        publish(node, upTo(300).stream().map(number -> new Export("large", number)));
        await().until(() -> endpoints.open() == 5);

        node.publishEvent(new Export("small", 0));

        await().until(() -> endpoints.accepted() == 1);
        large.countDown();
        await().until(() -> endpoints.accepted() == 301);
        assertThat(endpoints.peaks).containsEntry("large", 5);
    }

    /** Lets each first call of a hanging key fail, and each retry hang. */
    private CountDownLatch hangInRetries() {
        CountDownLatch end = new CountDownLatch(1);
        Set<String> failed = ConcurrentHashMap.newKeySet();
        endpoints.behaviour = (key, number) -> {
            if (key.startsWith("hanging") && failed.add(key)) {
                throw new RetryLaterException("timeout");
            } else if (key.startsWith("hanging")) {
                end.await();
            }
        };
        return end;
    }

    private void awaitOnlyRetries(ConfigurableApplicationContext node, String type, long count, int places) {
        await().until(() -> messages(node).retryingByType().equals(Map.of(type, count)));
        await().during(Duration.ofSeconds(1)).until(() -> endpoints.open() == places);
    }

    @Test
    void hangingEndpointsGetHalfOfThePlaces() {
        ConfigurableApplicationContext node =
                start(Webhooks.class, QUICK_RETRIES, "distributed-supervisor.messages.types.webhook.timeout=5m");
        CountDownLatch end = hangInRetries();
        publish(node, upTo(200).stream().map(key -> new Notice("hanging" + key, 0)));
        awaitOnlyRetries(node, "webhook", 200, 2);

        publish(node, upTo(50).stream().map(number -> new Notice("sound", number)));

        await().until(() -> endpoints.accepted() == 50);
        end.countDown();
        await().until(() -> endpoints.accepted() == 250);
    }

    @Test
    void aSoundEndpointFlowsBesideManyThatHangUntilTheirTimeout() {
        ConfigurableApplicationContext node = start(
                Webhooks.class,
                QUICK_RETRIES,
                "distributed-supervisor.messages.max-delay=20ms",
                "distributed-supervisor.messages.types.webhook.concurrency=16",
                "distributed-supervisor.messages.types.webhook.timeout=200ms");
        Endpoints retries = new Endpoints();
        retries.behaviour = (key, number) -> new CountDownLatch(1).await();
        endpoints.behaviour = (key, number) -> {
            if (key.startsWith("hanging") && DurableEvent.attempt() == 1) {
                new CountDownLatch(1).await();
            } else if (key.startsWith("hanging")) {
                retries.call(key, number);
            }
        };
        publish(node, upTo(400).stream().map(i -> new Notice("hanging" + i % 200, i / 200)));
        await().until(() -> retries.peaks.size() == 1 + 200); // no key is left out

        publish(node, upTo(50).stream().map(number -> new Notice("sound", number)));

        await().until(() -> endpoints.acceptedBy("sound").contains(49));
        assertThat(endpoints.acceptedBy("sound")).isSorted().containsAll(upTo(50));
        assertThat(retries.peaks).containsEntry("", 8);
    }

    public interface Caller {
        void call(String key) throws Exception;
    }

    @SupervisedEntity("caller")
    @Scope("prototype")
    static class CallerEntity implements Caller, Child {
        private final Endpoints endpoints;

        CallerEntity(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @Override
        public void call(String key) throws Exception {
            endpoints.call(key, 0);
        }
    }

    @Test
    void hangingEntitiesGetHalfOfThePlacesToo() throws Exception {
        ConfigurableApplicationContext node =
                start(CallerEntity.class, QUICK_RETRIES, "distributed-supervisor.messages.types.caller.concurrency=6");
        DurableMessages messages = node.getBean(DistributedSupervisor.class).messages();
        CountDownLatch end = hangInRetries();
        for (int key : upTo(30)) {
            messages.to(Caller.class, "hanging" + key).call("hanging" + key);
        }
        awaitOnlyRetries(node, "caller", 30, 3);

        messages.to(Caller.class, "sound").call("sound");

        await().until(() -> endpoints.accepted() == 1);
        end.countDown();
        await().until(() -> endpoints.accepted() == 31);
    }

    record WithoutKey(Endpoints endpoints) {
        @DurableEventListener("webhook")
        void send(Notice event) throws Exception {
            endpoints.post(event, "");
        }
    }

    record WithOtherKey(Endpoints endpoints) {
        @DurableEventListener(value = "webhook", key = "#event.number")
        void send(Notice event) throws Exception {
            endpoints.post(event, "");
        }
    }

    @ParameterizedTest
    @ValueSource(classes = {WithoutKey.class, Webhooks.class})
    void waitingEventsOutliveEachChangeOfTheKey(Class<?> last) {
        for (Class<?> version : List.of(WithoutKey.class, WithOtherKey.class, Webhooks.class)) {
            try (ConfigurableApplicationContext node = start(version)) {
                messages(node).pause("webhook");
                publish(node, upTo(20).stream().map(number -> new Notice(version.getSimpleName(), number)));
            }
        }
        assertThat(endpoints.accepted()).isZero();

        ConfigurableApplicationContext node = start(last);
        messages(node).resume("webhook");

        await().until(() -> messages(node).backlog().due() == 0);
        assertThat(endpoints.accepted()).isEqualTo(60);
    }

    static class WithoutListener {}

    @Test
    void onlyTheNodesWithTheBeanAddPlaces() {
        ConfigurableApplicationContext first = start(WithoutKey.class);
        start(WithoutListener.class);
        CountDownLatch end = new CountDownLatch(1);
        endpoints.behaviour = (key, number) -> end.await();
        publish(first, upTo(20).stream().map(key -> new Notice("e" + key, 0)));
        await().during(Duration.ofSeconds(1)).until(() -> endpoints.open() == 4);

        start(WithoutKey.class);

        await().until(() -> endpoints.open() == 8);
        end.countDown();
        await().until(() -> endpoints.accepted() == 20);
        assertThat(endpoints.peaks).containsEntry("", 8);
    }

    private static void end(ConfigurableApplicationContext node, String how) {
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        if (how.equals("terminate")) {
            assertThat(supervisor.terminateChild("webhook:events")).isTrue();
        } else {
            supervisor.operations().restart("webhook:events");
        }
    }

    /** Lets another key make several rounds, in which a key that is not held would have had its turn too. */
    private void awaitOtherKey(ConfigurableApplicationContext node) {
        publish(node, upTo(5).stream().map(number -> new Notice("sound", number)));
        await().until(() -> endpoints.acceptedBy("sound").size() == 5);
    }

    @ParameterizedTest
    @ValueSource(strings = {"terminate", "restart"})
    void failedEventsHoldTheirKeysBeyondTheEndOfTheChild(String how) {
        ConfigurableApplicationContext node = start(
                Webhooks.class,
                "distributed-supervisor.messages.retry-later-limit=0s",
                "distributed-supervisor.messages.initial-delay=1h",
                "distributed-supervisor.messages.max-delay=1h",
                "distributed-supervisor.messages.types.webhook.timeout=5m");
        endpoints.behaviour = (key, number) -> {
            if (key.equals("dead") && number == 0) {
                throw new RetryLaterException("503");
            } else if (key.equals("failing") && number == 0) {
                throw new IOException("500");
            }
        };
        publish(node, upTo(6).stream().map(i -> new Notice(i % 2 == 0 ? "dead" : "failing", i / 2)));
        await().until(() -> messages(node).failed(9).size() == 2);
        messages(node).pause("webhook");
        ((DelayedMessages) messages(node)).releaseWithin(Duration.ofHours(2)); // its retry is due, and has not begun

        end(node, how);
        messages(node).resume("webhook");

        awaitOtherKey(node);
        assertThat(endpoints.accepted()).isEqualTo(5);
        assertThat(messages(node).backlog().refused()).isZero();
        endpoints.behaviour = (key, number) -> {};
        await().until(() -> {
            messages(node).repeatAll("webhook");
            return endpoints.accepted() == 11;
        });
        assertThat(endpoints.acceptedBy("dead")).isEqualTo(upTo(3));
        assertThat(endpoints.acceptedBy("failing")).isEqualTo(upTo(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"terminate", "restart"})
    void anAttemptThatIgnoresItsInterruptionHoldsItsKeyBeyondTheEndOfTheChild(String how) {
        ConfigurableApplicationContext node = start(
                Webhooks.class,
                "distributed-supervisor.drain-timeout=1s",
                "distributed-supervisor.messages.types.webhook.timeout=5m");
        Semaphore socket = new Semaphore(0);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        endpoints.behaviour = (key, number) -> {
            if (isFirst.getAndSet(false)) {
                socket.acquireUninterruptibly();
            }
        };
        try {
            publish(node, upTo(3).stream().map(number -> new Notice("deaf", number)));
            await().until(() -> !isFirst.get());

            end(node, how);

            awaitOtherKey(node);
        } finally {
            socket.release();
        }
        await().until(() -> endpoints.acceptedBy("deaf").contains(2) && endpoints.open() == 0);
        assertThat(endpoints.acceptedBy("deaf")).isSorted().containsAll(upTo(3));
        assertThat(endpoints.peaks).containsEntry("deaf", 1);
    }
}
