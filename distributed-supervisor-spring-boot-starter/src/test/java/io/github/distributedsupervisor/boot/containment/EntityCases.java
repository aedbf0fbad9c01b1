package io.github.distributedsupervisor.boot.containment;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchNullPointerException;

import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolGates;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.function.IntUnaryOperator;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.dao.DuplicateKeyException;
import org.springframework.dao.EmptyResultDataAccessException;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.util.Assert;
import org.springframework.web.client.HttpClientErrorException;
import org.springframework.web.server.ResponseStatusException;

/** A failed turn of an entity rolls back, and delays no other. */
abstract class EntityCases extends RunningPlant {

    static Stream<Exception> unexpected() {
        return Stream.of(
                new IllegalArgumentException("a negative amount"),
                new Plant.SoldOut(),
                new NullPointerException(),
                new CompletionException(new TimeoutException("the provider is slow")),
                new CancellationException("given up"),
                catchNullPointerException(
                        () -> Map.<String, String>of().get("missing").length()),
                new EmptyResultDataAccessException(1),
                new DuplicateKeyException("taken", new SQLException("taken", "23505")),
                new ResponseStatusException(HttpStatus.BAD_GATEWAY));
    }

    @ParameterizedTest
    @MethodSource("unexpected")
    void badRequestsGetTheirExceptionAndTheNextIsAnswered(Exception failure) throws Exception {
        for (int i = 0; i < 4; i++) {
            assertThatThrownBy(() -> machine.plain(throwing(failure))).hasSameClassAs(failure);
            assertThatThrownBy(() -> machine.keyed("key", insertingAndFailingOnce(failure)))
                    .hasSameClassAs(failure)
                    .hasMessage(failure.getMessage());
        }

        machine.keyed("key", step(this::insert));

        assertThat(List.of(machine.count(), rows())).containsOnly(1);
        assertThat(cluster.supervisor(0).whereis("machine:" + id).orElseThrow().restarts())
                .isZero();
    }

    @Test
    void aFailureBeforeAnyChangeKeepsTheInstanceAndIsLoggedWithItsPlace(CapturedOutput log) {
        long before = machine.incarnation();

        assertThatThrownBy(() -> machine.check(step(() -> Assert.isTrue(id.isEmpty(), "too many"))))
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(machine.incarnation()).isEqualTo(before);
        assertThat(log).contains("entity 'machine:" + id + "' has rolled back its method check", "Assert.isTrue");
    }

    @Test
    void aRollbackDiscardsWhatATransientFieldHasCached() {
        IntUnaryOperator credit = cluster.supervisor(0).entity(IntUnaryOperator.class, id);

        assertThatThrownBy(() -> credit.applyAsInt(500)).isInstanceOf(IllegalArgumentException.class);

        assertThat(credit.applyAsInt(1)).isOne();
    }

    @Test
    void aRollbackDiscardsWhatATransientFieldOfTheStateHasCached() {
        LongUnaryOperator limit = cluster.supervisor(0).entity(LongUnaryOperator.class, id);

        assertThatThrownBy(() -> limit.applyAsLong(500)).isInstanceOf(IllegalArgumentException.class);

        assertThat(limit.applyAsLong(1)).isOne();
    }

    @Test
    void theExceptionsOfAFutureReachTheCallerAndDoNotInterruptIt() {
        for (Exception failure : List.of(new ExecutionException(new IOException("down")), new InterruptedException())) {
            assertThatThrownBy(() -> machine.plain(throwing(failure))).hasSameClassAs(failure);

            assertThat(Thread.interrupted()).isFalse();
        }
    }

