package io.github.distributedsupervisor.boot.released;

import static io.github.distributedsupervisor.boot.released.TransactionsFixtureWriter.JOB;
import static io.github.distributedsupervisor.boot.released.TransactionsFixtureWriter.scheduleOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.released.TransactionsFixtureWriter.Ledger;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.internal.bridge.DelayedMessages;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;

/** Stored data opens whole: what the real build of a release has written with {@link TransactionsFixtureWriter}. */
class ReleasedTransactionsTest {

    /** When the clock of the writer began. */
    private static final Instant WRITTEN = Instant.parse("2100-01-01T00:00:00Z");

    private DistributedSupervisor supervisor;
    private MessageOperations messages;
    private JdbcTemplate sql;

    ScratchDatabase newDatabase() {
        return ScratchDatabase.h2();
    }

    @ParameterizedTest
    @ValueSource(strings = {"129bf865", "ee0d7997", "96f325e4", "04773529"})
    void childrenJobAndMessagesOpenWhole(String release) throws Exception {
        Fixture fixture =
                Fixture.load(release, newDatabase()).onTheSameMachine().longAfterTheKill();
        sql = fixture.sql;
        sql.update("DELETE FROM supervised_message WHERE receiver NOT LIKE 'ledger:%'"); // see ReleasedEventsTest
        checkFormats();
        try (ConfigurableApplicationContext node =
                fixture.start("node-a", TransactionsFixtureWriter.mode(Fixture.NO_DEFAULTS))) {
            supervisor = node.getBean(DistributedSupervisor.class);
            messages = supervisor.operations().messages();

            checkDueMessages();
            checkReceiptAndReminder();
            checkFailedMessages();
            checkDelayedMessages();
            checkJob();

            assertThat(messages.backlog()).isEqualTo(MessageBacklog.NONE);
            assertThat(sql.queryForList("SELECT clerk FROM booking WHERE request <> 'opening'", String.class))
                    .as("the context of the sender, once for each message")
                    .hasSize(11)
                    .containsOnly("Zoë");
        }
    }

    /** No node has started yet, so these are the bytes of the release. */
    private void checkFormats() {
        String records = "SELECT content FROM supervised_child WHERE child_type = 'ledger' OR child_name = ?";
        assertThat(sql.queryForList(records, byte[].class, JOB)).hasSize(4).allMatch(content -> content[0] == 9);
        assertThat(sql.queryForList("SELECT content FROM supervised_message", byte[].class))
                .hasSize(10)
                .allMatch(content -> content[0] == 10);
    }

    private void checkDueMessages() {
        awaitOrders("sleeping", 1, 4, 2, 3);
        awaitOrders("new", 11, 10);
    }

    private void checkReceiptAndReminder() {
        assertThat(ledger("sleeping").open("opening", Shop.order(1))).isOne();
        assertThatThrownBy(() -> ledger("sleeping").open("opening", Shop.order(2)))
                .isInstanceOf(RequestKeyException.class);
        awaitOrders("sleeping", 1, 4, 2, 3);
        assertThat(scheduleOf(supervisor, "ledger:sleeping").next()).isEqualTo(TimedFixtureWriter.TRIAL_ENDS);
    }

    private void checkFailedMessages() {
        sql.update("DELETE FROM obstacle");
        awaitOrders("refusing", 31);
        awaitOrders("crashing");
        assertThat(messages.backlog().due()).as("behind the dead letter").isOne();
        List<FailedMessage> failed = messages.failed(10);
        assertThat(failed)
                .extracting(FailedMessage::receiver, FailedMessage::status, FailedMessage::attempts)
                .containsExactly(
                        tuple("ledger:crashing", FailedMessage.Status.DEAD_LETTER, 2),
                        tuple("ledger:refusing", FailedMessage.Status.REFUSED, 1));

        for (FailedMessage message : failed) {
            assertThat(message.method()).startsWith("book(");
            assertThat(message.arguments()).contains("19.90");
            assertThat(message.dueSince()).isBetween(WRITTEN, WRITTEN.plus(Duration.ofHours(1)));
            assertThat(messages.repeat(message.id())).isTrue();
        }

        awaitOrders("crashing", 40, 41);
        awaitOrders("refusing", 31, 30);
        assertThat(failed.get(0).cause()).contains("crashed at " + messageIdOf(40));
        assertThat(failed.get(1).cause()).contains("refused " + messageIdOf(30));
    }

    private void checkDelayedMessages() {
        releaseUntilDay(2);
        assertThat(messages.backlog().delayed()).isEqualTo(2);
        assertThat(supervisor.whereis("ledger:delayed")).isEmpty();
        releaseUntilDay(4);
        awaitOrders("delayed", 20);
        assertThat(messages.backlog().delayed()).isOne();
        releaseUntilDay(31);
        awaitOrders("delayed", 20, 21);
    }

    private void releaseUntilDay(int day) {
        ((DelayedMessages) messages)
                .releaseWithin(Duration.between(Instant.now(), WRITTEN).plusDays(day));
    }

    private void checkJob() {
        await().until(() -> supervisor.localChildren().containsKey(JOB));
        ScheduleReport schedule = scheduleOf(supervisor, JOB);
        assertThat(schedule.next()).isCloseTo(WRITTEN.plus(Duration.ofDays(30)), within(Duration.ofHours(1)));
        assertThat(schedule.last().endedAt()).isAfter(WRITTEN);
        assertThat(schedule.last().failure()).isNull();
        assertThat(sql.queryForList("SELECT id FROM bill")).hasSize(1);

        supervisor.operations().runNow(JOB, schedule.name());

        await().until(() -> scheduleOf(supervisor, JOB).last().endedAt().isBefore(WRITTEN));
        assertThat(sql.queryForList("SELECT id FROM bill")).hasSize(2);
    }

    /** Waits for the rows first, because a call would wake the receiver. */
    private void awaitOrders(String id, Integer... numbers) {
        await().untilAsserted(() -> assertThat(
                        sql.queryForList("SELECT number FROM booking WHERE ledger = ?", Integer.class, id))
                .containsExactlyInAnyOrder(numbers));
        assertThat(ledger(id).orders())
                .usingRecursiveComparison()
                .isEqualTo(Stream.of(numbers).map(Shop::order).toList());
    }

    private String messageIdOf(int number) {
        return sql.queryForObject("SELECT request FROM booking WHERE number = ?", String.class, number);
    }

    private Ledger ledger(String id) {
        return supervisor.existingEntity("ledger", id, Ledger.class);
    }
}
