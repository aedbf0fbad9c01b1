package io.github.distributedsupervisor.compatibility.transactions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.awaitility.Awaitility.await;
import static org.springframework.transaction.event.TransactionPhase.AFTER_COMMIT;
import static org.springframework.transaction.event.TransactionPhase.AFTER_COMPLETION;
import static org.springframework.transaction.event.TransactionPhase.AFTER_ROLLBACK;
import static org.springframework.transaction.event.TransactionPhase.BEFORE_COMMIT;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import jakarta.persistence.EntityManager;
import jakarta.persistence.LockModeType;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.event.TransactionPhase;
import org.springframework.transaction.interceptor.TransactionAspectSupport;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Whatever happens in a method, the shop's rows, the child's state and the caller's answer agree. Each account begins with 100. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(OutputCaptureExtension.class)
abstract class TransactionsContract {

    private static final Duration LATER = Duration.ofDays(1);

    Shop shop;
    private String id;
    private String key;
    private Account account;

    abstract void start() throws IOException;

    void stop() {
        shop.close();
    }

    @BeforeAll
    void startShop() throws IOException {
        shop = new Shop();
        start();
    }

    @AfterAll
    void stopShop() {
        stop();
    }

    @BeforeEach
    void openAccount() {
        id = UUID.randomUUID().toString();
        key = "key-" + id;
        account = shop.account(id);
        assertThat(account.deposit("first", 100)).isEqualTo(100);
    }

    @Test
    void checkOutCommitsTheOrderWithItsReceiptAndTheEndOfTheCart() {
        shop.supervisor().entity("cart", id, Cart.class).add("A7", id, LATER);
        Cart cart = shop.supervisor().existingEntity("cart", id, Cart.class);
        List<String> writers = new CopyOnWriteArrayList<>();
        Step.always(
                key,
                (services, context) -> services.publish(phase -> {
                    if (phase == AFTER_COMMIT) {
                        writers.addAll(shop.column("select xmin from purchase where cart = ?", id));
                        writers.addAll(
                                shop.column("select xmin from supervised_child where child_name = ?", "cart:" + id));
                    }
                }));

        Cart.Receipt receipt = cart.checkOut(key, key);

        assertThat(receipt.articles()).containsExactly("A7");
        assertThat(cart.checkOut(key, key)).isEqualTo(receipt);
        assertThat(shop.column("select id from purchase where cart = ?", id))
                .containsExactly(receipt.purchase().toString());
        assertThatThrownBy(cart::articles).isInstanceOf(ChildNotFoundException.class);
        assertThat(writers)
                .as("the transactions of the order and of the child's row")
                .hasSize(2)
                .containsOnly(writers.get(0));
    }

    @Test
    void duplicateAtTheFlushTakesBackLineReminderOrderAndTermination() {
        Cart cart = shop.supervisor().entity("cart", id, Cart.class);
        cart.add("A7", id, LATER);

        assertThatThrownBy(() -> cart.add("B8", id, LATER))
                .hasMessageContainingAll("DataIntegrityViolationException", "voucher_is_used_once");
        assertThatThrownBy(() -> cart.checkOut(key, id))
                .hasMessageContainingAll("DataIntegrityViolationException", "voucher_is_used_once");

        assertThat(cart.articles()).containsExactly("A7");
        assertThat(cart.reminders()).containsExactly("A7");
        assertThat(shop.column("select id from purchase where cart = ?", id)).isEmpty();
        assertThat(cart.checkOut("another", key).articles()).containsExactly("A7");
    }

    @Test
    void reminderThatCrashesOnceTakesEffectOnce() {
        Cart cart = shop.supervisor().entity("cart", id, Cart.class);
        Step.once(id, TransactionsContract::crash);

        cart.add("A7", id, Duration.ZERO);

        await().atMost(Shop.PATIENCE).until(() -> !shop.notes(id).isEmpty());
        assertThat(cart.articles()).isEmpty();
        assertThat(cart.reminders()).isEmpty();
        assertThat(shop.notes(id)).containsExactly("released A7");
        assertThat(Step.OF_REQUEST).doesNotContainKey(id);
    }

