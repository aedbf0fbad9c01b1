package io.github.distributedsupervisor.boot.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.released.EventsFixtureWriter.Parcel;
import io.github.distributedsupervisor.boot.released.EventsFixtureWriter.Trouble;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedMessage.Status;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.TypeBacklog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stored data opens whole, and its work goes on: what a release has written with {@link EventsFixtureWriter}. */
class ReleasedEventsTest {

    private DistributedSupervisor supervisor;
    private MessageOperations messages;
    private JdbcTemplate sql;

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    @ParameterizedTest
    @ValueSource(strings = {"ee0d7997", "96f325e4", "04773529"})
    void entitiesEventsPausesAndCountsOpenWhole(String release) throws Exception {
        Fixture fixture =
                Fixture.load(release, newDatabase()).onTheSameMachine().longAfterTheKill();
        sql = fixture.sql;
        sql.update("DELETE FROM supervised_message WHERE receiver LIKE 'ledger:%'"); // see ReleasedTransactionsTest
        assertThat(sql.queryForList("SELECT content FROM supervised_message", byte[].class))
                .filteredOn(content -> content.length > 0 && content[0] == 11)
                .as("format 11")
                .hasSize(3);
        // only a message from before the failover is a suspect, and the clock of the writer was ahead
        sql.update("UPDATE supervised_message SET due_since = 1 WHERE failure LIKE '%attempt has begun%'");
        try (ConfigurableApplicationContext node =
                fixture.start("node-a", EventsFixtureWriter.mode(Fixture.NO_DEFAULTS))) {
            supervisor = node.getBean(DistributedSupervisor.class);
            messages = supervisor.operations().messages();

            checkDueWork();
            checkAttemptsUnderWay();
            node.getBean(EventsFixtureWriter.Depot.class).release();
            checkFailures();
            checkCheckedExceptions(release.equals("ee0d7997") ? Status.REFUSED : Status.RETRYING);
            checkCountsContinue();
            checkRepeats();
            checkPauses();
            checkMessageToItself();

            await().until(messages::backlog, MessageBacklog.NONE::equals);
            assertThat(supervisor.whereis("parcel:missing")).isEmpty();
            assertThat(sql.queryForList("SELECT clerk FROM shipment", String.class))
                    .as("the context of the sender, once for each message and event")
                    .hasSize(6 + 2 * Trouble.values().length)
                    .containsOnly("Zoë");
        }
    }

    /** The first due message of the parcel repeats a request key. */
    private void checkDueWork() {
        awaitShipments(7, "invoice");
        awaitShipments(2, "parcel");
        assertOrders("open", 1, 2);
    }

    /** The entity has lost its host during its attempt, so it counts a second loss. */
    private void checkAttemptsUnderWay() {
        await().untilAsserted(() -> assertThat(messages.failed(100))
                .filteredOn(each -> each.receiver().equals("parcel:" + Trouble.UNDER_WAY.number()))
                .extracting(FailedMessage::cause)
                .singleElement()
                .asString()
                .startsWith("its node has failed 2 of 3 times, and another attempt has begun"));
    }

    private void checkFailures() {
        awaitFailures(Trouble.NINE_CRASHES, Status.RETRYING, 9, "java.lang.IllegalStateException");
        awaitFailures(Trouble.TEN_CRASHES, Status.DEAD_LETTER, 10, "java.lang.IllegalStateException");
        awaitFailures(Trouble.RETRY_LATER, Status.RETRYING, 0, "failure 2 in a row since 2100-");
        awaitFailures(Trouble.CONFLICT, Status.RETRYING, 1, "failure 4 in a row since 2100-");
        awaitFailures(Trouble.FATAL_ERROR, Status.RETRYING, 1, "its node has failed 1 of 3 times: ");
    }

