package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildReplyException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.records.RecordFormat;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An answer of a durable child leaves only when the state behind it is confirmed. */
class DurableTest {

    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final TestDatabase database = new TestDatabase();
    private final AtomicInteger handled = new AtomicInteger();
    private final TestCluster cluster = new TestCluster(builder -> database.serve(builder)
            .callTimeout(PATIENCE)
            .childType("account", arguments -> new Account())
            .childType(Stateless.class));
    private ChildRef account;
    private volatile int version = 1;

    @Durable
    interface Safe {}

    private final class Account implements Child, Stateful<Object>, Safe {
        private final int ownVersion = version;
        private long balance;
        private boolean spoiled;
        private ChildContext context;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        @SuppressWarnings("FutureReturnValueIgnored") // the supervisor waits for it
        public Object onCall(Object message) throws InterruptedException {
            handled.incrementAndGet();
            balance += message.equals("read") ? 0 : 1;
            switch ((String) message) {
                case "crash" -> throw new IllegalStateException("told to");
                case "refuse" -> throw new ChildReplyException("refused");
                case "remind" -> context.remind("interest", context.now().plusSeconds(3_600));
                case "spoil" -> spoiled = true;
                case "work" -> Thread.sleep(2_500);
                case "checkpoint" -> context.checkpoint();
                case "later" -> {
                    return CompletableFuture.supplyAsync(() -> balance);
                }
                default -> {}
            }
            return balance;
        }

        @Override
        public void onSchedule(Due due) {
            database.gate = new CountDownLatch(1);
            balance += 100;
        }

        @Override
        public void onCast(Object message) {
            balance++;
        }

        @Override
        public Object captureState() {
            return spoiled ? new Random() : (Object) balance;
        }

        @Override
        public int stateVersion() {
            return ownVersion;
        }

        @Override
        public Object upgradeState(Object state, int from) {
            return from < ownVersion ? state : Stateful.super.upgradeState(state, from);
        }

        @Override
        public void restoreState(Object state) {
            balance = (Long) state;
        }
    }

    @Durable
    static class Stateless implements Child {}

    @BeforeEach
    void start() {
        cluster.add();
        account = cluster.first().startChild(ChildSpec.of("account").name("account"));
    }

    @AfterEach
    void stop() {
        database.gate.countDown();
        cluster.close();
    }

    private long revision() {
        return database.children.get("account").revision();
    }

    private long balanceAfterAllWereKilled() {
        cluster.killAll();
        cluster.nodes.clear();
        database.dropKilledNodes();
        cluster.add();
        return cluster.first().call("account", "read");
    }

    @ParameterizedTest
    @ValueSource(strings = {"add", "later", "checkpoint", "refuse"})
    void answerSurvivesTheKillOfAllNodes(String message) {
        assertThat(account.callAsync(message)
                        .exceptionally(Throwable::getMessage)
                        .join())
                .asString()
                .matches("1|.*refused.*");

        assertThat(balanceAfterAllWereKilled()).isEqualTo(1);
    }

    @Test
    void stateOfARunIsSavedBeforeItsEnd() throws Exception {
        account.call("remind");
        byte[] before = RecordFormat.fromBytes(database.children.get("account").content())
                .state();
        CountDownLatch open = database.gate;
        cluster.first().operations().runNow("account", "interest");
        await().until(() -> !open.equals(database.gate) && database.blocked.get() > 0);
        long revision = revision();

        CountDownLatch firstSave = database.gate;
        database.gate = new CountDownLatch(1);
        firstSave.countDown();
        await().until(() -> revision() > revision);

        assertThat(RecordFormat.fromBytes(database.children.get("account").content())
                        .state())
                .isNotEqualTo(before);
    }

    @Test
    void unchangedStateCostsNoWrite() {
        account.call("add");
        long before = revision();

        IntStream.range(0, 20).forEach(i -> account.call("read"));
        assertThat(revision()).isEqualTo(before);

        account.cast("add");
        await().until(() -> revision() == before + 1);
    }

