package io.github.distributedsupervisor.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.SmartLifecycle;

/** What must hold for the listeners of each broker, on two nodes in the database mode. */
abstract class ListenerContract {

    static final List<String> SEEN = new CopyOnWriteArrayList<>();
    static final Semaphore FINISH = new Semaphore(0);
    static final int ORDERS = 100;

    /** Longer than the supervisor needs to replace a container. */
    static final Duration QUIET = Duration.ofSeconds(3);

    /** The queue or topic of this test. */
    final String destination = "orders-" + UUID.randomUUID();

    /** Further properties of the nodes. */
    final List<String> properties = new ArrayList<>();

    SupervisorCluster cluster;

    abstract String connection();

    abstract Class<? extends Desk> desk();

    abstract void send(ApplicationContext context, String order);

    abstract Set<String> containerIds(ApplicationContext context);

    abstract SmartLifecycle container(ApplicationContext context, String id);

    @EnableAutoConfiguration
    static class Boot {}

    /** A bean whose subclass listens with {@code @OncePerCluster("desk")}. */
    static class Desk {
        @Value("${distributed-supervisor.node-name}")
        String node;

        @Value("${slowly:false}")
        boolean slowly;

        void take(String order) {
            SEEN.add(order + " on " + node);
            if (order.equals("slow")) {
                FINISH.acquireUninterruptibly();
                SEEN.add("finished");
            }
            if (order.startsWith("order-") && slowly) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
    }

    /** Starts two nodes with these beans. */
    void start(Class<?>... beans) {
        SEEN.clear();
        FINISH.drainPermits();
        properties.addAll(List.of(
                connection(),
                "spring.artemis.mode=native",
                "logging.level.org.apache=warn",
                "destination=" + destination,
                "spring.kafka.consumer.group-id=" + destination,
                "spring.kafka.consumer.auto-offset-reset=earliest"));
        cluster = SupervisorCluster.builder()
                .nodes(2)
                .database(Duration.ofSeconds(30))
                .classes(Stream.concat(Stream.of(Boot.class), Stream.of(beans)).toArray(Class<?>[]::new))
                .properties(properties.toArray(String[]::new))
                .start();
    }

    @AfterEach
    void stop() {
        FINISH.release(ORDERS);
        if (cluster != null) {
            // close() would kill the nodes, and their contexts would wait in vain for the listeners to stop
            try (SupervisorCluster ending = cluster) {
                ending.nodes().forEach(node -> ending.stop(node.index()));
            }
        }
    }

    ApplicationContext context(int node) {
        return cluster.node(node).applicationContext();
    }

    void move(String child, int node) {
        DistributedSupervisor there = cluster.supervisor(node);
        there.operations().move(child, there.operations().local().node());
        await().until(() -> there.whereis(child)
                .filter(info ->
                        info.status() == ChildStatus.RUNNING && info.node().local())
                .isPresent());
    }

    void sendOrders(int node) {
        IntStream.range(0, ORDERS).forEach(i -> send(context(node), "order-" + i));
    }

    /** Starts the desk on node 0, and waits until it has taken an order. */
    void startDesk(Class<?>... beans) {
        start(beans);
        cluster.awaitRunning("desk");
        move("desk", 0);
        awaitTaken("first", 0);
        SEEN.clear();
    }

    void awaitTaken(String order, int node) {
        send(context(node), order);
        await().until(() -> SEEN.contains(order + " on node-" + node));
    }

    SmartLifecycle onlyContainer(int node) {
        return container(context(node), containerIds(context(node)).iterator().next());
    }

    List<ChildFailure> failures(String child) {
        return cluster.supervisor(0).whereis(child).orElseThrow().failures();
    }

    void awaitCrash(String child, String cause) {
        await().untilAsserted(() -> assertThat(failures(child))
                .anySatisfy(failure -> assertThat(failure.message()).contains("The listener '", cause)));
    }

    static CompletableFuture<Void> inBackground(Runnable action) {
        return CompletableFuture.runAsync(action, task -> new Thread(task).start());
    }

    @Test
    void idleListenerMovesAndItsNodeStopsWithoutAnotherMessage() {
        startDesk(desk());

        move("desk", 1);
        awaitTaken("second", 1);
        assertThat(inBackground(() -> cluster.stop(1))).succeedsWithin(Duration.ofSeconds(15));

        awaitTaken("third", 0);
        assertThat(SEEN).containsExactly("second on node-1", "third on node-0");
    }

    @Test
    void busyListenerMovesWithoutLosingOrRepeatingAMessage() {
        properties.add("slowly=true");
        startDesk(desk());
        sendOrders(0);
        await().until(() -> SEEN.size() >= 5);

        move("desk", 1);

        await().until(() -> SEEN.size() >= ORDERS);
        assertThat(SEEN.stream().map(line -> line.substring(0, line.indexOf(' '))))
                .containsExactlyInAnyOrderElementsOf(
                        IntStream.range(0, ORDERS).mapToObj(i -> "order-" + i).toList());
        assertThat(SEEN.stream().map(line -> line.substring(line.indexOf(' ')))).isSorted();
    }

    @Test
    void applicationCanStopAndStartTheContainer() {
        startDesk(desk());
        SmartLifecycle container = onlyContainer(0);

        container.stop();

        await().during(QUIET).until(() -> !onlyContainer(0).isRunning());
        container.start();
        awaitTaken("second", 0);
        assertThat(onlyContainer(0)).isSameAs(container);
        assertThat(failures("desk")).isEmpty();
    }

    @Test
    void moveWaitsForTheMessageOfAContainerThatTheApplicationHasStopped() {
        startDesk(desk());
        awaitTaken("slow", 0);
        SmartLifecycle container = onlyContainer(0);
        var stopping = inBackground(() -> container.stop(() -> {}));
        await().until(() -> !container.isRunning());

        var moved = inBackground(() -> move("desk", 1));

        await().during(QUIET).until(() -> containerIds(context(1)).isEmpty());
        FINISH.release(2); // the broker may deliver it again
        stopping.join();
        moved.join();
        awaitTaken("next", 1);
    }

    @Test
    void containerThatHasMovedCannotBeStartedAgain() {
        startDesk(desk());
        SmartLifecycle former = onlyContainer(0);
        move("desk", 1);
        awaitTaken("second", 1);
        onlyContainer(1).stop();

        former.start();
        send(context(0), "third");

        await().during(QUIET.multipliedBy(2)).until(() -> SEEN.size() == 1);
        onlyContainer(1).start();
        await().until(() -> SEEN.contains("third on node-1"));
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
        CompletableFuture<Void> stopped = inBackground(() -> cluster.stop(0));
        // longer than each of the containers waits by default
        await().during(Duration.ofSeconds(12)).until(() -> containerIds(staying).isEmpty());
        send(staying, "next");
        FINISH.release();
        stopped.join();

        await().until(() -> SEEN.size() >= 3);
        assertThat(SEEN).containsExactly("slow on node-0", "finished", "next on node-1");
    }
}