    @Test
    void slowRemindersAndMessagesThatWaitForAConnectionLetTheCallsOfTheirEntityPass() throws Exception {
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        AtomicInteger begun = new AtomicInteger();
        String slow = step(() -> {
            begun.incrementAndGet();
            assertThat(provider.get()).isTrue();
        });
        int sharedConnections = 6;
        IntStream.range(0, sharedConnections).forEach(i -> machine(id + i).remind(slow));
        try {
            await().until(() -> begun.get() == sharedConnections);
            messagesTo(id + "-last").transactional(slow); // takes the last place of background work
            await().until(() -> begun.get() == sharedConnections + 1);
            Plant.Machine reminded = machine(id + "-reminded");
            Plant.Machine receiver = machine(id + "-receiver");
            reminded.remind(slow);
            messagesTo(id + "-receiver").transactional(slow);

            await().during(Duration.ofSeconds(1))
                    .pollInterval(Duration.ofMillis(50))
                    .until(() -> List.of(reminded.count(), receiver.count()), List.of(0, 0)::equals);
            // more calls than may overtake in a row
            assertThat(IntStream.range(0, 150).map(i -> reminded.count() + receiver.count()))
                    .containsOnly(0);
        } finally {
            provider.complete(true);
        }

        await().until(() -> machine(id + "-reminded").count() == 1);
        await().until(() -> machine(id + "-receiver").count() == 1);
        assertThat(begun).hasValue(sharedConnections + 3);
    }

    /** The gate of a pool may outlive a node, whose child could then never give its place back. */
    @Test
    void anEntityThatStopsNoLongerWaitsForAPlace() {
        FairShareGate gate = new PoolGates(cluster.node(0).applicationContext())
                .of(bean(DataSource.class))
                .transactions();
        Group reminders = Group.ofTurns("~runs of machine");
        List<Ticket> others = IntStream.range(0, 8)
                .mapToObj(i -> gate.ticket(Group.ofTurns("other" + i)))
                .toList();
        try {
            others.forEach(Ticket::acquire);
            machine.remind(step(() -> {}));
            await().until(() -> gate.waiting(reminders) == 1);

            assertThat(cluster.supervisor(0).operations().purge("machine:" + id))
                    .isTrue();

            await().until(() -> gate.waiting(reminders) == 0);
        } finally {
            others.forEach(Ticket::release);
        }
    }

    @Test
    void theExceptionOfARestClientKeepsItsClassAndItsResponse() {
        HttpHeaders headers = new HttpHeaders();
        headers.set("Content-Type", "text/plain;charset=ISO-8859-1");
        Charset latin = StandardCharsets.ISO_8859_1;
        Exception failure =
                HttpClientErrorException.create(HttpStatus.NOT_FOUND, "gone", headers, "é".getBytes(latin), latin);

        assertThatThrownBy(() -> machine.plain(throwing(failure)))
                .hasMessage(failure.getMessage())
                .isInstanceOfSatisfying(HttpClientErrorException.NotFound.class, copy -> {
                    assertThat(copy.getStatusCode()).isEqualTo(HttpStatus.NOT_FOUND);
                    assertThat(copy.getResponseBodyAsString()).isEqualTo("é");
                });
    }

    @Test
    void anExceptionInNoRollbackForCommitsAsInABean() {
        assertThatThrownBy(() -> machine.transactional(insertingAndFailingOnce(new Plant.Tolerated())))
                .isInstanceOf(Plant.Tolerated.class);

        assertThat(List.of(machine.count(), rows())).containsOnly(1);
    }

    @Test
    void theFailureOfANestedCallDoesNotSayThatNothingHasRun() {
        Plant.Machine missing = cluster.supervisor(0).existingEntity(Plant.Machine.class, "missing");
        String soldOut = throwing(new Plant.SoldOut());

        for (Plant.Step nested :
                List.<Plant.Step>of(missing::count, () -> machine("").count())) {
            assertThatThrownBy(() -> machine.plain(step(nested)))
                    .isInstanceOf(ChildInvocationException.class)
                    .hasNoCause();
        }
        assertThatThrownBy(() -> machine.plain(step(() -> machine("inner").plain(soldOut))))
                .isInstanceOf(Plant.SoldOut.class);
        assertThat(machine.count()).isZero();
    }

