package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.MessagePolicy;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.records.rows.StoreReader;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** How long a request key lasts, and where its receipt is meanwhile. */
class RequestKeysTest {

    private static final String NAME = "wallet:7";
    private static final int FULL_BYTES = 2_000;
    private static final Duration LONG_SWEEP = Duration.ofMinutes(1);

    private final TestDatabase database = new TestDatabase();
    private TestCluster cluster;
    private Wallet wallet;

    interface Wallet {
        long credit(@RequestKey String key, long cents);

        long creditBriefly(@RequestKey(keepFor = "10m") String key, long cents);

        CompletableFuture<Long> creditLater(@RequestKey String key);

        CompletableFuture<Long> saveAndWait(@RequestKey String key);

        void refuseWaiting();

        long balance();
    }

    @Durable
    @SupervisedChild(value = "wallet", reentrant = true)
    static class WalletChild implements Wallet, Child, Stateful<Long> {
        private CompletableFuture<Long> waiting = new CompletableFuture<>();
        private ChildContext context;
        private long balance;

        @Override
        public void onStart(ChildContext started) {
            context = started;
        }

        @Override
        public long credit(String key, long cents) {
            balance += cents;
            return balance;
        }

        @Override
        public long creditBriefly(String key, long cents) {
            return credit(key, cents);
        }

        @Override
        public CompletableFuture<Long> creditLater(String key) {
            return CompletableFuture.completedFuture(credit(key, 1));
        }

        @Override
        public CompletableFuture<Long> saveAndWait(String key) {
            var unused = context.checkpoint();
            return waiting;
        }

        @Override
        public void refuseWaiting() {
            waiting.completeExceptionally(new RetryLaterException("not now"));
            waiting = CompletableFuture.completedFuture(42L);
        }

        @Override
        public long balance() {
            return balance;
        }

        @Override
        public Long captureState() {
            return balance;
        }

        @Override
        public void restoreState(Long saved) {
            balance = saved;
        }
    }

    private void start(UnaryOperator<DistributedSupervisorBuilder> setUp) {
        start(setUp, Duration.ofMillis(50));
    }

    private void start(UnaryOperator<DistributedSupervisorBuilder> setUp, Duration sweep) {
        cluster = TestCluster.of(
                1,
                builder -> setUp.apply(builder)
                        .callTimeout(Duration.ofMinutes(1))
                        .sweepInterval(sweep)
                        .maxReceiptsSize(FULL_BYTES)
                        .childType("wallet", arguments -> new WalletChild())
                        .onDemand(ChildSpec.of("wallet").passivateAfter(Duration.ofMinutes(2))));
        wallet = cluster.first().entity("wallet", "7", Wallet.class);
    }

    @AfterEach
    void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private void pass(Duration time) {
        cluster.setClocksForward(time.toMillis());
    }

    private void creditOthers(int count) {
        IntStream.range(0, count).forEach(each -> wallet.credit("other-" + each, 0));
    }

    private byte[] saved() {
        return StoreReader.parse(NAME, database.children.get(NAME).content()).state();
    }

    @Test
    void theDefaultOutlastsAllRetriesOfAMessage() {
        MessagePolicy usual = MessagePolicy.USUAL;

        assertThat(OnceMethod.allOf(Wallet.class).values())
                .filteredOn(OnceMethod::isRenewed)
                .hasSize(3)
                .allSatisfy(method -> assertThat(Duration.ofMillis(method.keepMillis()))
                        .isGreaterThan(
                                usual.retryLaterLimit().plus(usual.maxDelay().multipliedBy(usual.maxAttempts()))));
    }