    private List<CompletableFuture<Long>> callWhileTheStoreWaits(List<String> messages) {
        account.call("read");
        handled.set(0);
        database.gate = new CountDownLatch(1);
        List<CompletableFuture<Long>> answers = messages.stream()
                .map(message -> account.<Long>callAsync(message))
                .toList();
        await().until(() -> handled.get() == messages.size() && database.blocked.get() > 0);
        return answers;
    }

    @Test
    void waitingCallsShareAWriteAndReadsWaitToo() {
        List<CompletableFuture<Long>> answers =
                callWhileTheStoreWaits(Stream.concat(Collections.nCopies(20, "add").stream(), Stream.of("read"))
                        .toList());
        long before = revision();
        assertThat(answers).noneMatch(CompletableFuture::isDone);

        database.gate.countDown();

        assertThat(answers.stream().map(CompletableFuture::join)).isSorted().endsWith(20L, 20L);
        assertThat(revision()).isEqualTo(before + 2);
    }

    @Test
    void crashTakesBackOnlyItsOwnChange() {
        List<CompletableFuture<Long>> answers = callWhileTheStoreWaits(List.of("add", "add", "crash"));

        database.gate.countDown();

        assertThat(answers.get(1).join()).isEqualTo(2);
        assertThatThrownBy(answers.get(2)::join).hasMessageContaining("told to");
        assertThat(account.<Long>call("read")).isEqualTo(2);
    }

    @Test
    void answersWaitUntilTheStoreIsBack() {
        account.call("add");
        database.failing = true;

        List<CompletableFuture<Long>> answers = List.of(account.callAsync("add"), account.callAsync("read"));
        await().during(Duration.ofSeconds(2)).until(() -> answers.stream().noneMatch(CompletableFuture::isDone));
        database.failing = false;

        assertThat(answers.stream().map(CompletableFuture::join)).containsExactly(2L, 2L);
        assertThat(balanceAfterAllWereKilled()).isEqualTo(2);
    }

    @Test
    void rollbackDoesNotContinueFromAnOlderState() {
        account.call("add");
        version = 2;
        cluster.first().operations().restart("account");
        account.call("add");

        version = 1;
        cluster.first().operations().restart("account");
        assertThatThrownBy(() -> account.call("read")).hasMessageContaining("can start on no node");
        version = 2;

        await().ignoreException(ChildUnavailableException.class).until(() -> account.<Long>call("read"), read -> true);
        assertThat(account.<Long>call("read")).isEqualTo(2);
    }

    @Test
    void stateThatCannotBeSavedIsACrash() {
        account.call("add");

        assertThatThrownBy(() -> account.call("spoil")).hasMessageContaining("java.util.Random");

        assertThat(account.<Long>call("read")).isEqualTo(1);
    }

    @Test
    void childWithoutStateCannotBeDurable() {
        assertThatThrownBy(() -> cluster.first().startChild(Stateless.class))
                .hasMessageContaining("implement Stateful");
    }

    @Test
    void slowSaveIsAwaitedAndNotRepeated() {
        account.call("add");
        long before = revision();
        database.saveTime = Duration.ofSeconds(2);

        assertThat(account.<Long>call("add")).isEqualTo(2);

        assertThat(revision()).isEqualTo(before + 1);
        database.saveTime = Duration.ZERO;
    }

    @ParameterizedTest
    @ValueSource(strings = {"add", "work"})
    void childIsNotIdleWhileItsMethodOrItsSaveTakesLong(String message) {
        ChildRef sleepy = cluster.first()
                .startChild(ChildSpec.of("account")
                        .name("sleepy")
                        .passivateAfter(Duration.ofSeconds(1))
                        .shutdown(Shutdown.timeout(Duration.ofMillis(100))));
        sleepy.call("read");
        database.gate = new CountDownLatch(1);
        CompletableFuture<Long> answer = sleepy.callAsync(message);

        await().during(Duration.ofSeconds(4)).until(() -> !answer.isDone());
        database.gate.countDown();

        assertThat(answer.join()).isOne();
        await().until(() -> database.children.get("sleepy").phase().equals("PASSIVE"));
    }
}