    /** @param ofListener what the release has done after a checked exception of a listener */
    private void checkCheckedExceptions(Status ofListener) {
        assertThat(failuresOf(Trouble.CHECKED_EXCEPTION))
                .allSatisfy(each -> assertThat(each.cause()).startsWith(RowsFixtureWriter.Refused.class.getName()))
                .allSatisfy(each -> assertThat(each.arguments()).contains("19.90"))
                .extracting(FailedMessage::receiver, FailedMessage::status, FailedMessage::attempts)
                .containsExactlyInAnyOrder(
                        tuple("parcel:" + Trouble.CHECKED_EXCEPTION.number(), Status.REFUSED, 1),
                        tuple("invoice:events", ofListener, 1));
    }

    private void checkCountsContinue() {
        EventsFixtureWriter.endDelay(sql, "retry_at > 1 AND attempts < 10");
        awaitFailures(Trouble.FATAL_ERROR, Status.RETRYING, 2, "its node has failed 2 of 3 times: ");
        awaitFailures(Trouble.RETRY_LATER, Status.RETRYING, 0, "failure 3 in a row since 2100-");
        awaitFailures(Trouble.CONFLICT, Status.RETRYING, 2, "failure 5 in a row since 2100-");
        awaitFailures(Trouble.NINE_CRASHES, Status.RETRYING, 10, "java.lang.IllegalStateException");
    }

    /** Each keeps the id that the release has given to its method. */
    private void checkRepeats() {
        List<FailedMessage> dead = failuresOf(Trouble.TEN_CRASHES);
        sql.update("DELETE FROM trouble");
        List.of("parcel", "invoice").forEach(messages::repeatAll);
        for (Trouble trouble : Trouble.values()) {
            awaitShipments(trouble.number(), "parcel", "invoice");
            assertOrders(String.valueOf(trouble.number()), trouble.number());
        }
        assertThat(sql.queryForList(
                        "SELECT id FROM shipment WHERE number = ?", String.class, Trouble.TEN_CRASHES.number()))
                .allMatch(id -> dead.stream().anyMatch(each -> each.cause().contains(id)));
    }

    private void checkPauses() {
        assertThat(messages.backlogByType())
                .filteredOn(TypeBacklog::paused)
                .extracting(TypeBacklog::type, each -> each.backlog().due())
                .containsExactlyInAnyOrder(tuple("pallet", 1L), tuple("refund", 1L));
        List.of("pallet", "refund").forEach(messages::resume);
        awaitShipments(4, "parcel");
        awaitShipments(5, "refund");
    }

    private void checkMessageToItself() {
        assertOrders("open", 1, 2);
        ((DelayedMessages) messages)
                .releaseWithin(Duration.between(Instant.now(), Instant.parse("2100-01-05T00:00:00Z")));
        awaitShipments(3, "parcel");
        assertOrders("open", 1, 2, 3);
    }

    private void awaitFailures(Trouble trouble, Status status, int attempts, String beginning) {
        await().untilAsserted(() -> assertThat(failuresOf(trouble)).hasSize(2).allSatisfy(each -> {
            assertThat(each.cause()).startsWith(beginning);
            assertThat(each.attempts()).isEqualTo(attempts);
            assertThat(each.status()).isEqualTo(status);
            assertThat(each.arguments()).contains("19.90");
        }));
    }

    private List<FailedMessage> failuresOf(Trouble trouble) {
        return messages.failed(100).stream()
                .filter(each -> each.cause().contains("order " + trouble.number()))
                .toList();
    }

    private void awaitShipments(int number, String... types) {
        await().untilAsserted(() -> assertThat(
                        sql.queryForList("SELECT type FROM shipment WHERE number = ?", String.class, number))
                .containsExactlyInAnyOrder(types));
    }

    private void assertOrders(String id, Integer... numbers) {
        assertThat(supervisor.existingEntity("parcel", id, Parcel.class).orders())
                .usingRecursiveComparison()
                .isEqualTo(Stream.of(numbers).map(Shop::order).toList());
    }

    /** Ignores the fatal errors, which a node passes to the handler of uncaught exceptions. */
    private static ConditionFactory await() {
        return Awaitility.await().dontCatchUncaughtExceptions();
    }
}