    @Test
    void aLateRetryCreditsNothingAndLetsTheTimeBeginAgain() {
        start(database::serve);
        wallet.credit("paid", 100);
        wallet.credit("forgotten", 0);
        wallet.creditBriefly("brief", 0);
        creditOthers(20);

        pass(Duration.ofMinutes(15));
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThatThrownBy(() -> wallet.credit("paid", 5)).isInstanceOf(RequestKeyException.class);
        assertThat(wallet.creditBriefly("brief", 1)).as("keepFor has ended").isEqualTo(101);
        assertThat(wallet.creditBriefly("brief", 1)).isEqualTo(101);

        pass(Duration.ofDays(13));
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        pass(Duration.ofDays(13));
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        await().until(() -> database.receipts.size() == 1);
        assertThat(wallet.credit("forgotten", 1)).isEqualTo(102);
    }

    @Test
    void aKeyOutlivesItsChildAndTheTombstoneUntilAPurge() {
        start(database::serve);
        Wallet existing = cluster.first().existingEntity("wallet", "7", Wallet.class);
        wallet.credit("paid", 100);
        cluster.first().terminateChild(NAME);

        pass(Duration.ofDays(2));
        await().until(() -> !database.children.containsKey(NAME));
        assertThat(existing.credit("paid", 100)).isEqualTo(100);
        assertThatThrownBy(() -> existing.credit("new", 1)).isInstanceOf(ChildNotFoundException.class);
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isZero();

        assertThat(cluster.first().operations().purge(NAME)).isTrue();
        assertThat(database.receipts).isEmpty();
        assertThat(wallet.credit("paid", 7)).isEqualTo(7);
    }

    /** MySQL and H2 write a record and its receipts with two statements, and a node can die between them. */
    @Test
    void aTombstoneStaysUntilItsReceiptsHaveRows() {
        start(database::serve);
        wallet.credit("paid", 100);
        cluster.first().terminateChild(NAME);
        database.receipts.clear();

        pass(Duration.ofDays(2));
        await().until(() -> !database.children.containsKey(NAME));

        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isZero();
    }

    @Test
    void aTombstoneThatDoesNotLoadStaysUntilItDoes() {
        start(database::serve);
        wallet.credit("paid", 100);
        cluster.first().terminateChild(NAME);
        database.receipts.clear();
        Long due = database.dueAt.get(NAME);
        database.unloadable = NAME;

        pass(Duration.ofDays(2));
        await().until(() -> !due.equals(database.dueAt.get(NAME)));
        database.unloadable = null;
        pass(Duration.ofDays(2));
        await().until(() -> !database.children.containsKey(NAME));

        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isZero();
    }

    @Test
    void theRecordStaysSmallBesideManyKeysAlsoWhenCallsShareWrites() {
        start(database::serve);
        List<CompletableFuture<Long>> calls = IntStream.range(0, 1_000)
                .mapToObj(each -> wallet.creditLater("key-" + each % 500))
                .toList();
        calls.forEach(CompletableFuture::join);

        assertThat(wallet.balance()).isEqualTo(500);
        assertThat(calls.get(700).join()).isEqualTo(calls.get(200).join());
        assertThat(database.receipts).hasSize(500);
        // an answer can leave before its child hears of the rows, so their receipts leave with one of the next writes
        await().untilAsserted(() -> {
            wallet.credit(UUID.randomUUID().toString(), 0);
            assertThat(saved()).hasSizeLessThan(1_500);
        });
    }

    @Test
    void aCallThatFreesItsKeyAfterACheckpointLeavesNoRow() {
        start(database::serve);
        CompletableFuture<Long> first = wallet.saveAndWait("key");
        wallet.credit("other", 1);

        wallet.refuseWaiting();

        assertThatThrownBy(first::join).hasCauseInstanceOf(RetryLaterException.class);
        assertThat(database.receipts).hasSize(1);
        assertThat(wallet.saveAndWait("key").join()).isEqualTo(42);
    }

