package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Children fail for longer than the default limit of restarts allows, because their provider is down. */
class LongOutageTest {

    private static final Duration SOON = Duration.ofMillis(5);
    private static final int LIMIT = RestartIntensity.DEFAULT.maxRestarts();

    private static final AtomicInteger failures = new AtomicInteger();
    private static final AtomicInteger polls = new AtomicInteger();
    private static volatile boolean down;
    private static volatile String onlyGoodNode = "";

    private Duration delay = SOON;

    private final TestDatabase database = new TestDatabase();
    private final TestCluster cluster = new TestCluster(builder -> database.serve(builder)
            .childType("poller", arguments -> new Poller())
            .onDemand(ChildSpec.of("poller").passivateAfter(Duration.ofHours(1)))
            .childType(Account.class)
            .childType("session", arguments -> new Session())
            .restartBackOff(new RestartBackOff(delay, 1, delay, 0, Duration.ofMinutes(1))));

    private static void askProvider() {
        if (down) {
            failures.incrementAndGet();
            throw new IllegalStateException("the provider is down");
        }
        polls.incrementAndGet();
    }

    private static final class Poller implements Child {

        @Override
        public void onStart(ChildContext context) {
            context.scheduleAtFixedRate(SOON, SOON, LongOutageTest::askProvider);
        }
    }

    @SupervisedEntity(value = "account", transactional = false)
    public static final class Account extends Session {}

    @Durable(false)
    public static class Session implements Child, Stateful<Integer> {

        private int balance;

        @Override
        public void onStart(ChildContext context) {
            if (!onlyGoodNode.isEmpty() && !context.node().id().equals(onlyGoodNode)) {
                failures.incrementAndGet();
                throw new IllegalStateException("this node lacks a setting");
            }
            askProvider();
        }

        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("as the test asks");
            }
            return ++balance;
        }

        @Override
        public Integer captureState() {
            return balance;
        }

        @Override
        public void restoreState(Integer state) {
            balance = state;
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
        down = false;
        onlyGoodNode = "";
        failures.set(0);
        polls.set(0);
    }

    private void awaitStatus(String name, ChildStatus status) {
        await().until(() -> cluster.first().whereis(name).orElseThrow().status() == status);
    }

    @ParameterizedTest
    @ValueSource(strings = {"prices", "poller:on-demand"})
    void aWorkerContinuesWhenItsProviderIsBack(String name) {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        down = true;
        supervisor.startChild(ChildSpec.of("poller").name(name));

        await().until(() -> failures.get() > 3 * LIMIT);
        down = false;

        await().until(() -> polls.get() > 0);
        assertThat(supervisor.operations().child(name).orElseThrow().restartsInWindow())
                .as("the times of restarts that its record keeps")
                .isEqualTo(LIMIT + 1);
    }

    @Test
    void anEntitySleepsAndItsNextCallFindsItsState() {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        supervisor.call("account:1", "add");
        down = true;

        var unused = CompletableFuture.runAsync(() -> supervisor.operations().restart("account:1"));
        await().until(() -> failures.get() > LIMIT);
        awaitStatus("account:1", ChildStatus.PASSIVE);
        down = false;

        assertThat(supervisor.<Integer>call("account:1", "add")).isEqualTo(2);
    }

    @Test
    void newEntitiesStartOnTheNodeThatWorks() {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        onlyGoodNode = cluster.nodes.get(0).id();
        cluster.add();
        await().until(cluster::partitionsSpread);

        assertThat(IntStream.range(0, 24).map(i -> supervisor.<Integer>call("account:" + i, "add")))
                .containsOnly(1);
        int firstFailures = failures.get();
        assertThat(firstFailures).isPositive();
        await("no move back for balance")
                .during(TestCluster.SWEEP.multipliedBy(4))
                .until(() -> failures.get() == firstFailures);
    }

    @Test
    void aNewEntityThatStartsNowhereFailsItsCallAfterTwoAttempts() {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        cluster.add();
        await().until(cluster::partitionsSpread);
        down = true;

        assertThatThrownBy(() -> supervisor.call("account:1", "add")).hasMessageContaining("the provider is down");
        assertThat(failures).hasValueBetween(1, 2);

        down = false;
        assertThat(supervisor.<Integer>call("account:1", "add")).isOne();
    }

    @ParameterizedTest
    @ValueSource(strings = {"account", "session"})
    void childrenThatCannotStartOnANewNodeReturnAndStay(String type) {
        DistributedSupervisor supervisor = cluster.add().supervisor();
        List<String> names =
                IntStream.range(0, 12).mapToObj(i -> type + ":" + i).toList();
        if (type.equals("session")) {
            names.forEach(name -> supervisor.startChild(ChildSpec.of(type).name(name)));
        }
        names.forEach(name -> supervisor.call(name, "add"));
        onlyGoodNode = cluster.nodes.get(0).id();

        cluster.add();
        await().until(() -> failures.get() > 0 && cluster.partitionsSpread());

        assertThat(names).map(name -> supervisor.<Integer>call(name, "add")).containsOnly(2);
        await().during(TestCluster.SWEEP.multipliedBy(4)).until(() -> failures.get() <= names.size());

        int beforeCrashes = failures.get();
        names.forEach(name ->
                assertThatThrownBy(() -> supervisor.call(name, "crash")).hasMessageContaining("as the test asks"));
        await().during(TestCluster.SWEEP.multipliedBy(4)).until(() -> failures.get() == beforeCrashes);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void bothAdvisedWaysEndTheWaitAfterAFailedStart(boolean stopsNode) {
        delay = Duration.ofHours(1);
        DistributedSupervisor supervisor = cluster.add().supervisor();
        supervisor.startChild(ChildSpec.of("session").name("prices"));
        supervisor.call("prices", "add");
        try (LogLines log = new LogLines()) {
            down = true;
            supervisor.operations().restart("prices");
            await().until(() -> !log.with("To end the wait, restart the child").isEmpty());
        }
        await().until(() ->
                supervisor.whereis("prices").orElseThrow().failures().size() == 2);
        down = false;

        if (stopsNode) {
            onlyGoodNode = cluster.add().id();
            supervisor.close();
        } else {
            supervisor.operations().restart("prices");
        }

        DistributedSupervisor last = cluster.nodes.get(cluster.nodes.size() - 1).supervisor();
        assertThat(last.<Integer>call("prices", "add")).isEqualTo(2);
    }

    @Test
    void aChosenLimitStillQuarantines() {
        down = true;
        cluster.add()
                .supervisor()
                .startChild(ChildSpec.of("poller").name("prices").intensity(LIMIT, Duration.ofHours(1)));

        awaitStatus("prices", ChildStatus.QUARANTINED);
    }
}
