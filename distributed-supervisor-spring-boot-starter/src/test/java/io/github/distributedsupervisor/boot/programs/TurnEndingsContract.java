package io.github.distributedsupervisor.boot.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityName;
import io.github.distributedsupervisor.boot.programs.Accounts.Account;
import io.github.distributedsupervisor.boot.programs.Attempt.ListedException;
import io.github.distributedsupervisor.boot.programs.Program.Kind;
import io.github.distributedsupervisor.boot.programs.Step.Effect;
import io.github.distributedsupervisor.boot.programs.Step.Ending;
import io.github.distributedsupervisor.boot.programs.Step.Then;
import io.github.distributedsupervisor.boot.programs.Step.Work;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scripted cases of how a turn ends. Their expected values do not come from the {@link Model}. Each database must pass this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class TurnEndingsContract {

    private ClusterRunner runner;
    private DistributedSupervisor supervisor;
    private String id;

    /** The properties of the data source. */
    abstract List<String> database();

    /** A child that gets the back-off of a second crash does not come back during a test. */
    @BeforeAll
    void start() {
        runner = new ClusterRunner(
                2, database(), "restart.backoff.initial=1h", "restart.backoff.max=1h", "messages.initial-delay=10ms");
        supervisor = runner.cluster.supervisor(0);
    }

    @AfterAll
    void stop() {
        runner.close();
    }

    @BeforeEach
    void chooseId() {
        id = UUID.randomUUID().toString();
    }

    private Map<Aspect, Object> after(Kind kind, Step... steps) {
        List<Map<Aspect, Object>> run = runner.run(new Program(kind, List.of(steps)));
        return run.get(run.size() - 1);
    }

    private Account account(String type) {
        return supervisor.entity(type, id, Account.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"PLAIN_ANNOTATED", "DURABLE_ANNOTATED", "TRANSACTIONAL_ANNOTATED"})
    void aReminderThatAsksForARetryRunsAgain(Kind kind) {
        assertThat(after(kind, Step.of(1, Work.REMINDER, Effect.SQL).with(Ending.RETRY_LATER)))
                .containsEntry(Aspect.ATTEMPTS, 2)
                .containsEntry(Aspect.ROWS, List.of("1.2"))
                .containsEntry(Aspect.CRASHES, 0);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "(DURABLE|TRANSACTIONAL)(_ENTITY)?(_ANNOTATED)?")
    void aBusinessExceptionThatChangedNothingIsRemembered(Kind kind) {
        for (Ending ending : List.of(Ending.LISTED_EXCEPTION, Ending.CHECKED_EXCEPTION)) {
            Step refused = Step.of(1, Work.KEYED_CALL).with(ending).with(Then.MOVE);

            assertThat(after(kind, refused, Step.of(2, Work.KEYED_CALL, Effect.STATE)))
                    .containsEntry(Aspect.ATTEMPTS, 0)
                    .containsEntry(Aspect.ANSWER, ending)
                    .containsEntry(Aspect.STATE, List.of());
        }
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = ".*ENTITY.*")
    void anUnexpectedExceptionOfAnEntityArrivesAsItselfAndLeavesTheKeyFree(Kind kind) {
        Step bad = Step.of(1, Work.KEYED_CALL, Effect.STATE).with(Ending.CRASH);

        assertThat(after(kind, bad, bad, bad))
                .containsEntry(Aspect.ATTEMPTS, 1)
                .containsEntry(Aspect.ANSWER, Ending.CRASH)
                .containsEntry(Aspect.WRAPPED, false)
                .containsEntry(Aspect.STATE, List.of())
                .containsEntry(Aspect.CRASHES, 0);
    }

    @Test
    void anEntityAnswersWhileItsReminderKeepsFailing() {
        assertThat(after(
                        Kind.TRANSACTIONAL_ENTITY,
                        Step.of(1, Work.REMINDER, Effect.STATE).with(Ending.KEEPS_FAILING)))
                .containsEntry(Aspect.BYSTANDERS, List.of())
                .containsEntry(Aspect.STATE, List.of("1.1"));
    }

    @ParameterizedTest
    @CsvSource({
        "TRANSACTIONAL_ENTITY_ANNOTATED, REMINDER, CHECKED_EXCEPTION",
        "TRANSACTIONAL_ENTITY_ANNOTATED, REMINDER, CLIENT_ERROR",
        "TRANSACTIONAL_ANNOTATED, MESSAGE, IO_EXCEPTION",
        "TRANSACTIONAL_LISTENER, MESSAGE, LISTED_EXCEPTION"
    })
    void workWithoutACallerRollsBackAndRunsAgain(Kind kind, Work work, Ending ending) {
        assertThat(after(kind, Step.of(1, work, Effect.SQL).with(ending))).containsEntry(Aspect.ROWS, List.of("1.2"));
    }

    /** A slow machine only makes the delays longer. */
    @ParameterizedTest
    @ValueSource(strings = {"wallet", "account"})
    void theRetriesOfAReminderBackOff(String type) {
        Account account = account(type);
        List<Long> nanos = new CopyOnWriteArrayList<>();
        Accounts.REMINDED_AT.put(id, nanos);

        account.remind();
        await().until(() -> !account.hasReminder());

        assertThat(nanos).hasSize(4);
        assertThat(account.balance()).isOne();
        assertThat(Duration.ofNanos(nanos.get(1) - nanos.get(0))).isGreaterThan(Duration.ofMillis(50));
        assertThat(Duration.ofNanos(nanos.get(3) - nanos.get(2))).isGreaterThan(Duration.ofMillis(200));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDebitIsTakenBackWhenTheCalledChildMeetsADeadlock(boolean once) {
        Account wallet = account("wallet");
        Runnable payment = once ? () -> wallet.payOnce(10) : () -> wallet.pay(10);
        Accounts.LOCKED.add(id);

        assertThatThrownBy(payment::run).isInstanceOf(RetryLaterException.class);
        payment.run();

        assertThat(wallet.balance()).isEqualTo(-10);
        assertThat(account("account").balance()).isEqualTo(10);
    }

    @Test
    void anHourlyMethodThatThrowsRunsOnce() {
        assertThat(after(
                        Kind.TRANSACTIONAL_PERIODIC,
                        Step.of(1, Work.PERIODIC, Effect.STATE).with(Ending.CRASH)))
                .containsEntry(Aspect.ATTEMPTS, 1)
                .containsEntry(Aspect.STATE, List.of());
    }

    @ParameterizedTest
    @EnumSource(names = {"LISTED_EXCEPTION", "RETRY_LATER", "CONFLICT"})
    void theRollbackOfACallDoesNotRunAnHourlyMethodAgain(Ending ending) {
        Account savings = account("savings");
        assertThat(savings.balance()).isZero();
        await().until(() -> Accounts.HOURLY_RUNS.containsKey(id));

        assertThatThrownBy(() -> savings.bookAndThrow(ending))
                .isInstanceOfAny(ListedException.class, RetryLaterException.class);
        assertThat(savings.balance()).isZero();
        Stage.awaitSchedulers(runner.cluster);

        assertThat(savings.balance()).isZero(); // behind a run that was due
        assertThat(Accounts.HOURLY_RUNS.get(id)).isOne();
    }

    @Test
    void theFirstCrashAfterSixDeadlocksRestartsAtOnce() {
        Account account = account("account");
        for (int i = 0; i < 6; i++) {
            assertThatThrownBy(() -> account.bookAndThrow(Ending.CONFLICT)).isInstanceOf(RetryLaterException.class);
        }

        assertThatThrownBy(() -> account.bookAndThrow(Ending.CRASH)).isInstanceOf(ChildInvocationException.class);

        assertThat(account.balance()).isZero();
    }

    @Test
    void onceCallsOfOneThreadKeepTheirOrderAcrossADeadlock() {
        assertThat(after(
                        Kind.TRANSACTIONAL,
                        Step.of(1, Work.TWO_ONCE_CALLS, Effect.STATE).with(Ending.CONFLICT)))
                .containsEntry(Aspect.STATE, List.of("1.2", "1.next"));
    }

    @Test
    void aSendFromAStageOfTheAnswerCommitsWithTheTurnOrIsRefused() {
        Step transfer = Step.of(1, Work.CALL, Effect.STATE, Effect.SEND).with(Callback.THEN_RUN);

        assertThat(after(Kind.TRANSACTIONAL, transfer.with(Ending.CRASH)))
                .containsEntry(Aspect.STATE, List.of())
                .containsEntry(Aspect.RECEIVED, List.of());
        assertThat(after(Kind.TRANSACTIONAL, transfer))
                .extractingByKeys(Aspect.SEND_REFUSED, Aspect.RECEIVED)
                .isIn(List.of(true, List.of()), List.of(false, List.of("1.1")));
    }

    @Test
    void aViewerSeesOnlyCommittedElements() {
        Step booking = Step.of(1, Work.CALL, Effect.SQL, Effect.ELEMENT);

        assertThat(after(Kind.TRANSACTIONAL_ANNOTATED, booking)).containsEntry(Aspect.ELEMENT_SEEN, true);
        assertThat(after(Kind.TRANSACTIONAL_ANNOTATED, booking.with(Ending.LISTED_EXCEPTION)))
                .containsEntry(Aspect.ROWS, List.of())
                .containsEntry(Aspect.ELEMENT_SEEN, false);
    }

    @Test
    void whatAfterCommitChangesIsSavedBeforeTheAnswer() {
        Step call = Step.of(1, Work.CALL, Effect.STATE, Effect.REMINDER)
                .with(Callback.AFTER_COMMIT)
                .with(Then.SLEEP);

        assertThat(after(Kind.TRANSACTIONAL_ANNOTATED, call.without(Effect.REMINDER)))
                .containsEntry(Aspect.STATE, List.of("1.1"));
        assertThat(after(Kind.TRANSACTIONAL_ANNOTATED, call))
                .containsEntry(Aspect.SAVED_AT_ANSWER, List.of("1.1"))
                .containsEntry(Aspect.REMINDERS, List.of("1.1"));
    }

    @ParameterizedTest
    @EnumSource(names = {"DURABLE", "TRANSACTIONAL"})
    void whatACancellationChangesAtAnOrderlyStopIsSaved(Kind kind) {
        assertThat(after(kind, Step.of(1, Work.CANCELLATION, Effect.STATE).with(Then.MOVE)))
                .containsEntry(Aspect.STATE, List.of("1.1"));
    }

    @Test
    void twoMessagesWithTheSameKeyBookOnce() {
        assertThat(after(
                        Kind.TRANSACTIONAL_ANNOTATED,
                        Step.of(1, Work.KEYED_MESSAGE, Effect.SQL),
                        Step.of(2, Work.KEYED_MESSAGE, Effect.SQL)))
                .containsEntry(Aspect.ROWS, List.of("1.1"))
                .containsEntry(Aspect.ATTEMPTS, 0)
                .containsEntry(Aspect.SET_ASIDE, false);
    }

    /** Each change of a pause begins a sweep, whose hint meets the one that creates the child. */
    @Test
    void aSecondHintDoesNotKeepTheChildOfADuplicate() {
        String name = EntityName.of("account", id);
        Accounts.PLAYS.put(id, child -> child.context.terminate());
        account("account").play("close");

        for (int round = 0; round < 30; round++) {
            await().until(() -> supervisor.whereis(name).isEmpty());
            runner.cluster
                    .supervisor(round % 2)
                    .messages()
                    .to("account", id, Account.class)
                    .play("close");
            runner.cluster.supervisor(1 - round % 2).operations().messages().resume("account");
            runner.awaitMessages(name);
        }
        await().until(() -> supervisor.whereis(name).isEmpty());
    }

    @Test
    void aDuplicateMessageLeavesNoChildThatItHasCreatedAndEndsNoOther() {
        String name = EntityName.of("account", id);
        Accounts.PLAYS.put(id, child -> child.context.terminate());
        account("account").play("close");
        await().until(() -> supervisor.whereis(name).isEmpty());
        Account messages = supervisor.messages().to("account", id, Account.class);

        messages.play("close");
        runner.awaitMessages(name);
        await().until(() -> supervisor.whereis(name).isEmpty());

        supervisor.startChild(ChildSpec.of("account").name(name));
        messages.play("close");
        runner.awaitMessages(name);
        assertThat(supervisor.existingEntity("account", id, Account.class).balance())
                .isZero();
    }

    @Test
    void aRetryAfterACheckpointSavesWhatTheMethodHasUndone() {
        Account wallet = account("wallet");
        Accounts.PLAYS.put(id, child -> {
            child.balance = -10;
            child.context.checkpoint();
            child.balance = 0;
            throw new RetryLaterException("the provider is down");
        });
        assertThatThrownBy(() -> wallet.play("pay")).isInstanceOf(RetryLaterException.class);
        assertThatThrownBy(() -> wallet.bookAndThrow(Ending.CRASH)).isInstanceOf(ChildInvocationException.class);

        Accounts.PLAYS.put(id, child -> child.balance -= 10);
        wallet.play("pay");

        assertThat(wallet.balance()).isEqualTo(-10);
    }

    @Test
    void aOneTimeMethodSetsUpTheInstanceAfterARollback() {
        assertThat(account("savings").balance()).isZero();
        await().until(() -> Accounts.SET_UPS.containsKey(id));

        assertThatThrownBy(() -> account("savings").bookAndThrow(Ending.CONFLICT))
                .isInstanceOf(RetryLaterException.class);

        await().until(() -> Accounts.SET_UPS.get(id) == 2);
    }

    @Test
    void anElementThatPassesAnotherThreadRollsBackToo() {
        Viewer viewer = new Viewer(account("account").news());
        Accounts.PLAYS.put(id, child -> {
            child.news.tryEmitNext("booked");
            child.news.tryEmitComplete();
            throw new ListedException();
        });

        assertThatThrownBy(() -> account("account").play("book")).isInstanceOf(ListedException.class);

        assertThat(viewer.awaitEnd()).doesNotContain("booked");
    }

    @Test
    void theSupervisorOfAConstructorRefusesASendFromAnotherThread() {
        Accounts.PLAYS.put(id, child -> {
            DistributedSupervisor injected = ((Accounts.TransactionalAccount) child).injected;
            CompletableFuture.runAsync(() ->
                            injected.messages().to("savings", id, Account.class).book(10))
                    .join();
        });

        assertThatThrownBy(() -> account("account").play("pay")).hasMessageContaining("from outside its turn");
    }

    @Test
    void aMessageTakesItsTurnBesideABusyConsumer() {
        String name = EntityName.of("account", id);
        CompletableFuture<Boolean> firstStep = new CompletableFuture<>();
        Accounts.FIRST_STEPS.put(id, firstStep);
        try {
            account("account").consume(1_000);
            await().until(() -> !Accounts.FIRST_STEPS.containsKey(id));
            supervisor.messages().to("account", id, Account.class).bookSteps();
            await("the child is told of the message")
                    .until(() -> supervisor
                                    .operations()
                                    .child(name)
                                    .orElseThrow()
                                    .mailbox()
                                    .size()
                            > 0);
        } finally {
            firstStep.complete(true);
        }
        runner.awaitMessages(name);

        assertThat(account("account").balance()).as("steps before the message").isBetween(1, 10);
    }
}
