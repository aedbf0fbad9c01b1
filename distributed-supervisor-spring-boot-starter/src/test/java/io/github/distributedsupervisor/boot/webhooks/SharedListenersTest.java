package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.nio.channels.spi.AbstractInterruptibleChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.util.ObjectUtils;

/** All nodes run the events of a listener, within its limits and in the order of their keys. */
@Tag("slow")
class SharedListenersTest {

    private static volatile Endpoints endpoints;

    /** The node that has begun each call, by the key and the number. */
    private static final Map<String, List<String>> BEGUN = new ConcurrentHashMap<>();

    /** The nodes of the threads that are in a call. */
    private static final Map<Thread, String> CALLING = new ConcurrentHashMap<>();

    record Task(String listener, String key, int number) {}

    @EnableAutoConfiguration
    static class Application {
        @Autowired
        private ApplicationContext context;

        @DurableEventListener(value = "usual", condition = "#a0.listener == 'usual'")
        void usual(Task task) throws Exception {
            run(task);
        }

        @DurableEventListener(value = "exact", key = "key", concurrency = 4, condition = "#a0.listener == 'exact'")
        void exact(Task task) throws Exception {
            run(task);
        }

        @DurableEventListener(value = "limited", rate = "5/s", condition = "#a0.listener == 'limited'")
        void limited(Task task) throws Exception {
            run(task);
        }

        @DurableEventListener(value = "rare", rate = "20/m", condition = "#a0.listener == 'rare'")
        void rare(Task task) throws Exception {
            run(task);
        }

        private void run(Task task) throws Exception {
            BEGUN.computeIfAbsent(task.key() + "/" + task.number(), any -> new CopyOnWriteArrayList<>())
                    .add(ObjectUtils.identityToString(context));
            CALLING.put(Thread.currentThread(), ObjectUtils.identityToString(context));
            try {
                endpoints.call(task.key(), task.number());
            } finally {
                CALLING.remove(Thread.currentThread());
            }
        }
    }

    private final CountDownLatch release = new CountDownLatch(1);
    private SupervisorCluster cluster;

    @BeforeEach
    void start() {
        BEGUN.clear();
        endpoints = new Endpoints();
        cluster = Clusters.start(Application.class, 3, Clusters.hasServer() ? Clusters.server() : Clusters.h2());
        cluster.awaitSettled();
    }

    @AfterEach
    void stop() {
        release.countDown();
        cluster.close();
    }

    private void publish(String listener, int keys, int each) {
        ApplicationContext node = cluster.node(0).applicationContext();
        node.getBean(TransactionTemplate.class)
                .executeWithoutResult(status -> upTo(keys * each)
                        .forEach(i -> node.publishEvent(new Task(listener, "k" + i % keys, i / keys))));
    }

    private String nameOf(int index) {
        return ObjectUtils.identityToString(cluster.node(index).applicationContext());
    }

    /** The threads of a killed node stay in this JVM, and must not count as calls. */
    private void kill(int index) {
        String killed = nameOf(index);
        cluster.kill(index);
        CALLING.forEach((thread, node) -> {
            if (node.equals(killed)) {
                thread.interrupt();
            }
        });
    }

    private int hostOf(String listener) {
        String host = cluster.supervisor(0)
                .operations()
                .child(listener + ":events")
                .orElseThrow()
                .info()
                .node()
                .name();
        return upTo(3).stream()
                .filter(i -> cluster.node(i).name().equals(host))
                .findFirst()
                .orElseThrow();
    }

