package io.github.distributedsupervisor.boot.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import com.hazelcast.map.IMap;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.boot.support.Carts.Cart;
import io.github.distributedsupervisor.boot.support.Carts.Content;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.StateNotReplacedException;
import io.github.distributedsupervisor.exception.StateNotReplacedException.Reason;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.SavedState;
import io.github.distributedsupervisor.operations.StateNode;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** States can be read, repaired and erased when the rows own the children. Each database must pass this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class SupportContract {

    @EnableAutoConfiguration
    static class Shop {}

    private SupervisorCluster shop;
    private JdbcTemplate jdbc;
    private DistributedSupervisor supervisor;
    private SupervisorOperations operations;

    private String id = "";
    private String name = "";
    private String address = "";

    /** The properties of the data source. */
    abstract List<String> database();

    @BeforeAll
    void start() {
        use(startShop());
    }

    private SupervisorCluster startShop() {
        String web = "spring.main.web-application-type";
        System.setProperty(web, "none"); // Spring Boot reads this before the properties of the cluster
        try {
            return SupervisorCluster.builder()
                    .nodes(2)
                    .classes(Shop.class)
                    .properties(Stream.concat(
                                    Stream.of(
                                            "supervisor-test.database=application",
                                            "distributed-supervisor.store.initialize-schema=always",
                                            "distributed-supervisor.cluster.name=shop-" + UUID.randomUUID(),
                                            "distributed-supervisor.sweep-interval=200ms",
                                            "distributed-supervisor.max-state-size=100KB",
                                            "distributed-supervisor.messages.max-attempts=1",
                                            "distributed-supervisor.call-timeout=60s"),
                                    database().stream())
                            .toArray(String[]::new))
                    .start();
        } finally {
            System.clearProperty(web);
        }
    }

    private void use(SupervisorCluster cluster) {
        shop = cluster;
        supervisor = cluster.supervisor();
        operations = supervisor.operations();
        jdbc = cluster.nodes().get(0).applicationContext().getBean(JdbcTemplate.class);
    }

    /** For a test that harms its nodes. */
    private void inOwnCluster(Runnable test) {
        SupervisorCluster shared = shop;
        try (SupervisorCluster own = startShop()) {
            use(own);
            test.run();
        } finally {
            use(shared);
        }
    }

    @AfterAll
    void stop() {
        shop.close();
    }

    @BeforeEach
    void newCustomer() {
        id = UUID.randomUUID().toString();
        name = "cart:" + id;
        address = "Elm Street " + UUID.randomUUID();
    }

    // ---- children

    private ChildSpec spec(String type) {
        name = type + ":" + id;
        return ChildSpec.of(type).name(name).intensity(0, Duration.ofMinutes(1));
    }

    private Cart filled(ChildSpec spec) {
        Cart cart = supervisor.startChild(spec).as(Cart.class);
        cart.deliverTo("key", address);
        return cart;
    }

    private Cart asleep(ChildSpec spec) {
        Cart cart = filled(spec.passivateAfter(Duration.ofMillis(50)));
        awaitStatus(ChildStatus.PASSIVE);
        return cart;
    }

    private Cart quarantined(ChildSpec spec) {
        Cart cart = filled(spec);
        assertThatThrownBy(() -> cart.crash("cannot deliver to " + address)).isInstanceOf(SupervisorException.class);
        awaitStatus(ChildStatus.QUARANTINED);
        return cart;
    }

    private void awaitStatus(ChildStatus status) {
        await().pollInterval(Duration.ofMillis(20))
                .untilAsserted(() -> assertThat(supervisor.whereis(name).map(ChildInfo::status))
                        .contains(status));
    }

    private SavedState state() {
        return operations.state(name).orElseThrow();
    }

    private Content delivered() {
        return new Content(List.of("delivery"), address, "4111-1111");
    }

    private List<HistoryEvent.Kind> history() {
        return operations.history(name).stream().map(HistoryEvent::kind).toList();
    }

    // ---- the bytes

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    /** All columns of some rows as text. */
    private String rows(String sql, Object... values) {
        List<String> cells = new ArrayList<>();
        for (Map<String, Object> row : jdbc.queryForList(sql, values)) {
            row.values().forEach(cell -> cells.add(cell instanceof byte[] bytes ? text(bytes) : String.valueOf(cell)));
        }
        return String.join("|", cells);
    }

    private String row() {
        return rows("select * from supervised_child where child_name = ?", name);
    }

    /** Leaves out the clusters of other tests, whose rows may not fit into the heap. */
    private String tables() {
        String ofShops = " where cluster_name like 'shop-%'";
        return rows("select * from supervised_child" + ofShops) + rows("select * from supervised_message" + ofShops);
    }

    private void changeRow(UnaryOperator<String> change) {
        byte[] content =
                jdbc.queryForObject("select content from supervised_child where child_name = ?", byte[].class, name);
        jdbc.update(
                "update supervised_child set content = ? where child_name = ?",
                change.apply(text(content)).getBytes(StandardCharsets.ISO_8859_1),
                name);
    }

    private String rings() {
        StringBuilder all = new StringBuilder();
        for (Object each : shop.nodes().get(0).hazelcast().getDistributedObjects()) {
            if (each instanceof Ringbuffer<?> ring) {
                long from = 0;
                for (long tail = ring.tailSequence(); from <= tail; ) {
                    var batch = ring.readManyAsync(from, 0, 1_000, null)
                            .toCompletableFuture()
                            .join();
                    batch.forEach(item -> all.append(text((byte[]) item)));
                    from = batch.getNextSequenceToReadFrom();
                }
            }
        }
        return all.toString();
    }

    private void assertErased() {
        assertThat(tables()).doesNotContain(address);
        shop.nodes().forEach(node -> {
            assertThat(node.supervisor().whereis(name)).isEmpty();
            assertThat(node.supervisor().localChildren()).doesNotContainKey(name);
            assertThat(node.supervisor().operations().state(name)).isEmpty();
            assertThat(node.supervisor().operations().history(name)).isEmpty();
            assertThat(node.supervisor().operations().history()).noneMatch(event -> name.equals(event.child()));
        });
    }

    // ---- reading

    @Test
    void readingNeitherWakesAChildNorChangesItsRow() {
        asleep(spec("cart").expireAfter(Duration.ofHours(1)));
        String before = row();

        for (int node = 0; node < 2; node++) {
            SavedState state = shop.supervisor(node).operations().state(name).orElseThrow();

            assertThat(state.value()).isEqualTo(delivered());
            assertThat(state.status()).isEqualTo(ChildStatus.PASSIVE);
            assertThat(state.stateVersion()).isEqualTo(1);
            assertThat(state.problem()).isNull();
            assertThat(String.valueOf(state.tree())).contains(address).doesNotContain("4111");
            assertThat(state.toString()).doesNotContain(address);
        }
        await().during(Duration.ofMillis(300)).until(() -> row().equals(before));
        assertThat(operations.state("cart:unknown")).isEmpty();
        assertThat(supervisor.whereis("cart:unknown")).isEmpty();
    }

    @Test
    void aChildExpiresAlthoughItIsReadButNotInQuarantine() {
        Cart kept = quarantined(spec("cart").expireAfter(Duration.ofSeconds(1)));
        String inQuarantine = name;
        newCustomer();
        asleep(spec("cart").expireAfter(Duration.ofSeconds(1)));

        await().until(() -> operations.state(name).isEmpty());

        name = inQuarantine;
        assertThat(state().status()).isEqualTo(ChildStatus.QUARANTINED);
        long released = System.nanoTime();
        supervisor.releaseFromQuarantine(name);
        await().until(() -> operations.state(name).isEmpty());
        assertThat(Duration.ofNanos(System.nanoTime() - released)).isGreaterThan(Duration.ofMillis(900));
        assertThat(kept.content().items()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "order"})
    void eachNodeReadsTheLastSaveOfARunningChild(String type) {
        Cart cart = filled(spec(type));
        cart.add("tea");

        shop.nodes()
                .forEach(node -> assertThat(node.supervisor()
                                .operations()
                                .state(name)
                                .orElseThrow()
                                .value())
                        .isEqualTo(new Content(List.of("delivery", "tea"), address, "4111-1111")));
    }

    @Test
    void aStateWhoseClassIsGoneCanBeReadAndReplaced() {
        Cart cart = asleep(spec("cart"));
        changeRow(content -> content.replace("Carts$Content", "Carts$Removed"));
        await().until(() -> state().problem() != null);

        assertThat(state().problem()).contains("does not have the class", "Carts$Removed");
        assertThat(state().tree().parts()).extracting(StateNode::name).containsExactly("address", "card", "items");
        assertThat(String.valueOf(state().tree())).doesNotContain(address, "4111");

        await().until(this::isOnlyInItsRow);
        supervisor.cast(name, "wake up");
        awaitStatus(ChildStatus.QUARANTINED);
        SavedState broken = state();
        SavedObject saved = (SavedObject) broken.value();
        operations.replaceState(
                name, broken.version(), new Content(saved.field("items"), saved.field("address"), saved.field("card")));
        supervisor.releaseFromQuarantine(name);

        assertThat(cart.content()).isEqualTo(delivered());
    }

    private boolean isOnlyInItsRow() {
        return shop.nodes().get(0).hazelcast().getDistributedObjects().stream()
                .noneMatch(each -> each instanceof IMap<?, ?> map && map.containsKey(name));
    }

    // ---- replacing

    @ParameterizedTest
    @ValueSource(strings = {"cart", "order"})
    void aQuarantinedChildContinuesFromTheNewStateWithItsReceipts(String type) {
        Cart cart = quarantined(spec(type));
        Content repaired = new Content(List.of("tea"), "Oak Lane", "5500");
        SavedState read = state();
        assertThat(read.value()).isEqualTo(delivered());

        shop.supervisor(1).operations().replaceState(name, read.version(), repaired);

        assertThat(row()).contains("Oak Lane", "QUARANTINED");
        assertRefused(Reason.CHANGED, read.version(), delivered(), "Read its state again");
        assertThat(supervisor.releaseFromQuarantine(name)).isTrue();
        assertThat(cart.deliverTo("key", address)).isEqualTo(address);
        assertThat(cart.content()).isEqualTo(repaired);
        await().untilAsserted(() -> assertThat(history())
                .startsWith(
                        HistoryEvent.Kind.RELEASED, HistoryEvent.Kind.STATE_REPLACED, HistoryEvent.Kind.QUARANTINED));
        assertThat(rings()).contains(name).doesNotContain("Oak Lane");
        assertRefused(Reason.NOT_QUARANTINED, state().version(), delivered(), "RUNNING");
    }

    private void assertRefused(Reason reason, String version, Object state, String cause) {
        String before = row();
        assertThatThrownBy(() -> operations.replaceState(name, version, state))
                .isInstanceOfSatisfying(
                        StateNotReplacedException.class,
                        e -> assertThat(e.reason()).isEqualTo(reason))
                .hasMessageContainingAll(name, cause);
        assertThat(row()).isEqualTo(before);
    }

    @Test
    @SuppressWarnings("unchecked") // as after a wrong cast
    void aStateThatTheChildCannotTakeIsRefusedAndLosesNothing() {
        Cart cart = quarantined(spec("cart"));
        String version = state().version();

        assertRefused(Reason.UNFIT, version, "text", "a java.lang.String, which a " + Content.class.getName());
        assertRefused(Reason.UNFIT, version, List.of(delivered()), "cannot hold");
        assertRefused(Reason.UNFIT, version, new Content(List.of("forbidden"), "", ""), "a forbidden item");
        assertRefused(
                Reason.UNFIT, version, new Content((List<String>) (List<?>) List.of(new Thread()), "", ""), "Thread");
        assertRefused(Reason.UNFIT, version, new Content(List.of(), "x".repeat(200_000), ""), "bytes");
        assertRefused(Reason.UNFIT, version, new SavedObject("Content", Map.of()), "SavedObject");
        assertRefused(Reason.CHANGED, "nonsense", delivered(), "changed");
        assertThatThrownBy(() -> operations.replaceState("cart:unknown", version, delivered()))
                .isInstanceOf(ChildNotFoundException.class);

        supervisor.releaseFromQuarantine(name);
        assertThat(cart.content()).isEqualTo(delivered());
    }

    @Test
    void ofTwoReplacementsOfOneVersionOnlyOneSucceeds() {
        quarantined(spec("cart"));
        for (int round = 0; round < 5; round++) {
            String version = state().version();
            List<CompletableFuture<String>> attempts = Stream.of(0, 1)
                    .map(node -> CompletableFuture.supplyAsync(
                                    () -> {
                                        Content mine = new Content(List.of(), "from " + node, "");
                                        shop.supervisor(node).operations().replaceState(name, version, mine);
                                        return mine.address();
                                    },
                                    task -> new Thread(task).start())
                            .exceptionally(failure -> ((StateNotReplacedException) failure.getCause())
                                    .reason()
                                    .name()))
                    .toList();

            assertThat(attempts.stream().map(CompletableFuture::join).toList())
                    .containsExactlyInAnyOrder("CHANGED", ((Content) state().value()).address());
        }
    }

    @Test
    void aReplacementGetsTheStateVersionOfTodaysClass() {
        supervisor.startChild(spec("plain").passivateAfter(Duration.ofMillis(50)));
        awaitStatus(ChildStatus.PASSIVE);
        Carts.PlainChild.version = 2;
        try {
            supervisor.cast(name, "wake up"); // it has no upgradeState
            awaitStatus(ChildStatus.QUARANTINED);
            assertThat(state().stateVersion()).isEqualTo(1);
            assertRefused(Reason.UNFIT, state().version(), List.of(1), "java.lang.Integer");

            operations.replaceState(name, state().version(), List.of("new"));

            assertThat(state().stateVersion()).isEqualTo(2);
            supervisor.releaseFromQuarantine(name);
            assertThat(supervisor.<List<String>>call(name, "lines")).containsExactly("new");
            supervisor.terminateChild(name);
        } finally {
            Carts.PlainChild.version = 1;
        }
    }

    // ---- personal data

    @ParameterizedTest
    @ValueSource(strings = {"wallet", "purse"})
    void aDurableChildKeepsNothingOfItsEarlierStateVersion(String type) {
        Carts.WalletChild.deployed = 1;
        Cart cart = asleep(spec(type));
        assertThat(row()).contains("4111-1111");

        Carts.WalletChild.deployed = 2;
        cart.add("book");

        assertThat(row()).contains("book").doesNotContain("4111-1111");

        // after a rollback, upgradeState must not discard a newer state that today's classes cannot take
        awaitStatus(ChildStatus.PASSIVE);
        changeRow(row -> row.replace("Carts$Content", "Carts$Unknown"));
        Carts.WalletChild.deployed = 1;
        await().until(() -> state().problem() != null);
        supervisor.cast(name, "wake up");
        awaitStatus(ChildStatus.QUARANTINED);
        assertThat(row()).contains("book");

        operations.replaceState(name, state().version(), new Content(List.of("pen"), "", ""));
        assertThat(row()).contains("pen").doesNotContain("book");
        operations.purge(name);
    }

    @Test
    void aFailedMessageHidesItsMarkedParameters() {
        name = "order:" + id;
        supervisor.messages().to("order", id, Cart.class).charge(250, "4111-1111", "987");
        try {
            await().until(() -> operations.messages().backlog().deadLetters() == 1);

            assertThat(operations.messages().failed(1).get(0).arguments()).isEqualTo("[250, (hidden), (hidden)]");
        } finally {
            operations.purge(name);
        }
    }

    // ---- purging

    @ParameterizedTest
    @ValueSource(
            strings = {
                "running",
                "asleep",
                "quarantined",
                "terminated",
                "checked out",
                "damaged asleep",
                "damaged running",
                "damaged ended"
            })
    void purgeLeavesNothingOfAChildThatIs(String status) {
        for (String type : List.of("cart", "order")) {
            newCustomer();
            Cart cart = status.endsWith("asleep")
                    ? asleep(spec(type))
                    : status.equals("quarantined") ? quarantined(spec(type)) : filled(spec(type));
            if (status.equals("terminated") || status.endsWith("ended")) {
                supervisor.terminateChild(name);
            } else if (status.equals("checked out")) {
                assertThat(List.of(cart.checkOut("last"), cart.checkOut("last")))
                        .containsOnly(address);
            }
            if (status.startsWith("damaged")) {
                changeRow(content -> content.substring(0, content.length() - 5));
                await().until(() -> state().status() == ChildStatus.UNREADABLE);
                assertThat(state().problem()).contains("cannot be read");
            }
            assertThat(row()).contains(address);

            assertThat(shop.supervisor(type.length() % 2).operations().purge(name))
                    .isTrue();

            assertErased();
            assertThat(row()).contains("REMOVED");
            assertThat(operations.purge(name)).isFalse();
            assertThat(cart.content()).isEqualTo(new Content(List.of(), "", "4111-1111"));
            assertThat(cart.deliverTo("key", "Oak Lane")).isEqualTo("Oak Lane");
            assertThat(cart.checkOut("last")).isEqualTo("Oak Lane");
        }
    }

    /** The sweeps find such a row when its reminder is due, and put it off. */
    @ParameterizedTest
    @ValueSource(strings = {"gone", "damaged"})
    @Tag("slow")
    void purgeErasesAnOverdueChildThatCannotWake(String fault) {
        Cart cart = filled(spec("cart").passivateAfter(Duration.ofMillis(500)));
        cart.remindIn(Duration.ofSeconds(6));
        awaitStatus(ChildStatus.PASSIVE);
        await().until(this::isOnlyInItsRow);
        changeRow(content -> fault.equals("gone")
                ? content.replaceFirst("cart(?!:)", "gone")
                : content.substring(0, content.length() - 5));
        jdbc.update("update supervised_child set child_type = 'gone' where child_name = ?", name);
        String due = "select due_at from supervised_child where child_name = ?";
        String planned = rows(due, name);
        await().until(() -> !rows(due, name).equals(planned));
        assertThat(row()).contains(address);
        assertThat(state().value()).isEqualTo(fault.equals("gone") ? delivered() : null);

        assertThat(operations.purge(name)).isTrue();

        assertErased();
        assertThat(cart.deliverTo("key", "Oak Lane")).isEqualTo("Oak Lane");
    }

    @Test
    @Tag("slow")
    void aPurgeWaitsForALockedRow() {
        asleep(spec("cart"));
        CompletableFuture<Boolean> purged = new TransactionTemplate(new JdbcTransactionManager(jdbc.getDataSource()))
                .execute(status -> {
                    rows("select child_name from supervised_child where child_name = ? for update", name);
                    CompletableFuture<Boolean> waiting = CompletableFuture.supplyAsync(
                            () -> operations.purge(name), task -> new Thread(task).start());
                    await().during(Duration.ofSeconds(1)).until(() -> !waiting.isDone());
                    return waiting;
                });

        assertThat(purged.join()).isTrue();
        assertErased();
    }

    @Test
    void purgeOfAnUnknownNameWritesNothing() {
        assertThat(operations.purge(name)).isFalse();
        assertThat(row()).isEmpty();
    }

    @Test
    void purgeDeletesAllMessagesOfOneReceiver() {
        name = "order:" + id;
        Cart messages = supervisor.messages().to("order", id, Cart.class);
        messages.pay(delivered());
        messages.add(address);
        supervisor
                .messages()
                .after(Duration.ofHours(1))
                .to("order", id, Cart.class)
                .add(address);
        supervisor
                .messages()
                .after(Duration.ofHours(1))
                .to("order", id + "2", Cart.class)
                .add("of " + id);
        await().until(() -> operations.messages().backlog().deadLetters() == 1);
        FailedMessage dead = operations.messages().failed(1).get(0);
        assertThat(dead.arguments()).isEqualTo("[Content[items=[delivery], address=" + address + ", card=(hidden)]]");
        jdbc.update(
                "insert into supervised_message (cluster_name, supervisor_name, receiver, due_at, retry_at, due_since, failure, content)"
                        + " select cluster_name, supervisor_name, receiver, -1, -1, due_since, 'refused', content"
                        + " from supervised_message where id = ?",
                dead.id());

        assertThat(operations.purge(name)).isTrue();

        assertThat(rows("select * from supervised_message"))
                .contains("of " + id)
                .doesNotContain(name + "|");
        await().during(Duration.ofMillis(500)).untilAsserted(this::assertErased);
        assertThat(operations.purge(name + "2")).as("it has only a message").isTrue();
        assertThat(tables()).doesNotContain("of " + id);
    }

    @Test
    void purgeErasesTheHistoryOfOneChildOnly() {
        quarantined(spec("cart"));
        await().until(() -> history().contains(HistoryEvent.Kind.QUARANTINED));
        String other = name;
        List<HistoryEvent> ofOther = operations.history(other);
        newCustomer();
        Cart cart = quarantined(spec("cart"));
        await().until(() -> history().contains(HistoryEvent.Kind.QUARANTINED));
        assertThat(rings()).contains(name, address);
        supervisor.releaseFromQuarantine(name);
        cart.add("its last events are not written yet");

        operations.purge(name);

        await().during(Duration.ofMillis(1_200)).untilAsserted(this::assertErased);
        await().untilAsserted(() -> assertThat(rings()).doesNotContain(name, address));
        await().untilAsserted(() -> assertThat(operations.history(other)).isEqualTo(ofOther));
        assertThat(operations.history()).containsAll(ofOther);
        cart.add("for a new child");
        await().untilAsserted(() -> assertThat(history()).containsExactly(HistoryEvent.Kind.STARTED));
    }

    @Test
    @Tag("slow")
    void whileCallsGoOnAPurgeErasesTheReceiptsOrSaysWhyNot() {
        Cart cart = filled(spec("order"));
        AtomicBoolean calls = new AtomicBoolean(true);
        Runnable caller = () -> {
            while (calls.get()) {
                cart.deliverTo(UUID.randomUUID().toString(), "Oak Lane");
            }
        };
        List<CompletableFuture<Void>> callers = Stream.generate(
                        () -> CompletableFuture.runAsync(caller, task -> new Thread(task).start()))
                .limit(2)
                .toList();
        await().until(() -> cart.content().items().size() > 10);

        Throwable refusal = catchThrowable(() -> operations.purge(name));
        calls.set(false);
        callers.forEach(CompletableFuture::join);

        if (refusal != null) {
            assertThat(refusal).isInstanceOf(ChildUnavailableException.class).hasMessageContaining("Stop sending");
            operations.purge(name);
        }
        assertThat(tables()).doesNotContain(address);
        assertThat(cart.deliverTo("key", "Oak Lane")).isEqualTo("Oak Lane");
    }

    @Test
    @Tag("slow")
    void aHostThatWasCutOffDoesNotBringAPurgedChildBack() {
        inOwnCluster(() -> {
            asleep(spec("cart"));
            changeRow(content -> content.substring(0, content.length() - 5));
            String damaged = name;
            List<String> names = new ArrayList<>();
            List<String> addresses = new ArrayList<>();
            for (int node = 0; node < 2; node++) {
                newCustomer();
                filled(spec("cart").preferredNode(shop.node(node).name()));
                await().until(() -> history().contains(HistoryEvent.Kind.STARTED));
                names.add(name);
                addresses.add(address);
            }
            shop.partition(1);
            await().until(() -> isOutside(0) != isOutside(1));
            int stale = isOutside(0) ? 0 : 1;
            name = names.get(stale);
            address = addresses.get(stale);

            assertThat(shop.supervisor(1 - stale).operations().purge(name)).isTrue();
            assertThat(shop.supervisor(1 - stale).operations().purge(damaged)).isTrue();
            shop.heal();
            shop.awaitSettled();

            await().during(Duration.ofSeconds(4)).untilAsserted(this::assertErased);
            await().untilAsserted(() -> assertThat(rings()).doesNotContain(name));
        });
    }

    private boolean isOutside(int node) {
        return shop.supervisor(node).operations().role().orElseThrow().kind() == NodeRole.Kind.STANDBY;
    }

    // ---- temporary children

    @Test
    @Tag("slow")
    void aTemporaryChildReturnsAfterAStopOfAllNodesUnlessItRanOnTheLastOne() {
        inOwnCluster(() -> {
            asleep(spec("cart").restart(Restart.TEMPORARY));
            String slept = name;
            Content content = delivered();
            filled(spec("order")
                    .restart(Restart.TEMPORARY)
                    .requiredNode(shop.node(0).name()));
            String handedOff = name;
            newCustomer();
            filled(spec("cart").restart(Restart.TEMPORARY));

            shop.stop(0);
            shop.stop(1);
            shop.start(0);
            shop.awaitSettled();
            use(shop);

            assertThat(supervisor.child(slept, Cart.class).content()).isEqualTo(content);
            assertThat(supervisor.child(handedOff, Cart.class).content()).isEqualTo(content);
            assertThat(supervisor.whereis(name)).isEmpty();
        });
    }
}