    @Test
    @Tag("slow")
    void aCallThatWasInterruptedAfterACheckpointIsNotExecutedAgain() {
        start(database::serve);
        var unused = wallet.saveAndWait("key");
        wallet.credit("other", 1);
        pass(Duration.ofMinutes(11));
        cluster.first().terminateChild(NAME);

        pass(Duration.ofDays(2));
        await().until(() -> !database.children.containsKey(NAME));

        assertThatThrownBy(() -> wallet.saveAndWait("key").join()).hasCauseInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void aRetryWaitsWhileTheDatabaseDoesNotTellWhetherItsKeyIsKnown() {
        start(database::serve);
        wallet.creditLater("paid").join();
        creditOthers(20);
        pass(Duration.ofMinutes(15));

        database.failedLookups.set(2);

        assertThat(wallet.creditLater("paid").join()).isEqualTo(1);
        assertThat(database.failedLookups).hasValue(0);
        assertThat(wallet.balance()).isEqualTo(1);
    }

    /** Restores a backup from before the key "paid" and the others. */
    private void payAndLoseIt(int others) {
        wallet.balance();
        StoredChild backup = database.children.get(NAME);
        wallet.credit("paid", 100);
        creditOthers(others);
        synchronized (database) {
            database.children.put(NAME, backup);
            database.receipts.clear();
        }
    }

    /** Only a child that has forgotten both the key and its money takes the payment again, and once. */
    private void assertPaymentWentBack() {
        await().ignoreExceptions().until(wallet::balance, balance -> balance == 0);
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isEqualTo(100);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void stateAndKeysGoBackWithTheDatabase(int others) {
        start(database::serve);

        payAndLoseIt(others);

        assertPaymentWentBack();
        assertThat(database.receipts).hasSize(1);
    }

    @Test
    void aChildThatTheBackupLacksBeginsAnew() {
        start(database::serve);
        wallet.credit("paid", 100);
        creditOthers(20);

        synchronized (database) {
            database.children.clear();
            database.receipts.clear();
        }

        assertPaymentWentBack();
    }

    @ParameterizedTest
    @ValueSource(strings = {"paid", "next"})
    void aCallBeforeTheNextSweepContinuesFromTheRow(String key) {
        start(database::serve, LONG_SWEEP);
        payAndLoseIt(20);

        assertThat(wallet.credit(key, 100)).isEqualTo(100);

        assertThat(wallet.balance()).isEqualTo(100);
        assertThat(database.receipts).hasSize(1);
    }

    @Test
    void aNodeThatLeavesDoesNotSaveWhatTheDatabaseHasLost() {
        start(database::serve, LONG_SWEEP);
        payAndLoseIt(20);

        cluster.close();
        start(database::serve);

        assertPaymentWentBack();
    }

    @Test
    void aSleepingChildThatGoesBackWithTheDatabaseForgetsTheKeysOfWhatItHasLost() {
        start(database::serve);
        wallet.balance();
        sleep();
        StoredChild backup = database.children.get(NAME);
        wallet.credit("paid", 100);
        creditOthers(20);
        sleep();

        synchronized (database) {
            database.children.put(NAME, backup);
            database.receipts.clear();
        }

        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isEqualTo(100);
        assertThat(database.receipts).hasSize(1);
    }

    private void sleep() {
        pass(Duration.ofMinutes(3));
        await().until(() -> database.children.get(NAME).phase().equals("PASSIVE")
                && !cluster.records().containsKey(NAME));
    }

    @Test
    void withoutADatabaseAChildRefusesNewKeysRatherThanForgetOne() {
        start(UnaryOperator.identity());
        wallet.credit("paid", 100);
        pass(Duration.ofDays(6));

        assertThatThrownBy(() -> creditOthers(100))
                .isInstanceOf(MailboxFullException.class)
                .hasMessageContaining("keepFor");
        cluster.first().entity("wallet", "without-keys", Wallet.class).balance();
        cluster.first().terminateChild(NAME);
        cluster.first().terminateChild("wallet:without-keys");
        pass(Duration.ofDays(6));
        await("the end of the tombstones").until(() -> !cluster.records().containsKey("wallet:without-keys"));

        assertThat(wallet.credit("paid", 100)).isEqualTo(100);
        assertThat(wallet.balance()).isZero();
    }
}