    @Test
    void jpaJdbcClientAndPlainJdbcShareTheTransaction() {
        Step writes = (services, context) -> {
            services.note(id, "JdbcClient");
            DataSource source = services.bean(DataSource.class);
            Connection connection = DataSourceUtils.getConnection(source);
            try (PreparedStatement insert = connection.prepareStatement("insert into note values (?, 'JDBC')")) {
                insert.setString(1, id);
                insert.executeUpdate();
            } finally {
                DataSourceUtils.releaseConnection(connection, source);
            }
        };
        Step.once(key, (services, context) -> {
            writes.run(services, context);
            services.bean(Bookings.class).flush();
            crash(services, context);
        });
        assertTakenBack("on purpose");
        assertThat(shop.notes(id)).isEmpty();

        Step.always(key, writes);
        assertThat(account.deposit(key, 20)).isEqualTo(120);
        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100, 20);
        assertThat(shop.notes(id)).containsExactlyInAnyOrder("JdbcClient", "JDBC");
    }

    @Test
    void listenersSeeOneCommitWithTheState() {
        List<String> seen = new CopyOnWriteArrayList<>();
        Step.always(
                key,
                (services, context) -> services.publish(phase -> {
                    seen.add(phase + " " + shop.hasSaved(id, 120));
                    if (phase == BEFORE_COMMIT) {
                        services.bean(Vouchers.class).save(new Voucher(id));
                    } else if (phase == AFTER_COMMIT) {
                        services.inNewTransaction(() -> services.note(id, "mail"));
                    }
                }));

        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100, 20);
        assertThat(seen).containsExactlyInAnyOrder("BEFORE_COMMIT false", "AFTER_COMMIT true", "AFTER_COMPLETION true");
        assertThat(shop.column("select code from voucher where code = ?", id)).hasSize(1);
        assertThat(shop.notes(id)).containsExactly("mail");
    }

    @Test
    void listenerThatFailsBeforeTheCommitTakesAllBack() {
        List<TransactionPhase> seen = new CopyOnWriteArrayList<>();
        Step.always(
                key,
                (services, context) -> services.publish(phase -> {
                    seen.add(phase);
                    if (phase == BEFORE_COMMIT) {
                        crash(services, context);
                    }
                }));

        assertTakenBack("on purpose");

        assertThat(seen).containsExactlyInAnyOrder(BEFORE_COMMIT, AFTER_ROLLBACK, AFTER_COMPLETION);
    }

    @Test
    void duplicateThatAListenerWritesBeforeTheCommitTakesAllBack() {
        Step.always(
                key,
                (services, context) -> services.publish(phase -> {
                    if (phase == BEFORE_COMMIT) {
                        services.bean(Vouchers.class).saveAll(List.of(new Voucher(id), new Voucher(id)));
                    }
                }));

        assertTakenBack("voucher_is_used_once");
    }

    @Test
    void failureAfterTheCommitTakesNothingBack(CapturedOutput log) {
        Step.always(
                key,
                (services, context) ->
                        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                            @Override
                            public void afterCommit() {
                                throw new IllegalStateException("no mail for " + id);
                            }
                        }));

        assertThat(account.deposit(key, 20)).isEqualTo(120);

        assertThat(account.deposit(key, 20)).isEqualTo(120);
        shop.assertBooked(id, 100, 20);
        assertThat(log).contains("no mail for " + id);
    }

    @Test
    void childMayBeToldAfterTheCommitButNotBefore() {
        String other = "other-" + id;
        Step.once(
                key,
                (services, context) -> context.supervisor()
                        .entity("account", other, Account.class)
                        .deposit("early", 1));
        assertTakenBack("from its transaction");

        Step.once(
                key,
                (services, context) -> services.publish(phase -> {
                    if (phase == AFTER_COMMIT) {
                        context.supervisor()
                                .entity("account", other, Account.class)
                                .credit("bonus", 2);
                    }
                }));
        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100, 20);
        await().atMost(Shop.PATIENCE).until(() -> shop.hasSaved(other, 2));
        shop.assertBooked(other, 2);
    }

    @Test
    void staleVersionTakesAllBackAndOnlyACallWithAKeyIsRepeated() {
        addArticle(id, 10);
        Step.always(key, (services, context) -> {
            services.bean(Articles.class).findById(id).orElseThrow().stock--;
            shop.sql.update("update article set stock = 50, version = version + 1 where id = ? and version < 2", id);
        });

        assertThatThrownBy(() -> account.depositWithoutReceipt(key, 20))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContainingAll("OptimisticLocking", "If the version comes from the caller");
        shop.assertBooked(id, 100);
        assertThat(stockOf(id)).isEqualTo(50);

        assertThat(account.deposit(key, 20)).isEqualTo(120);
        shop.assertBooked(id, 100, 20);
        assertThat(stockOf(id)).isEqualTo(49);
    }

    /** Hibernate checks such a lock only when it commits, after the child's row is written. */
    @ParameterizedTest
    @EnumSource(names = {"OPTIMISTIC", "OPTIMISTIC_FORCE_INCREMENT"})
    void staleOptimisticLockIsNoUnknownOutcome(LockModeType lock) {
        addArticle(id, 10);
        Step.always(key, (services, context) -> {
            services.bean(EntityManager.class).find(Article.class, id, lock);
            shop.sql.update("update article set version = version + 1 where id = ?", id);
        });

        assertThatThrownBy(() -> account.depositWithoutReceipt(key, 20))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("OptimisticLocking");

        shop.assertBooked(id, 100);
    }

    @Test
    void lastingStaleVersionOfACallWithAKeyIsNoUnknownOutcome() {
        addArticle(id, 10);
        Step.always(key, (services, context) -> {
            services.bean(Articles.class).findById(id).orElseThrow().stock--;
            shop.sql.update("update article set version = version + 1 where id = ?", id);
        });
        Account hurried = shop.supervisor()
                .ref("account:" + id)
                .timeout(Duration.ofSeconds(5))
                .as(Account.class);

        assertThatThrownBy(() -> hurried.deposit(key, 20))
                .isInstanceOf(RetryLaterException.class)
                .hasMessageContaining("OptimisticLocking");

        shop.assertBooked(id, 100);
        assertThat(stockOf(id)).isEqualTo(10);
    }

    @Test
    void deferredConstraintTakesAllBack() {
        Step.once(
                key,
                (services, context) -> services.jdbc()
                        .sql("insert into seat values (?), (?)")
                        .params(id, id)
                        .update());

        assertTakenBack("seat_is_sold_once");

        assertThat(account.deposit(key, 20)).as("the key is still free").isEqualTo(120);
        shop.assertBooked(id, 100, 20);
    }

    @Test
    void swallowedExceptionOfAServiceIsNoSuccess() {
        Step.always(key, (services, context) -> swallow(() -> services.inTransaction(() -> crash(services, context))));

        assertTakenBack("rollback-only");
    }

    @Test
    void swallowedExceptionOfSqlIsNoSuccess() {
        Step.always(
                key,
                (services, context) -> swallow(
                        () -> services.jdbc().sql("select 1 / 0").query().singleValue()));

        assertTakenBack("transaction is aborted");
    }

    @Test
    void swallowedExceptionOfAFlushIsNoSuccess() {
        Step.always(
                key,
                (services, context) -> swallow(() ->
                        services.bean(Vouchers.class).saveAllAndFlush(List.of(new Voucher(id), new Voucher(id)))));

        assertTakenBack("rollback-only");
    }

    @Test
    void setRollbackOnlyReturnsTheResultWithoutTheChanges() {
        Step.once(
                key,
                (services, context) ->
                        TransactionAspectSupport.currentTransactionStatus().setRollbackOnly());

        assertThat(account.deposit(key, 20)).isEqualTo(120);
        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100);
    }

    @Test
    void refusalTakesBackTheStateAndIsRepeatedForItsKey() {
        Step.once(key, (services, context) -> {
            throw new AccountChild.Refused();
        });

        assertTakenBack("Refused");
        assertTakenBack("Refused");
    }

    @Test
    void newTransactionOutlastsTheRollback() {
        Step.once(key, (services, context) -> {
            services.inNewTransaction(() -> services.note(id, "attempt"));
            crash(services, context);
        });
        assertTakenBack("on purpose");

        Step.once(key, (services, context) -> {
            services.inNewTransaction(() -> services.note(id, "attempt"));
            swallow(() -> services.inNewTransaction(
                    () -> services.bean(Vouchers.class).saveAll(List.of(new Voucher(id), new Voucher(id)))));
        });
        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100, 20);
        assertThat(shop.notes(id)).containsExactly("attempt", "attempt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"interface", "jakarta"})
    void otherAnnotationsJoinTheTurnToo(String annotation) {
        List<Boolean> savedAtTheCommit = new CopyOnWriteArrayList<>();
        Step.always(
                key,
                (services, context) -> services.publish(phase -> {
                    if (phase == AFTER_COMMIT) {
                        savedAtTheCommit.add(shop.hasSaved(id, 120));
                    }
                }));

        assertThat(
                        annotation.equals("jakarta")
                                ? account.depositWithJakarta(key, 20)
                                : account.depositWithAnnotatedInterface(key, 20))
                .isEqualTo(120);

        assertThat(savedAtTheCommit).containsExactly(true);
        shop.assertBooked(id, 100, 20);
    }

    @Test
    void readOnlyMethodReadsButCannotWrite() {
        assertThat(account.sumOfBookings()).isEqualTo(100);

        assertThatThrownBy(() -> account.depositReadOnly(key, 20)).hasMessageContaining("read-only transaction");

        shop.assertBooked(id, 100);
    }

    @Test
    void transactionOfAServiceAloneIsReported(CapturedOutput log) {
        assertThat(account.depositThroughService(key, 20)).isEqualTo(120);

        assertThat(log.getAll().lines())
                .anySatisfy(line -> assertThat(line).contains("WARN", "depositThroughService", "@Transactional"));
        shop.assertBooked(id, 100, 20);
    }

    @Test
    void deadlockOfTwoChildrenIsRepeated() {
        String other = "other-" + id;
        addArticle(id, 10);
        addArticle(other, 10);
        CountDownLatch bothHoldOne = new CountDownLatch(2);
        AtomicInteger attempts = new AtomicInteger();
        Map.of(id, other, other, id)
                .forEach((first, second) -> Step.always("key-" + first, (services, context) -> {
                    attempts.incrementAndGet();
                    takeOne(services, first);
                    meet(bothHoldOne);
                    takeOne(services, second);
                }));

        CompletableFuture<Long> second =
                Shop.inBackground(() -> shop.account(other).deposit("key-" + other, 5));
        assertThat(account.deposit(key, 20)).isEqualTo(120);
        assertThat(second.join()).isEqualTo(5);

        assertThat(attempts).hasValue(3);
        shop.assertBooked(id, 100, 20);
        shop.assertBooked(other, 5);
        assertThat(List.of(stockOf(id), stockOf(other))).containsExactly(8L, 8L);
    }

    /** Each child reads what the other one writes, so PostgreSQL lets only one of them commit. */
    @Test
    void serializationFailureIsRepeated() {
        String other = "other-" + id;
        CountDownLatch bothHaveRead = new CountDownLatch(2);
        Step step = (services, context) -> {
            long notes = services.jdbc()
                    .sql("select count(*) from note where subject = ?")
                    .param(id)
                    .query(Long.class)
                    .single();
            services.note(id, "after " + notes);
            meet(bothHaveRead);
        };
        Step.always(key, step);

        CompletableFuture<Long> second =
                Shop.inBackground(() -> shop.account(other).depositSerializably(key, 5));
        assertThat(account.depositSerializably(key, 20)).isEqualTo(120);
        assertThat(second.join()).isEqualTo(5);

        assertThat(shop.notes(id)).containsExactlyInAnyOrder("after 0", "after 1");
        shop.assertBooked(id, 100, 20);
        shop.assertBooked(other, 5);
    }

    @Test
    void methodThatIdlesBeyondItsLimitLosesItsLocksAndCommitsNothing() {
        addArticle(id, 10);
        Step.always(key, (services, context) -> {
            takeOne(services, id);
            // waits for this method's own lock, until the server ends its transaction
            shop.sql.execute("set lock_timeout = '30s'; update article set stock = stock where id = '" + id + "'");
        });
        Account impatient = shop.supervisor()
                .ref("account:" + id)
                .timeout(Duration.ofSeconds(7))
                .as(Account.class);

        assertThatThrownBy(() -> impatient.depositWithinTwoSeconds(key, 20))
                .hasMessageContainingAll("more than 2 s", "@Transactional(timeout");

        shop.assertBooked(id, 100);
        assertThat(stockOf(id)).isEqualTo(10);
    }

    @Test
    void timeoutOfARepetitionNamesTheEarlierConflict() {
        CompletableFuture<Boolean> timedOut = new CompletableFuture<>();
        Step.once(key, (services, context) -> {
            Step.once(key, (later, itsContext) -> timedOut.join());
            conflict(services);
        });
        Account impatient = shop.supervisor()
                .ref("account:" + id)
                .timeout(Duration.ofSeconds(4))
                .as(Account.class);

        Throwable failure = catchThrowable(() -> impatient.deposit(key, 20));
        timedOut.complete(true);

        assertThat(failure).isInstanceOf(ChildCallTimeoutException.class).hasMessageContaining("a conflict on purpose");
        assertThat(account.deposit(key, 20)).isEqualTo(120);
        shop.assertBooked(id, 100, 20);
    }

    @Test
    void settingsHoldForTheirTransactionAndEndWithIt() {
        List<String> inside = new CopyOnWriteArrayList<>();
        for (int i = 0; i < 10; i++) {
            Step.once(key + i, (services, context) -> inside.add(services.settings()));
            account.depositSerializably(key + i, 1);
        }
        assertThat(inside).hasSize(10).containsOnly("serializable 10001ms 0");

        for (int i = 0; i < 20; i++) {
            assertThat(shop.bean(Services.class).settings()).isEqualTo("read committed 0 0");
        }
    }

    @Test
    void conflictsQuarantineNoChild() {
        AtomicInteger conflicts = new AtomicInteger(RestartIntensity.DEFAULT.maxRestarts() + 1);
        Step.always(key, (services, context) -> {
            if (conflicts.getAndDecrement() > 0) {
                conflict(services);
            }
        });

        assertThat(account.deposit(key, 20)).isEqualTo(120);

        shop.assertBooked(id, 100, 20);
    }

    @Test
    void childWithoutAStateFollowsItsRow() {
        addArticle(id, 10);
        Stock stock = shop.supervisor().entity("stock", id, Stock.class);

        assertThat(shop.post("/stock/" + id + "?key=a&count=3")).isEqualTo("200 7");
        assertThat(shop.post("/stock/" + id + "?key=a&count=3")).isEqualTo("200 7");
        assertThat(shop.post("/stock/" + id + "?key=b&count=8")).startsWith("410");
        assertThat(stock.left())
                .as("after a refusal that has changed the field")
                .isEqualTo(7);
        Step.once(key, TransactionsContract::crash);
        assertThatThrownBy(() -> stock.take(key, 1)).hasMessageContaining("on purpose");
        assertThat(stock.left()).isEqualTo(7);
        assertThat(stock.take(key, 1)).isEqualTo(6);

        assertThat(stock.take("a", 3)).as("the first answer").isEqualTo(7);
        assertThat(stockOf(id)).isEqualTo(6);
    }

    @Test
    void unknownIdGives404AndLeavesNoRow() {
        assertThat(shop.post("/stock/" + id + "?key=a&count=1")).startsWith("404");
        assertThat(shop.post("/stock/" + id + "?key=a&count=1")).startsWith("404");

        await().atMost(Shop.PATIENCE)
                .untilAsserted(() -> assertThat(
                                shop.column("select phase from supervised_child where child_name = ?", "stock:" + id))
                        .isEmpty());
        addArticle(id, 10);
        assertThat(shop.post("/stock/" + id + "?key=a&count=1")).isEqualTo("200 9");
    }

    private void assertTakenBack(String cause) {
        assertThatThrownBy(() -> account.deposit(key, 20))
                .isInstanceOf(ChildInvocationException.class)
                .hasMessageContaining(cause);
        shop.assertBooked(id, 100);
    }

    private static void conflict(Services services) {
        services.jdbc()
                .sql("do $$ begin raise serialization_failure using message = 'a conflict on purpose'; end $$")
                .update();
    }

    private void addArticle(String article, long stock) {
        shop.sql.update("insert into article values (?, ?, 0)", article, stock);
    }

    private long stockOf(String article) {
        return Long.parseLong(
                shop.column("select stock from article where id = ?", article).get(0));
    }

    private static void swallow(Runnable failing) {
        assertThatThrownBy(failing::run).isInstanceOf(RuntimeException.class);
    }

    private static void takeOne(Services services, String article) {
        services.jdbc()
                .sql("update article set stock = stock - 1 where id = ?")
                .param(article)
                .update();
    }

    private static void meet(CountDownLatch both) throws InterruptedException {
        both.countDown();
        assertThat(both.await(1, TimeUnit.MINUTES)).isTrue();
    }

    private static void crash(Services services, ChildContext context) {
        throw new IllegalStateException("fails on purpose");
    }
}
