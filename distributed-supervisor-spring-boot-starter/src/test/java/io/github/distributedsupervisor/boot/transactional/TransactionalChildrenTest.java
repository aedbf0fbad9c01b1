package io.github.distributedsupervisor.boot.transactional;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Cart;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Gift;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Refused;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Table;
import io.github.distributedsupervisor.boot.transactional.TransactionalShop.Then;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** The rows, the state, the receipts, the reminders and the end of a transactional child commit together, or not at all. */
@ExtendWith(OutputCaptureExtension.class)
class TransactionalChildrenTest {

    private static SupervisorCluster shop;
    private static Table table;
    private static JdbcTemplate jdbc;

    private String name = "";
    private Cart cart;

    @BeforeAll
    static void start() {
        shop = TransactionalShop.start(2, TransactionalShop.class);
        table = shop.node(0).applicationContext().getBean(Table.class);
        jdbc = shop.node(0).applicationContext().getBean(JdbcTemplate.class);
    }

    @AfterAll
    static void stop() {
        shop.close();
    }

    /** A new cart with the line "a". */
    private void cart(String type) throws IOException {
        refer(type + ":" + UUID.randomUUID());
        cart.add("a", Then.NOTHING);
    }

    private void refer(String child) {
        name = child;
        cart = shop.node(0).supervisor().child(name, Cart.class);
    }

    private void assertLines(String... lines) {
        assertThat(cart.lines()).as("the state").containsExactly(lines);
        assertThat(table.lines(name)).as("the table").containsExactly(lines);
        assertThat(cart.reminders())
                .as("the reminders")
                .containsExactlyInAnyOrder(
                        List.of(lines).stream().map(line -> "after-" + line).toArray(String[]::new));
    }

    private void restart() {
        int before = starts();
        shop.supervisor().operations().restart(name);
        await().until(() -> starts() > before);
    }

    private int starts() {
        return TransactionalShop.STARTS.get(name).get();
    }

    private int attempts(String line) {
        return TransactionalShop.ATTEMPTS.get(name + line).get();
    }

    private FaultyCommits managerOfHost() {
        return shop.node(shop.awaitRunning(name).node()).applicationContext().getBean(FaultyCommits.class);
    }

