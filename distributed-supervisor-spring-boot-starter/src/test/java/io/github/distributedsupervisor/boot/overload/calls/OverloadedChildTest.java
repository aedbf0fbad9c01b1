package io.github.distributedsupervisor.boot.overload.calls;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.transaction.annotation.Transactional;

/** A call that cannot finish in time fails before it runs, with the exception that says so. */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class OverloadedChildTest {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final Set<String> BEGUN = ConcurrentHashMap.newKeySet();
    private static volatile CompletableFuture<Boolean> released = new CompletableFuture<>();

    private final ExecutorService callers = Executors.newCachedThreadPool();
    private SupervisorCluster cluster;

    interface Desk {
        /** Waits until the test releases it if the time is negative. */
        void serve(String ticket, int millis);
    }

    @SupervisedChild(value = "worker", onDemand = true)
    static class Worker implements Desk, Child {
        @Override
        public void serve(String ticket, int millis) {
            work(ticket, millis);
        }
    }

    @SupervisedEntity(value = "plain", transactional = false)
    static class Plain extends EntityChild<Integer> implements Desk {
        Plain() {
            super(0);
        }

        @Override
        public void serve(String ticket, int millis) {
            work(ticket, millis);
            setState(state() + 1);
        }
    }

    @SupervisedEntity("transactional")
    static class InTransaction extends EntityChild<Integer> implements Desk {
        InTransaction() {
            super(0);
        }

        @Override
        @Transactional
        public void serve(String ticket, int millis) {
            work(ticket, millis);
            setState(state() + 1);
        }
    }

    @EnableAutoConfiguration
    static class Office {}

    private static void work(String ticket, int millis) {
        BEGUN.add(ticket);
        if (millis < 0) {
            released.join();
        } else {
            pause(millis);
        }
    }

    private static void pause(int millis) {
        new CompletableFuture<Boolean>()
                .completeOnTimeout(true, millis, MILLISECONDS)
                .join();
    }

    @BeforeAll
    void start() {
        List<String> properties = new ArrayList<>(Clusters.hasServer() ? Clusters.server() : Clusters.h2());
        properties.add("supervisor-test.database=application");
        properties.add("spring.datasource.hikari.maximum-pool-size=4");
        cluster = Clusters.start(Office.class, 2, properties);
    }

    @AfterAll
    void stop() {
        callers.shutdownNow();
        cluster.close();
    }

    @ParameterizedTest(name = "{0}, remote: {1}, {2} to {3} ms")
    @CsvSource({
        "transactional, false, 400, 400",
        "transactional, true, 50, 750",
        "plain, false, 50, 750",
        "plain, true, 400, 400",
        "worker, false, 400, 400",
        "worker, true, 50, 750"
    })
    void withTwiceItsCapacityACallSucceedsOrDoesNotRun(String type, boolean remote, int shortest, int longest) {
        Desk desk = desk(newChild(type), remote, TIMEOUT);
        Random random = new Random(1);
        List<String> tickets = Stream.generate(this::newTicket).limit(50).toList();
        List<CompletableFuture<Boolean>> served = new ArrayList<>();

        for (String ticket : tickets) {
            int millis = shortest + random.nextInt(longest - shortest + 1);
            served.add(CompletableFuture.supplyAsync(() -> isServed(desk, ticket, millis), callers));
            pause((shortest + longest) / 4);
        }

        List<Boolean> outcomes = served.stream().map(CompletableFuture::join).toList();
        assertThat(outcomes).isEqualTo(tickets.stream().map(BEGUN::contains).toList());
        assertThat(outcomes).contains(false).filteredOn(Boolean::booleanValue).hasSizeGreaterThan(20);
        assertThat(isServed(desk, newTicket(), 0)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"transactional, true", "plain, false", "worker, true"})
    void behindACallThatHangs(String type, boolean remote) {
        String child = newChild(type);
        released = new CompletableFuture<>();
        String first = newTicket();
        CompletableFuture<?> hanging = hang(child, first);
        await().until(() -> BEGUN.contains(first));

        assertRefusedUntilReleased(desk(child, remote, TIMEOUT), List.of(hanging));
    }

    @Test
    void whileOtherEntitiesHaveAllConnections() {
        String child = newChild("transactional");
        int host = cluster.awaitRunning(child).node();
        List<String> others = Stream.generate(() -> newChild("transactional"))
                .filter(other -> cluster.awaitRunning(other).node() == host)
                .limit(4)
                .toList();
        released = new CompletableFuture<>();
        List<String> tickets = Stream.generate(this::newTicket).limit(4).toList();
        List<CompletableFuture<?>> hanging = IntStream.range(0, 4)
                .<CompletableFuture<?>>mapToObj(i -> hang(others.get(i), tickets.get(i)))
                .toList();
        await().during(Duration.ofSeconds(2)).until(() -> tickets.stream().anyMatch(BEGUN::contains));

        assertRefusedUntilReleased(desk(child, true, TIMEOUT), hanging);
    }

    private void assertRefusedUntilReleased(Desk desk, List<CompletableFuture<?>> hanging) {
        String ticket = newTicket();
        try {
            assertThatExceptionOfType(ChildUnavailableException.class)
                    .isThrownBy(() -> desk.serve(ticket, 0))
                    .withMessageContainingAll("could no longer finish", "nothing was executed");
        } finally {
            released.complete(true);
        }

        hanging.forEach(CompletableFuture::join);
        assertThat(isServed(desk, newTicket(), 0)).isTrue();
        assertThat(BEGUN).doesNotContain(ticket);
    }

    private CompletableFuture<?> hang(String child, String ticket) {
        Desk patient = desk(child, false, Duration.ofMinutes(2));
        return CompletableFuture.runAsync(() -> patient.serve(ticket, -1), callers);
    }

    /** Any other exception fails the test. */
    private static boolean isServed(Desk desk, String ticket, int millis) {
        try {
            desk.serve(ticket, millis);
            return true;
        } catch (ChildUnavailableException e) {
            return false;
        }
    }

    private String newChild(String type) {
        String name = type + ":" + newTicket();
        cluster.nodes()
                .forEach(node -> node.supervisor().child(name, Desk.class).serve("first", 0));
        return name;
    }

    private Desk desk(String child, boolean remote, Duration timeout) {
        int host = cluster.awaitRunning(child).node();
        return cluster.supervisor(remote ? 1 - host : host)
                .ref(child)
                .timeout(timeout)
                .as(Desk.class);
    }

    private String newTicket() {
        return UUID.randomUUID().toString();
    }
}
