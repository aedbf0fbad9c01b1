package io.github.distributedsupervisor.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Defaults;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;

/** What must hold for the listeners of each broker, on two nodes in the database mode. */
@ExtendWith(OutputCaptureExtension.class)
abstract class ListenerContract {

    private static final List<String> SEEN = new CopyOnWriteArrayList<>();
    private static final Semaphore FINISH = new Semaphore(0);
    private static final int ORDERS = 100;

    /** The queue or topic of this test. */
    final String destination = "orders-" + UUID.randomUUID();

    private SupervisorCluster cluster;

    abstract String connection();

    abstract Class<? extends Desk> desk();

    abstract Class<? extends Till> till();

    abstract void send(ApplicationContext context, String order);

    abstract Set<String> containerIds(ApplicationContext context);

    @EnableAutoConfiguration
    static class Boot {}

    /** A bean whose subclass listens with {@code @OncePerCluster("desk")}. */
    static class Desk {
        @Value("${distributed-supervisor.node-name}")
        String node;

        void take(String order) {
            SEEN.add(order + " on " + node);
            if (order.equals("slow")) {
                FINISH.acquireUninterruptibly();
                SEEN.add("finished");
            }
        }
    }

    /** A child whose subclass listens. */
    static class Till implements Child, Stateful<Integer> {
        private final AtomicInteger orders = new AtomicInteger();

        void take(String order) {
            orders.incrementAndGet();
            SEEN.add(order);
        }

        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("as asked");
            }
            return orders.get();
        }

        @Override
        public Integer captureState() {
            return orders.get();
        }

        @Override
        public void restoreState(Integer state) {
            orders.set(state);
        }
    }

    private void start(Class<?> listener) {
        SEEN.clear();
        FINISH.drainPermits();
        cluster = SupervisorCluster.builder()
                .nodes(2)
                .defaults(Defaults.V0_3)
                .database(Duration.ofSeconds(30))
                .classes(Boot.class, listener)
                .properties(
                        connection(),
                        "spring.artemis.mode=native",
                        "logging.level.org.apache=warn",
                        "destination=" + destination,
                        "spring.kafka.consumer.group-id=" + destination,
                        "spring.kafka.consumer.auto-offset-reset=earliest")
                .start();
    }

    @AfterEach
    void stop() {
        FINISH.release();
        if (cluster != null) {
            cluster.close();
        }
    }

    private ApplicationContext context(int node) {
        return cluster.node(node).applicationContext();
    }

    private void move(String child, int node) {
        DistributedSupervisor there = cluster.supervisor(node);
        there.operations().move(child, there.operations().local().node());
        await().until(() -> there.whereis(child)
                .filter(info ->
                        info.status() == ChildStatus.RUNNING && info.node().local())
                .isPresent());
    }

    private void sendOrders(int node) {
        IntStream.range(0, ORDERS).forEach(i -> send(context(node), "order-" + i));
    }

    @Test
    void oncePerClusterListensOnOneNodeAndStopsBeforeItStartsElsewhere() {
        start(desk());
        cluster.awaitRunning("desk");
        move("desk", 1);
        move("desk", 0);
        sendOrders(1);
        await().until(SEEN::size, size -> size >= ORDERS);
        assertThat(SEEN).hasSize(ORDERS).allMatch(order -> order.endsWith("node-0"));
        assertThat(containerIds(context(0))).hasSize(1);
        assertThat(containerIds(context(1))).isEmpty();

        SEEN.clear();
        send(context(1), "slow");
        await().until(() -> !SEEN.isEmpty());
        ApplicationContext staying = context(1);
        CompletableFuture<Void> stopped =
                CompletableFuture.runAsync(() -> cluster.stop(0), task -> new Thread(task).start());
        // longer than each of the containers waits by default
        await().during(Duration.ofSeconds(12)).until(() -> containerIds(staying).isEmpty());
        send(staying, "next");
        FINISH.release();
        stopped.join();

        await().until(() -> SEEN.size() >= 3);
        assertThat(SEEN).containsExactly("slow on node-0", "finished", "next on node-1");
    }

    @Test
    void listenerOfAChildEndsWithItsInstance(CapturedOutput output) {
        start(till());
        DistributedSupervisor supervisor = cluster.supervisor(0);
        supervisor.startChild(ChildSpec.of(till()).name("till"));
        assertThatThrownBy(() -> supervisor.call("till", "crash")).isInstanceOf(ChildInvocationException.class);
        assertThat(supervisor.<Integer>call("till", "count")).isZero();
        for (int node : new int[] {0, 1, 0}) {
            sendOrders(0);
            move("till", node);
        }
        sendOrders(0);

        await().until(() -> SEEN.size() >= 4 * ORDERS);
        assertThat(supervisor.<Integer>call("till", "count")).isEqualTo(4 * ORDERS);
        assertThat(containerIds(context(1))).isEmpty();
        supervisor.terminateChild("till");
        assertThat(containerIds(context(0))).isEmpty();
        assertThat(output).contains("bypasses the mailbox", "@OncePerCluster");
    }
}