    static Stream<Exception> ofProviders() {
        return Stream.of(
                new SocketTimeoutException("down"),
                new IllegalStateException("down"),
                new Plant.Declined(),
                new ResponseStatusException(HttpStatus.TOO_MANY_REQUESTS));
    }

    @ParameterizedTest
    @MethodSource("ofProviders")
    void onlyAFailingReminderWaits(Exception failure) throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        AtomicBoolean down = new AtomicBoolean(true);
        machine.remind(step(() -> {
            insert();
            attempts.incrementAndGet();
            if (down.get()) {
                throw failure;
            }
        }));
        await().until(() -> attempts.get() >= 2);

        machine.plain("");

        assertThat(List.of(machine.count(), rows())).containsExactly(1, 0);
        down.set(false);
        await().until(() -> machine.count() == 2);
        assertThat(rows()).isOne();
        assertThat(cluster.supervisor(0).whereis("machine:" + id).orElseThrow().restarts())
                .isZero();
    }

    @Test
    void slowRemindersOfManyEntitiesDelayNoCallToAnother() throws Exception {
        CompletableFuture<Boolean> provider = new CompletableFuture<>();
        String slow = step(() -> {
            provider.join();
            insert();
        });
        try {
            IntStream.range(0, 9).forEach(i -> machine(id + i).remind(slow));
            await().until(() -> provider.getNumberOfDependents() >= 6);

            machine.transactional("");

            assertThat(List.of(machine.count(), provider.getNumberOfDependents()))
                    .containsExactly(1, 6);
        } finally {
            provider.complete(true);
        }
        await().until(() -> rows() == 9);
    }

    @Test
    void aReminderThatEachInstanceSetsAgainKeepsItsBackOffAndSpringsTransactionRollsBack() {
        List<Long> attemptsAt = new CopyOnWriteArrayList<>();
        IntSupplier poller = cluster.supervisor(0).entity(IntSupplier.class, step(() -> {
            insert();
            attemptsAt.add(System.nanoTime());
            if (attemptsAt.size() < 5) {
                throw new IOException("down");
            }
        }));

        await().until(() -> poller.getAsInt() == 1);

        assertThat(rows()).isOne();
        assertThat(Duration.ofNanos(attemptsAt.get(4) - attemptsAt.get(3))).isGreaterThan(Duration.ofMillis(700));
    }

    @Test
    void aReminderWhoseExceptionAdviceHasCaughtSavesItsStateWithItsSql() {
        machine.remind(insertingAndFailingOnce(new Plant.Recovered()));
        IntSupplier poller =
                cluster.supervisor(0).entity(IntSupplier.class, insertingAndFailingOnce(new Plant.Recovered()));

        await().until(() -> machine.count() == 1 && poller.getAsInt() == 1);

        assertThat(rows()).isEqualTo(2);
    }

    @Test
    void aListedExceptionEndsAReminder(CapturedOutput log) {
        String reminder = insertingAndFailingOnce(new Plant.Listed());

        machine.remind(reminder);

        await().until(() -> log.getAll()
                .lines()
                .anyMatch(
                        line -> line.contains("the run '" + reminder) && line.contains("has ended with an exception")));
        await().during(Duration.ofMillis(300)).until(() -> machine.count() + rows() == 0);
    }

    @Test
    void aMessageIsRetriedAfterACheckedExceptionUnlessThatIsTheApplicationsOwn() throws Exception {
        messagesTo(id).transactional(insertingAndFailingOnce(new IOException("down")));
        messagesTo(id).transactional(insertingAndFailingOnce(new Plant.Declined()));

        assertThat(awaitFailed(FailedMessage.Status.REFUSED, 1).get(0).cause()).contains("Declined");
        assertThat(List.of(machine.count(), rows())).containsOnly(1);
    }

    @Test
    void anAttemptThatRunsIntoItsOwnTimeLimitCounts() throws Exception {
        AtomicInteger charges = new AtomicInteger();
        String slow = step(() -> {
            charges.incrementAndGet();
            Thread.sleep(1_300);
            insert();
        });

        for (int i = 0; i < 5; i++) {
            messagesTo(id + i).withinASecond(slow);
        }

        awaitFailed(FailedMessage.Status.DEAD_LETTER, 5);
        assertThat(charges).hasValue(10);
    }

    @Test
    void aResultThatCannotBeSentRollsBackAndLeavesItsKeyFree() {
        AtomicInteger runs = new AtomicInteger();
        String step = step(() -> {
            runs.incrementAndGet();
            insert();
        });

        for (int i = 0; i < 2; i++) {
            assertThatThrownBy(() -> machine.unsendable(step))
                    .isInstanceOf(InvalidMessageException.class)
                    .hasMessageContainingAll("rolled back", "DataSize");
        }

        assertThat(List.of(machine.count(), rows(), runs.get())).containsExactly(0, 0, 2);
    }

    @Test
    void aReadOnlyMethodThatChangesTheStateFails() throws Exception {
        assertThatThrownBy(() -> machine.readOnly("")).hasMessageContainingAll("machine:" + id, "without readOnly");
        messagesTo(id).readOnly("");

        assertThat(awaitFailed(FailedMessage.Status.DEAD_LETTER, 1).get(0).cause())
                .contains("without readOnly");
        assertThat(machine.count()).isZero();
    }

    /** Lets the entity wake and learn its keys while its receipts are missing, as during a slow restore. Makes four calls. */
    private void restoreTheReceiptsLate() throws Exception {
        String name = "machine:" + id;
        machine.keyed("second", "");
        machine.keyed("third", "");
        List<Map<String, Object>> backup =
                jdbc.queryForList("select * from supervised_receipt where child_name = ?", name);
        jdbc.update("delete from supervised_receipt where child_name = ?", name);
        cluster.supervisor(0).operations().restart(name);
        machine.keyed("fourth", "");
        machine.keyed("fifth", "");
        jdbc.update("delete from supervised_receipt where child_name = ?", name); // the backup may have some of them
        backup.forEach(row -> jdbc.update(
                "insert into supervised_receipt (" + String.join(", ", row.keySet()) + ") values (?, ?, ?, ?, ?, ?, ?)",
                row.values().toArray()));
    }

    static Stream<Exception> secondOutcomes() {
        return Stream.of(
                null,
                new Plant.Listed(),
                new Plant.Declined(),
                new DuplicateKeyException("taken", new SQLException("taken", "23505")),
                new RetryLaterException("busy"));
    }

    @ParameterizedTest
    @MethodSource("secondOutcomes")
    void aReceiptThatIsRestoredLateAnswersItsRetryHoweverTheMethodWouldEnd(Exception failure) throws Exception {
        String step = step(this::insert);
        machine.keyed("old", step);
        restoreTheReceiptsLate();
        Plant.STEPS.put(step, failure == null ? this::insert : Plant.STEPS.get(insertingAndFailingOnce(failure)));

        machine.keyed("old", step);

        assertThat(List.of(machine.count(), rows())).containsExactly(5, 1);
        Plant.STEPS.put(step, Plant.STEPS.get(throwing(new Plant.SoldOut())));
        machine.keyed("old", step);
    }

    @Test
    void aReceiptThatIsRestoredLateHoldsForADurableMessage() throws Exception {
        String step = step(this::insert);
        machine.keyed("old", step);
        restoreTheReceiptsLate();

        messagesTo(id).keyed("old", step);
        cluster.awaitMessages();

        assertThat(List.of(machine.count(), rows())).containsExactly(5, 1);
        assertThat(operations().failed(1)).isEmpty();
    }

    @Test
    void aReceiptThatIsRestoredLateKeepsAMethodWithoutATransactionFromRunning() throws Exception {
        AtomicInteger runs = new AtomicInteger();
        String step = step(runs::incrementAndGet);
        machine.keyedWithoutTransaction("old", step);
        restoreTheReceiptsLate();

        machine.keyedWithoutTransaction("old", step);

        assertThat(List.of(machine.count(), runs.get())).containsExactly(5, 1);
    }
}