    private int rows() {
        return jdbc.queryForObject("select count(*) from supervised_child where child_name = ?", Integer.class, name);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cart", "rows"})
    void commitsAllOfATurn(String type) throws Exception {
        cart(type);
        assertThat(cart.addKeyed("b", Then.NOTHING)).isEqualTo(2);
        assertThatThrownBy(() -> cart.addKeyed("c", Then.THROW_CHECKED)).isInstanceOf(IOException.class);
        cart.addLater("d", Then.NOTHING);
        assertLines("a", "b", "c", "d");
        assertThat(starts()).isEqualTo(1);

        restart();

        assertThat(cart.addKeyed("b", Then.NOTHING)).as("from the receipt").isEqualTo(2);
        assertLines("a", "b", "c", "d");
    }

    @ParameterizedTest
    @CsvSource({
        "cart, CRASH, as asked",
        "rows, CRASH, as asked",
        "cart, REFUSE, b",
        "rows, REFUSE, b",
        "cart, GIVE_AND_REFUSE, b",
        "cart, CATCH_FAILED_BEAN, rollback-only",
        "cart, FAIL_BEFORE_COMMIT, b",
        "cart, REFUSED_COMMIT, no commit",
        "rows, REFUSED_COMMIT, no commit",
        "cart, STOP_ABNORMALLY, crashed",
        "cart, CHECKPOINT, must not call checkpoint()",
        "cart, CALL, must not send anything to child",
        "cart, CAST, must not send anything to child",
        "cart, RETRY_LATER_ONCE, not now",
        "cart, DEADLOCK_ONCE, deadlock",
        "rows, STALE_ONCE, stale",
        "cart, LOST_BEFORE_ONCE, does not know whether"
    })
    void takesAllOfATurnBack(String type, Then then, String cause) throws Exception {
        cart(type);

        assertThatThrownBy(() -> cart.add("b", then)).hasMessageContaining(cause);

        assertLines("a");
        assertThat(attempts("b")).as("a plain call runs at most once").isEqualTo(1);
        cart.add("c", Then.NOTHING);
        restart();
        assertLines("a", "c");
    }

    @Test
    void aMethodThatAsksForTheRollbackKeepsItsResult() throws Exception {
        cart("cart");

        assertThat(cart.add("b", Then.ASK_FOR_ROLLBACK)).isEqualTo(2);

        assertLines("a");
    }

    @ParameterizedTest
    @CsvSource({"cart, REFUSE", "rows, REFUSE", "cart, FAIL_BEFORE_COMMIT"})
    void aRepetitionGetsTheSameRefusal(String type, Then then) throws Exception {
        cart(type);
        assertThatThrownBy(() -> cart.addKeyed("b", then)).isInstanceOf(Refused.class);
        assertLines("a");
        restart();

        assertThatThrownBy(() -> cart.addKeyed("b", then)).isInstanceOf(Refused.class);

        assertThat(attempts("b")).isEqualTo(1);
        assertLines("a");
    }

    @Test
    void aRefusalWithoutAChangeKeepsTheInstance() throws Exception {
        cart("cart");
        assertThatThrownBy(() -> cart.refuseAtOnce("key")).hasMessage("with 1 lines");
        cart.add("b", Then.NOTHING);

        assertThatThrownBy(() -> cart.refuseAtOnce("key")).hasMessage("with 1 lines");
        assertThat(starts()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource({
        "cart, DEADLOCK_ONCE, 2",
        "rows, STALE_ONCE, 2",
        "cart, LOST_BEFORE_ONCE, 2",
        "cart, LOST_AFTER_ONCE, 1",
        "rows, LOST_AFTER_ONCE, 1"
    })
    void aCallWithAReceiptAndARunTakeEffectOnce(String type, Then then, int attempts) throws Exception {
        cart(type);

        assertThat(cart.addKeyed("b", then)).isEqualTo(2);
        cart.addByReminder("c", then);

        await().untilAsserted(() -> assertLines("a", "b", "c"));
        assertThat(List.of(attempts("b"), attempts("c"))).containsOnly(attempts);
    }

    @Test
    void aCallWithAReceiptThatKeepsRollingBackIsToldToRetryLater() throws Exception {
        cart("rows");
        Cart hurried =
                shop.supervisor().ref(name).timeout(Duration.ofSeconds(4)).as(Cart.class);

        assertThatThrownBy(() -> hurried.addKeyed("b", Then.STALE))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("stale");

        assertThat(attempts("b")).isGreaterThan(1);
        assertLines("a");
        assertThat(cart.addKeyed("b", Then.NOTHING)).as("the key is free").isEqualTo(2);
    }

    @Test
    void aPlainCallLearnsThatItsOutcomeIsUnknown() throws Exception {
        cart("cart");

        assertThatThrownBy(() -> cart.add("b", Then.LOST_AFTER_ONCE)).isInstanceOf(OutcomeUnknownException.class);

        assertLines("a", "b");
    }

    @Test
    void aRunThatIsRefusedEnds() throws Exception {
        cart("cart");

        cart.addByReminder("b", Then.REFUSE);

        await().untilAsserted(() -> assertLines("a"));
        assertThat(attempts("b")).isEqualTo(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"NOTHING", "LOST_AFTER_ONCE", "LOST_BEFORE_ONCE", "DEADLOCK_ONCE"})
    void aTerminationCommitsWithItsRows(Then then) throws Exception {
        cart("cart");

        assertThat(cart.checkOut("order", then)).isEqualTo(2);

        await().until(() -> shop.supervisor().whereis(name).isEmpty());
        assertThat(cart.checkOut("order", then)).as("from the receipt").isEqualTo(2);
        assertThat(table.lines(name)).containsExactly("a", "order");
        assertThat(cart.lines()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(names = {"REFUSE", "REFUSED_COMMIT", "CRASH"})
    void aRollbackTakesATerminationBack(Then then) throws Exception {
        cart("cart");

        assertThat(catchThrowable(() -> cart.checkOut("order", then))).isNotNull();

        assertLines("a");
    }

    @Test
    void conflictsAndRefusalsQuarantineNobody() throws Exception {
        cart("rows");

        for (int i = 0; i < 6; i++) {
            String line = "line" + i;
            assertThatThrownBy(() -> cart.add(line, Then.DEADLOCK_ONCE)).isInstanceOf(RetryLaterException.class);
            assertThatThrownBy(() -> cart.add(line, Then.REFUSE)).isInstanceOf(Refused.class);
        }

        assertLines("a");
    }

    @Test
    @Tag("slow")
    void anOutageInOnStartQuarantinesNobody() throws Exception {
        cart("rows");
        TransactionalShop.START_IN_OUTAGE.add(name);
        assertThatThrownBy(() -> cart.add("b", Then.REFUSE)).isInstanceOf(Refused.class);
        await().until(() -> starts() > 13);

        TransactionalShop.START_IN_OUTAGE.remove(name);

        assertLines("a");
    }

    @Test
    void aCallWaitsForAFirstStartThatMeetsAnOutage() throws Exception {
        refer("rows:" + UUID.randomUUID());
        TransactionalShop.START_IN_OUTAGE.add(name);
        CompletableFuture<Throwable> call =
                CompletableFuture.supplyAsync(() -> catchThrowable(() -> cart.addKeyed("a", Then.NOTHING)));
        await().until(() -> TransactionalShop.STARTS.containsKey(name) && starts() > 1);

        TransactionalShop.START_IN_OUTAGE.remove(name);

        assertThat(call.get()).isNull();
        assertLines("a");
    }

    @Test
    void withoutAConnectionNothingRunsAndNothingIsLost() throws Exception {
        cart("cart");
        FaultyCommits manager = managerOfHost();

        manager.beginsToFail.set(1);
        assertThatThrownBy(() -> cart.add("x", Then.NOTHING))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("the pool is empty")
                .hasMessageContaining(name);
        manager.beginsToFail.set(2);
        cart.addKeyed("b", Then.NOTHING);
        manager.beginsToFail.set(1);
        cart.addLater("c", Then.NOTHING);
        cart.addLater("d", Then.NOTHING);
        assertLines("a", "b", "c", "d");
        manager.beginsToFail.set(1);
        cart.addByReminder("e", Then.NOTHING);

        await().untilAsserted(() -> assertLines("a", "b", "c", "d", "e"));
        assertThat(starts()).isEqualTo(1);
    }

    @Test
    void aOnceCallWithoutAKeyIsRetriedUntilItHasAConnection() throws Exception {
        cart("cart");

        managerOfHost().beginsToFail.set(2);
        cart.addOnce("b", Then.NOTHING);

        assertLines("a", "b");
        assertThat(starts()).isEqualTo(1);
    }

    @Test
    void aReplacedInstanceCommitsNothing() throws Exception {
        cart("cart");
        CountDownLatch gate = new CountDownLatch(1);
        TransactionalShop.GATES.put("late", gate);
        CompletableFuture<Throwable> call =
                CompletableFuture.supplyAsync(() -> catchThrowable(() -> cart.add("late", Then.WAIT_AT_GATE)));
        await().until(() -> TransactionalShop.ATTEMPTS.containsKey(name + "late"));
        Map<String, Object> row = jdbc.queryForMap("select revision from supervised_child where child_name = ?", name);
        jdbc.update("update supervised_child set revision = revision + 1000000000 where child_name = ?", name);

        gate.countDown();

        assertThat(call.get()).isInstanceOf(RetryLaterException.class).hasMessageContaining("another node has taken");
        jdbc.update("update supervised_child set revision = ? where child_name = ?", row.get("revision"), name);
        assertLines("a");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a transaction", "a save", "nothing"})
    void aRestoredDatabaseWins(String next) throws Exception {
        cart("cart");
        Map<String, Object> row =
                jdbc.queryForMap("select revision, content from supervised_child where child_name = ?", name);
        cart.add("lost", Then.NOTHING);
        jdbc.update("delete from line where cart = ? and line = 'lost'", name);
        jdbc.update(
                "update supervised_child set revision = ?, content = ? where child_name = ?",
                row.get("revision"),
                row.get("content"),
                name);

        switch (next) {
            case "a transaction" -> inAnyCase(() -> cart.add("b", Then.NOTHING));
            case "a save" -> inAnyCase(() -> cart.addByReminder("b", Then.REFUSE));
            default -> {}
        }

        await().ignoreExceptions()
                .untilAsserted(() -> assertThat(cart.lines()).startsWith("a").doesNotContain("lost"));
        cart.add("c", Then.NOTHING);
        restart();
        assertThat(cart.lines()).doesNotContain("lost").endsWith("c").isEqualTo(table.lines(name));
    }

    /** The call fails, unless a sweep has noticed the restore first. */
    private static void inAnyCase(ThrowingCallable call) {
        var unused = catchThrowable(call);
    }

    @Test
    void anAnswerOfOnStartReachesTheCallerAndLeavesNoRow() throws Exception {
        for (int i = 0; i < 6; i++) { // on both nodes
            refer("rows:known" + i);
            for (int again = 0; again < 2; again++) {
                assertThatThrownBy(() -> cart.add("a", Then.NOTHING))
                        .isInstanceOfSatisfying(
                                Refused.class,
                                refused -> assertThat(refused.what).startsWith("no cart known"));
                assertThat(rows()).isZero();
            }

            table.insert(name, "old");

            assertThat(cart.add("a", Then.NOTHING)).isEqualTo(2);
        }
    }

    @Test
    void aReceiptComesBeforeAnAnswerOfOnStart() throws Exception {
        refer("rows:known-" + UUID.randomUUID());
        table.insert(name, "old");
        assertThat(cart.checkOut("order", Then.NOTHING)).isEqualTo(2);
        await().until(() -> shop.supervisor().whereis(name).isEmpty());
        jdbc.update("delete from line where cart = ?", name);

        assertThat(cart.checkOut("order", Then.NOTHING)).isEqualTo(2);
        assertThatThrownBy(() -> cart.checkOut("another", Then.NOTHING)).isInstanceOf(Refused.class);
    }

    @Test
    void anEventAndAListenerOfTheCommitWork() throws Exception {
        cart("cart");
        assertThatThrownBy(() -> cart.add("x", Then.CAST_AFTER_ROLLBACK)).isInstanceOf(Refused.class);
        cart.add("b", Then.CAST_AFTER_COMMIT);
        AvailabilityChangeEvent.publish(
                shop.node(shop.awaitRunning(name).node()).applicationContext(), new Gift(name));

        assertLines("a", "b", "gift");
        refer(name.replace(":", ":other-"));
        await().untilAsserted(() -> assertLines("x", "b"));
    }

    @Test
    void reportsSqlThatIsNotPartOfTheTurn(CapturedOutput output) throws Exception {
        cart("cart");
        assertThat(cart.countThroughBean()).isEqualTo(2);
        assertThat(output).doesNotContain("is not atomic");

        for (int i = 0; i < 2; i++) {
            cart.addThroughBean("b");
            cart.addWithoutTransaction("c");
            cart.addInNewTransaction("d");
        }

        assertThat(output.getAll().lines().filter(line -> line.contains("is not atomic")))
                .satisfiesExactly(
                        line -> assertThat(line).contains(name, "Table.insertInTransaction", "addThroughBean"),
                        line -> assertThat(line).contains("without a transaction", "addWithoutTransaction"),
                        line -> assertThat(line).contains("Table.insertInNewTransaction", "REQUIRES_NEW"));
        assertThat(table.lines(name)).hasSize(7);
    }

    @Test
    void turnsLeaveAFifthOfThePool() throws Exception {
        CountDownLatch gate = new CountDownLatch(1);
        TransactionalShop.GATES.put("crowd", gate);
        List<FaultyCommits> managers = IntStream.range(0, 2)
                .mapToObj(i -> shop.node(i).applicationContext().getBean(FaultyCommits.class))
                .toList();
        managers.forEach(manager -> manager.mostOpen.set(0));
        List<Cart> carts = IntStream.range(0, 60)
                .mapToObj(i -> shop.supervisor().child("cart:crowd" + i, Cart.class))
                .toList();
        carts.forEach(Cart::lines);
        try {
            carts.forEach(each -> each.addLater("crowd", Then.WAIT_AT_GATE));
            await().until(() -> managers.stream().allMatch(manager -> manager.open.get() == 8));

            cart = shop.supervisor().child("cart:beside-the-crowd", Cart.class);
            assertThat(cart.lines()).as("a method without a transaction").isEmpty();
            assertThat(table.lines("cart:crowd0"))
                    .as("the application's own query")
                    .isEmpty();
        } finally {
            gate.countDown();
        }

        carts.forEach(each -> assertThat(each.lines()).containsExactly("crowd"));
        assertThat(managers).allMatch(manager -> manager.mostOpen.get() == 8);
    }
}
