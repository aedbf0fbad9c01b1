package io.github.distributedsupervisor.test.entities;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OnceUnsupportedException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.ClusterConfigurer;
import io.github.distributedsupervisor.test.SupervisorCluster;
import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Entities on two nodes in the database mode. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class EntitiesTest {

    private static final Duration BRIEF = Duration.ofMillis(100);

    private SupervisorCluster cluster;

    SupervisorClusterBuilder builder() {
        return withRecordsInMemory().database(Duration.ofMinutes(1));
    }

    boolean hasDatabase() {
        return true;
    }

    static SupervisorClusterBuilder withRecordsInMemory() {
        return SupervisorCluster.builder()
                .nodes(2)
                .childTypes(List.of(CartChild.class, VolatileCart.class))
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor
                                .sweepInterval(BRIEF)
                                .callTimeout(Duration.ofSeconds(40))
                                .maxReceiptsSize(4_000)
                                .childType("brief", arguments -> new CartChild())
                                .onDemand(ChildSpec.of("brief").expireAfter(BRIEF));
                    }
                });
    }

    @BeforeAll
    void start() {
        cluster = builder().start();
    }

    @AfterAll
    void stop() {
        try {
            cluster.verify();
        } finally {
            cluster.close();
        }
    }

    private Cart cart(int node, String id) {
        return cluster.supervisor(node).entity("cart", id, Cart.class);
    }

    private Cart existing(int node, String id) {
        return cluster.supervisor(node).existingEntity("cart", id, Cart.class);
    }

    @Test
    void onlyAnAnnotatedCallIsRepeated() {
        for (int node = 0; node < 2; node++) {
            cluster.loseAnswers("cart:lost", 3);
            assertThat(cart(node, "lost").add("a")).isEqualTo(node + 1);
        }
        cluster.loseAnswers("cart:lost", 1);
        assertThatThrownBy(() -> cart(0, "lost").addPlainly("a")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(cart(0, "lost").articles()).hasSize(3);
    }

    @Test
    void repeatedCallsKeepTheirOrderAndLeaveNoReceipts() {
        for (int round = 0; round < 6; round++) {
            Cart cart = cart(round % 2, "many");
            cluster.loseAnswers("cart:many", 7);
            List<CompletableFuture<Integer>> answers =
                    IntStream.range(0, 30).mapToObj(i -> cart.addAsync("a")).toList();
            assertThat(answers.stream().map(CompletableFuture::join))
                    .isSorted()
                    .doesNotHaveDuplicates()
                    .endsWith(30 * round + 30);
        }
    }

    @Test
    void otherNodeRepeatsAKeyAfterTheTimeout() throws Exception {
        cart(0, "key").articles();
        Cart hasty = cluster.supervisor(0)
                .ref("cart:key")
                .timeout(Duration.ofMillis(300))
                .as(Cart.class);
        cluster.loseAnswers("cart:key", Integer.MAX_VALUE);
        assertThatThrownBy(() -> hasty.addAll("k", Set.of("a")))
                .isInstanceOfAny(OutcomeUnknownException.class, ChildCallTimeoutException.class);
        cluster.loseAnswers("cart:key", 0);
        assertThat(cart(1, "key").addAll("k", Set.of("a"))).isEqualTo(1);
    }

    @Test
    void onlyAChildWithoutADatabaseRefusesNewKeysAndNoneForgetsOne() throws Exception {
        Cart cart = cart(0, "full");
        for (int i = 0; i < 100; i++) {
            cart.addAll("k" + i, Set.of("a"));
        }
        if (hasDatabase()) {
            assertThat(cart.addAll("more", Set.of())).isEqualTo(100);
        } else {
            assertThatThrownBy(() -> cart.addAll("more", Set.of("a")))
                    .isInstanceOf(MailboxFullException.class)
                    .hasMessageContaining("max-receipts-size");
        }
        assertThat(cart.addAll("k0", Set.of("a"))).isEqualTo(1);
        assertThat(cart.articles()).hasSize(100);

        cluster.loseAnswers("cart:full", 1);
        assertThat(cart.add("a")).as("a call with @Once").isEqualTo(101);
        assertThat(cart.addForAnHour(null))
                .as("a call without its optional key")
                .isEqualTo(102);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ask", "add-and-ask", "end-and-ask"})
    void refusalForNowLeavesTheKeyFreeAndNoEffect(String action) {
        cart(0, action).add("a");
        long first =
                cluster.supervisor().whereis("cart:" + action).orElseThrow().incarnation();
        VolatileCart.PROVIDER_IS_DOWN.set(true);
        try {
            for (int i = 0; i < 12; i++) { // more often than a child may crash
                assertThatThrownBy(existing(i % 2, action).addAnd("k", action)::join)
                        .cause()
                        .isInstanceOf(RetryLaterException.class)
                        .hasMessage("the provider is down");
            }
        } finally {
            VolatileCart.PROVIDER_IS_DOWN.set(false);
        }
        assertThat(existing(0, action).articles()).containsExactly("a");
        if (action.equals("ask")) {
            assertThat(cluster.supervisor().whereis("cart:ask").orElseThrow().incarnation())
                    .isEqualTo(first);
        }
        for (int node = 0; node < 2; node++) {
            assertThat(existing(node, action).addAnd("k", action).join()).isEqualTo(action);
        }
        if (!action.startsWith("end")) {
            assertThat(existing(0, action).articles()).containsExactly("a", action);
        }
    }

    @Test
    void receiptsOutliveTheChild() {
        cart(0, "paid").add("a");
        assertThat(cart(0, "paid").checkOut("k")).containsExactly("a");
        assertThat(existing(1, "paid").checkOut("k")).containsExactly("a");
        assertThatThrownBy(() -> existing(1, "paid").checkOut("other")).isInstanceOf(ChildNotFoundException.class);
        assertThat(cart(1, "paid").add("b")).isEqualTo(1);
        assertThat(cart(1, "paid").checkOut("k")).containsExactly("a");
        cluster.loseAnswers("cart:paid", 1);
        assertThat(existing(0, "paid").abandon()).isEqualTo(1);
    }

    @Test
    void childThatDoesNotStartOnDemandAnswersAfterItsEnd() {
        Cart cart = cluster.supervisor()
                .startChild(ChildSpec.of("cart").name("single"))
                .as(Cart.class);
        cart.add("a");
        cluster.loseAnswers("single", 1);
        assertThat(cart.checkOut("k")).containsExactly("a");
        assertThat(cart.checkOut("k")).containsExactly("a");
    }

    @ParameterizedTest
    @Tag("slow")
    @ValueSource(strings = {"blocking", "checked", "future", "end-future", "end-deaf"})
    void callThatAStopCutsShortIsRepeated(String how) throws InterruptedException {
        DistributedSupervisor supervisor = cluster.supervisor();
        Cart cart = supervisor
                .startChild(ChildSpec.of("cart")
                        .name(how)
                        .shutdown(Shutdown.timeout(Duration.ofMillis(300)))
                        .requiredNode("node-1"))
                .as(Cart.class);
        CompletableFuture<String> answer = cart.addAnd(
                "k", how + " in " + supervisor.whereis(how).orElseThrow().incarnation());
        assertThat(VolatileCart.HANGS.tryAcquire(1, TimeUnit.MINUTES)).isTrue();
        supervisor.operations().restart(how);
        assertThat(answer.join()).startsWith(how);
        if (how.startsWith("end")) {
            assertThatThrownBy(cart::articles).isInstanceOf(ChildNotFoundException.class);
        } else {
            assertThat(cart.articles()).hasSize(1);
        }
    }

    @Test
    void endInOnStartDeclinesTheStart() {
        assertThatThrownBy(cart(0, "stillborn")::articles).hasMessageContaining("terminated itself in onStart");
    }

    @Test
    @Tag("slow")
    void tombstoneAnswersOnlyWhenItIsStored() {
        assumeTrue(hasDatabase());
        Cart cart = cluster.supervisor()
                .startChild(ChildSpec.of("cart").name("unstored").shutdown(Shutdown.timeout(Duration.ofMillis(300))))
                .as(Cart.class);
        cart.add("a");
        cluster.database().makeUnavailable();
        CompletableFuture<String> answer = cart.addAnd("k", "end");
        try {
            await().during(Duration.ofSeconds(4)).until(() -> !answer.isDone());
        } finally {
            cluster.database().makeAvailable();
        }
        assertThat(answer.join()).isEqualTo("end");
        cluster.awaitSettled();
    }

    @Test
    void receiptsSurviveATerminationFromOutside() throws Exception {
        cart(0, "ended").addAll("k", Set.of("a"));
        cluster.supervisor().terminateChild("cart:ended");
        assertThat(cart(1, "ended").addAll("k", Set.of("a"))).isEqualTo(1);
        assertThat(cart(1, "ended").articles()).isEmpty();
    }

    @Test
    void nameIsFreeWhenTheLastAnswerArrives() {
        for (int i = 0; i < 6; i++) {
            ChildRef child = cluster.supervisor(i % 2)
                    .startChild(ChildSpec.of("volatile").name("again"));
            child.as(Cart.class).addPlainly("a");
            assertThat(child.<Integer>call("end")).isEqualTo(1);
        }
    }

    @Test
    void referenceToAnExistingChildCreatesNone() {
        ChildRef unknown = cluster.supervisor().ref("cart:unknown").existing().timeout(Duration.ofMinutes(1));
        unknown.cast("a");
        assertThat(unknown.send("a")).isFalse();
        assertThatThrownBy(() -> unknown.call("a")).isInstanceOf(ChildNotFoundException.class);
        assertThatThrownBy(() -> unknown.as(Cart.class).add("a")).isInstanceOf(ChildNotFoundException.class);
        assertThat(cluster.supervisor().whereis("cart:unknown")).isEmpty();

        CompletableFuture<Integer> before = existing(0, "unknown").addAsync("a");
        assertThat(cart(0, "unknown").add("b")).isEqualTo(1);
        assertThatThrownBy(before::join).hasCauseInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void referenceToAnExistingChildWakesIt() {
        cluster.supervisor().startChild(ChildSpec.of("cart").name("cart:asleep").passivateAfter(BRIEF));
        cart(0, "asleep").add("a");
        await().until(() ->
                cluster.supervisor().whereis("cart:asleep").orElseThrow().node() == null);
        assertThat(existing(1, "asleep").articles()).containsExactly("a");
    }

    @Test
    void expiredChildLeavesOnlyItsReceipts() throws Exception {
        Cart cart = cluster.supervisor().entity("brief", "large", Cart.class);
        Set<String> large = Set.of("a".repeat(5_000));
        cart.addAll("k", large);
        await().until(() -> cluster.supervisor().whereis("brief:large").isEmpty());
        assertThat(cart.addAll("k", large)).isEqualTo(1);
        assertThat(cart.articles()).isEmpty();
    }

    @Test
    void eachIdHasItsOwnChild() {
        for (String id : List.of(
                "living room",
                "living+room",
                "living%20room",
                "living~20room",
                "Living room",
                "living room ",
                "a/b",
                "😀".repeat(32))) {
            assertThat(cart(0, id).add("a")).isEqualTo(1);
            assertThat(existing(1, id).id()).isEqualTo(id);
        }
    }

    @Test
    @Tag("slow")
    void callThatMeetsTheExpirySeesTheWholeChildOrANewOne() throws Exception {
        Random random = new Random(1);
        int[] sizes = new int[60];
        int renewed = 0;
        for (int call = 0; call < 1_000; call++) {
            int id = random.nextInt(sizes.length);
            int size = cluster.supervisor(call % 2)
                    .entity("brief", "race-" + id, Cart.class)
                    .add("a");
            assertThat(size).isIn(1, sizes[id] + 1);
            renewed += size <= sizes[id] ? 1 : 0;
            sizes[id] = size;
            Thread.sleep(3);
        }
        assertThat(renewed).isBetween(10, 930);
    }

    @Test
    @Tag("slow")
    void endIsNotAnsweredBeforeItIsSavedAndSurvivesTheNode() {
        assumeTrue(hasDatabase());
        try (SupervisorCluster own = builder().start()) {
            own.supervisor().entity("cart", "7", Cart.class).add("a");
            int host = own.supervisor(0).localChildren().isEmpty() ? 1 : 0;
            Cart cart = own.supervisor(1 - host).existingEntity("cart", "7", Cart.class);
            own.database().makeUnavailable();
            CompletableFuture<String> answer = cart.addAnd("k", "end");
            await().during(Duration.ofMillis(500)).until(() -> !answer.isDone());
            own.kill(host);
            own.database().makeAvailable();
            assertThat(answer.join()).startsWith("end");
            assertThatThrownBy(cart::articles).isInstanceOf(ChildNotFoundException.class);
            own.verify();
        }
    }

    @Test
    @Tag("slow")
    void clusterWithoutABackupRefuses() {
        try (SupervisorCluster unsafe = SupervisorCluster.builder()
                .configurer(new ClusterConfigurer() {
                    @Override
                    public void supervisor(DistributedSupervisorBuilder supervisor, int node) {
                        supervisor.backupCount(0);
                    }
                })
                .nodes(1)
                .childTypes(List.of(CartChild.class))
                .start()) {
            Cart cart = unsafe.supervisor().entity("cart", "7", Cart.class);
            assertThatThrownBy(() -> cart.add("a"))
                    .isInstanceOf(OnceUnsupportedException.class)
                    .hasMessageContaining("backup-count");
            assertThat(cart.articles()).isEmpty();
        }
    }
}