    private static Map<String, Long> callsByNode() {
        return BEGUN.values().stream()
                .flatMap(List::stream)
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));
    }

    /** Four keys hang in their first events. Returns the host of the listener. */
    private int hangOnAllNodes() {
        endpoints.behaviour = (key, number) -> {
            release.await();
            Thread.sleep(10);
        };
        publish("exact", 6, 5);
        await().until(() -> endpoints.open() == 4);
        assertThat(callsByNode()).hasSize(3);
        return hostOf("exact");
    }

    private void assertOrderAndLimit() {
        await().until(() ->
                upTo(6).stream().allMatch(key -> endpoints.acceptedBy("k" + key).contains(4)));
        for (int key : upTo(6)) {
            assertThat(endpoints.acceptedBy("k" + key)).isSorted().containsAll(upTo(5));
            assertThat(endpoints.peaks).containsEntry("k" + key, 1);
        }
        assertThat(endpoints.peaks).containsEntry("", 4);
    }

    @Test
    void eachNodeAddsTheDefaultConcurrency() {
        endpoints.behaviour = (key, number) -> release.await();
        publish("usual", 40, 1);

        await().during(Duration.ofMillis(500)).until(() -> endpoints.open() == 12);

        assertThat(callsByNode().values()).containsExactly(4L, 4L, 4L);
        release.countDown();
        cluster.awaitMessages();
        assertThat(BEGUN.values()).hasSize(40).allMatch(nodes -> nodes.size() == 1);
    }

    @Test
    void aNewHostCountsTheAttemptsThatStillRunElsewhere() {
        int host = hangOnAllNodes();
        String killed = nameOf(host);
        List<String> lent = BEGUN.keySet().stream()
                .filter(call -> !BEGUN.get(call).contains(killed))
                .toList();
        long lost = 4L - lent.size();

        kill(host);

        await().during(Duration.ofSeconds(1))
                .until(() -> callsByNode().values().stream().mapToLong(n -> n).sum() == 4 + lost);
        release.countDown();
        assertOrderAndLimit();
        assertThat(lent).allMatch(call -> BEGUN.get(call).size() == 1);
    }

    @Test
    void theEventsOfALostBorrowerRunAgainInTheirOrder() {
        int borrower = (hangOnAllNodes() + 1) % 3;
        List<String> lost = BEGUN.keySet().stream()
                .filter(call -> BEGUN.get(call).contains(nameOf(borrower)))
                .toList();
        long killedAt = System.nanoTime();

        kill(borrower);
        release.countDown();

        await().until(() -> lost.stream().anyMatch(call -> BEGUN.get(call).size() > 1));
        assertThat(Duration.ofNanos(System.nanoTime() - killedAt))
                .as("the time in which the children of that node prove harmless")
                .isGreaterThan(Duration.ofSeconds(3));
        assertOrderAndLimit();
    }

    @Test
    void aBorrowerThatIsCutOffEndsItsAttemptsBeforeTheyRunAgain() {
        cluster.partition((hangOnAllNodes() + 1) % 3);

        await().until(() -> callsByNode().values().stream().mapToLong(n -> n).sum() > 4);
        cluster.heal();
        release.countDown();
        assertOrderAndLimit();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNodeThatStopsRepeatsNothing(int afterHost) {
        int leaving = (hangOnAllNodes() + afterHost) % 3;
        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS).execute(release::countDown);

        cluster.stop(leaving);

        assertOrderAndLimit();
        assertThat(BEGUN.values()).allMatch(nodes -> nodes.size() == 1);
    }

    @Test
    void aRestartInterruptsTheAttemptsOnAllNodes() {
        hangOnAllNodes();

        cluster.supervisor(0).operations().restart("exact:events");

        await().until(() -> callsByNode().values().stream().mapToLong(n -> n).sum() == 8);
        release.countDown();
        assertOrderAndLimit();
    }

    @Test
    void theAttemptsOfATerminatedChildKeepTheirKeysOnAllNodes() {
        hangOnAllNodes();
        CompletableFuture.delayedExecutor(2, TimeUnit.SECONDS).execute(release::countDown);

        cluster.supervisor(0).terminateChild("exact:events");

        assertOrderAndLimit();
    }

    @Test
    void theRateHoldsAcrossATermination() {
        List<Long> nanos = new CopyOnWriteArrayList<>();
        endpoints.behaviour = (key, number) -> nanos.add(System.nanoTime());
        publish("rare", 1, 1);
        await().until(() -> nanos.size() == 1);
        int host = hostOf("rare");
        SupervisorOperations operations = cluster.supervisor(0).operations();
        var child = operations.child("rare:events").orElseThrow();

        cluster.supervisor(0).terminateChild("rare:events");
        operations.drain(child.info().node());
        publish("rare", 1, 1);

        await().until(() -> nanos.size() == 2);
        assertThat(hostOf("rare")).isNotEqualTo(host);
        assertThat(Duration.ofNanos(nanos.get(1) - nanos.get(0))).isGreaterThan(Duration.ofMillis(2_900));
    }

    /** An interruption closes the channel in which its thread waits, and that can block. */
    private static final class Channel extends AbstractInterruptibleChannel {
        private final List<String> locks;

        Channel(List<String> locks) {
            this.locks = locks;
        }

        void read(CountDownLatch data) throws InterruptedException {
            begin();
            data.await();
        }

        @Override
        protected void implCloseChannel() {
            long[] self = {Thread.currentThread().getId()};
            ThreadInfo[] threads = ManagementFactory.getThreadMXBean().getThreadInfo(self, true, false);
            locks.add(Arrays.toString(threads[0].getLockedMonitors()));
        }
    }

    @Test
    void aBorrowerInterruptsWithoutTheLockThatItsRequestsNeed() {
        List<String> locks = new CopyOnWriteArrayList<>();
        endpoints.behaviour = (key, number) -> new Channel(locks).read(release);
        publish("exact", 4, 1);
        await().until(() -> endpoints.open() == 4);

        cluster.partition((hostOf("exact") + 1) % 3);

        await().until(() -> !locks.isEmpty());
        cluster.heal();
        assertThat(locks).noneMatch(held -> held.contains("Borrower"));
    }

    /** They would all begin together. The listener is paused before the node wakes, so no later loan blurs the count. */
    @Test
    void aNodeThatWakesBeginsNoneOfTheLoansThatHaveWaitedForIt() {
        endpoints.behaviour = (key, number) -> release.await();
        publish("limited", 1, 1);
        await().until(() -> endpoints.open() == 1);
        int host = hostOf("limited");
        int sleeper = (host + 1) % 3;
        ApplicationContext awake = cluster.node(host).applicationContext();
        MessageOperations messages = cluster.supervisor(host).operations().messages();

        cluster.pause(sleeper);
        upTo(3).forEach(number -> awake.publishEvent(new Task("limited", "late", number)));
        await().until(() -> endpoints.open() >= 3); // this node gets the third, after each other one
        messages.pause("limited");
        await().during(Duration.ofMillis(300)).until(() -> !callsByNode().containsKey(nameOf(sleeper)));
        cluster.resume(sleeper);

        await().during(Duration.ofSeconds(1)).until(() -> !callsByNode().containsKey(nameOf(sleeper)));
        messages.resume("limited");
        release.countDown();
        await().until(() -> endpoints.accepted() == 4);
    }
}
