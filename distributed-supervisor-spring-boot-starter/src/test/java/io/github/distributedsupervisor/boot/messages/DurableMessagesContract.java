package io.github.distributedsupervisor.boot.messages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DurableMessages;
import io.github.distributedsupervisor.boot.messages.Post.Log;
import io.github.distributedsupervisor.boot.messages.Post.Refused;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedMessage.Status;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.test.SupervisorCluster;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

/** A durable message exists only if its transaction commits, and takes effect once and in order. Each database must pass this. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class DurableMessagesContract {

    SupervisorCluster post;
    private JdbcTemplate jdbc;
    private TransactionTemplate transaction;
    private MessageOperations operations;
    String id = "";

    /** The properties of the data source. */
    abstract List<String> database();

    @BeforeAll
    void start() {
        post = Post.start(2, database());
        jdbc = post.node(0).applicationContext().getBean(JdbcTemplate.class);
        transaction = post.node(0).applicationContext().getBean(TransactionTemplate.class);
        operations = post.node(1).supervisor().operations().messages();
        jdbc.execute("create table if not exists booked (id serial, log varchar(99), line varchar(99))");
    }

    @AfterAll
    void stop() {
        post.close();
    }

    DurableMessages messages() {
        return post.node(0).supervisor().messages();
    }

    /** Messages to a new receiver. */
    Log receiver() {
        id = UUID.randomUUID().toString();
        return messages().to("log", id, Log.class);
    }

    private Log log(String ofId) {
        return post.node(1).supervisor().entity("log", ofId, Log.class);
    }

    private int waiting() {
        return jdbc.queryForObject(
                "select count(*) from supervised_message where receiver like ?", Integer.class, "%:" + id);
    }

    private List<String> booked() {
        return jdbc.query("select line from booked where log = ? order by id", (row, number) -> row.getString(1), id);
    }

    void awaitLines(String... lines) {
        await().untilAsserted(() -> assertThat(log(id).lines()).containsExactly(lines));
    }

    private List<FailedMessage> failed() {
        return operations.failed(1_000).stream()
                .filter(each -> each.receiver().endsWith(":" + id))
                .toList();
    }

    FailedMessage awaitFailed(Status status) {
        await().until(() -> failed().stream().anyMatch(each -> each.status() == status));
        return failed().get(0);
    }

    @Test
    void aMessageExistsOnlyIfItsTransactionCommits() {
        Log receiver = receiver();

        transaction.executeWithoutResult(status -> {
            receiver.book("rolled back");
            status.setRollbackOnly();
        });
        transaction.executeWithoutResult(status -> {
            receiver.book("a");
            receiver.note("b");
        });
        receiver.book("alone");

        awaitLines("a", "b", "alone");
        assertThat(booked()).containsExactly("a", "alone");
        assertThat(waiting()).isZero();
    }

    @Test
    void aListenerAfterTheTransactionCommitsItsMessageAlone() {
        Log receiver = receiver();

        transaction.executeWithoutResult(status -> {
            status.setRollbackOnly();
            TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                @Override
                public void afterCompletion(int outcome) {
                    receiver.note("afterwards");
                }
            });
        });

        awaitLines("afterwards");
    }

    @Test
    void aCallbackAfterTheCommitCommitsItsMessageAlone() {
        Log receiver = receiver();
        transaction.executeWithoutResult(
                status -> TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
                    @Override
                    public void afterCommit() {
                        receiver.note("afterwards");
                        awaitLines("afterwards");
                    }
                }));
    }

    @Test
    void aTurnWithoutATransactionCannotSendFromAnotherOne() {
        receiver();
        assertThatThrownBy(() -> log("sender-" + id).forwardThroughService(id))
                .hasMessageContaining("is not that of its child's turn");
        assertThat(waiting()).isZero();
    }

    @Test
    void aReceiverThatHasEndedWithItsLastMessageStaysAway() {
        for (int i = 0; i < 10; i++) {
            Log receiver = receiver();
            transaction.executeWithoutResult(status -> {
                receiver.book("a");
                receiver.close();
            });
            await().until(() -> waiting() == 0);
            await().during(Duration.ofMillis(200))
                    .until(() -> post.supervisor().whereis("log:" + id).isEmpty());
        }
    }

    @Test
    void aMessageThatAlwaysMeetsAConflictCanBeSeenAndDiscarded() {
        Log receiver = receiver();
        receiver.book("conflict");
        receiver.book("later");
        FailedMessage stuck = awaitFailed(Status.RETRYING);
        assertThat(stuck.attempts()).isZero();
        assertThat(stuck.cause()).contains("always locked");
        assertThat(operations.discard(stuck.id())).isTrue();
        awaitLines("later");
    }

    @Test
    void manySmallAndLargeMessagesArriveInOrder() {
        Log receiver = receiver();
        String[] lines = IntStream.range(0, 130)
                .mapToObj(i -> i % 60 == 7 ? i + "x".repeat(20_000) : "line " + i)
                .toArray(String[]::new);

        transaction.executeWithoutResult(status -> List.of(lines).forEach(receiver::note));

        awaitLines(lines);
    }

    @Test
    void aMessageThatCommitsAfterALaterOneIsNotSkipped() {
        Log receiver = receiver();

        transaction.executeWithoutResult(status -> {
            receiver.note("slow");
            CompletableFuture.runAsync(() -> receiver.note("quick")).join();
            awaitLines("quick");
        });

        awaitLines("quick", "slow");
    }

    @Test
    void aChildSendsWithItsTurn() {
        receiver();
        Log sender = log("sender-" + id);

        sender.forward(id, "a", false);
        assertThatThrownBy(() -> sender.forward(id, "crashed", true)).hasMessageContaining("as asked");
        sender.forwardInTransaction(id, "b", false);
        assertThatThrownBy(() -> sender.forwardInTransaction(id, "taken back", true))
                .isInstanceOf(Refused.class);
        post.failNextCommit("log:sender-" + id);
        assertThatThrownBy(() -> sender.forward(id, "not committed", false)).isNotNull();
        sender.forward(id, "c", false);

        awaitLines("a", "b", "c");
        assertThat(sender.lines()).containsExactly("sent a", "sent b", "sent c");
    }

    @Test
    void aMessageTakesEffectOnceWhateverBecomesOfItsCommit() {
        Log receiver = receiver();
        post.loseNextCommit("log:" + id);
        post.loseNextCommitAnswer("log:" + id);
        post.failNextCommit("log:" + id);
        post.loseNextCommitAnswer("log:" + id);

        receiver.book("a");
        receiver.note("b");
        receiver.book("c");

        awaitLines("a", "b", "c");
        assertThat(booked()).containsExactly("a", "c");
    }

    @Test
    void aSweepFindsADelayedMessageWhenItsTimeHasCome() {
        Log receiver = receiver();

        messages().after(Duration.ofDays(3)).to("log", id, Log.class).note("in three days");
        messages().after(Duration.ofMillis(300)).to("log", id, Log.class).note("soon");
        receiver.note("now");

        await().untilAsserted(() -> assertThat(log(id).lines()).containsExactlyInAnyOrder("now", "soon"));
        assertThat(waiting()).isEqualTo(1);
        assertThat(operations.backlog().delayed()).isPositive();
    }

    @Test
    void aReceiverThatEndsComesBackForItsNextMessage() {
        Log receiver = receiver();

        transaction.executeWithoutResult(status -> {
            receiver.book("a");
            receiver.close();
            receiver.book("b");
        });

        await().until(() -> waiting() == 0);
        assertThat(booked()).containsExactly("a", "b");
        assertThat(log(id).lines()).containsExactly("b");
    }

    @Test
    void aDeadLetterHoldsBackLaterMessagesButNoCallsUntilItIsRepeated() {
        Log receiver = receiver();
        Post.BROKEN.add(id);
        receiver.book(id);
        receiver.book("later");

        FailedMessage dead = awaitFailed(Status.DEAD_LETTER);

        assertThat(dead.attempts()).isEqualTo(3);
        assertThat(dead.cause()).contains("broken by");
        assertThat(dead.method()).isEqualTo("book(java.lang.String)");
        assertThat(dead.arguments()).contains(id);
        await().until(() -> Post.SET_ASIDE.contains(dead));
        MessageBacklog backlog = operations.backlog();
        assertThat(List.of(
                        backlog.deadLetters(),
                        backlog.due(),
                        backlog.oldestDue().toMillis()))
                .allMatch(number -> number > 0);
        log(id).note("a call");
        assertThat(log(id).lines()).containsExactly("a call");

        Post.BROKEN.remove(id);
        assertThat(operations.repeat(dead.id())).isTrue();

        awaitLines("a call", id, "later");
        assertThat(booked()).containsExactly(id, "later");
        assertThat(operations.repeat(dead.id())).isFalse();
    }

    @Test
    void deadLettersCanBeDiscardedAndQuarantineNobody() {
        Log receiver = receiver();
        Post.BROKEN.add(id);
        IntStream.range(0, 4).forEach(i -> receiver.note(id));
        receiver.note("later");

        for (int i = 0; i < 4; i++) {
            assertThat(operations.discard(awaitFailed(Status.DEAD_LETTER).id())).isTrue();
        }

        awaitLines("later");
    }

    @Test
    void aMessageThatIsDiscardedDuringItsTurnHasNoEffect() {
        Log receiver = receiver();
        CompletableFuture<Boolean> discarded = new CompletableFuture<>();
        Post.HELD.put(id, discarded);
        Post.BUSY.add(id);
        receiver.book(id);
        receiver.book("later");

        await().until(() -> discarded.getNumberOfDependents() > 0);
        discarded.complete(operations.discard(awaitFailed(Status.RETRYING).id()));

        assertThat(discarded).isCompletedWithValue(true);
        awaitLines("later");
        assertThat(booked()).containsExactly("later");
    }

    @Test
    void anAnswerSetsAMessageAsideWithoutItsEffect() {
        Log receiver = receiver();

        receiver.book("refused with a row");
        receiver.note("refused without one");
        receiver.book("later");

        awaitLines("later");
        assertThat(booked()).containsExactly("later");
        assertThat(failed()).extracting(FailedMessage::status).containsExactly(Status.REFUSED, Status.REFUSED);
    }

    @Test
    void aMessageToNobodyIsRefused() {
        id = "unknown-" + UUID.randomUUID();
        messages().to("log", id, Log.class).note("a");
        assertThat(awaitFailed(Status.REFUSED).cause()).contains("no log unknown");

        receiver();
        messages().to("started", id, Log.class).note("a");
        FailedMessage refused = awaitFailed(Status.REFUSED);
        assertThat(refused.cause()).contains("no such child");

        Log started = post.supervisor()
                .startChild(ChildSpec.of("started").name("started:" + id))
                .as(Log.class);
        operations.repeat(refused.id());
        await().untilAsserted(() -> assertThat(started.lines()).containsExactly("a"));
    }

    @Test
    void eachAttemptAtAnOutsideEffectHasTheSameId() {
        Log receiver = receiver();
        Post.BUSY.add(id);

        receiver.mail(id);
        receiver.mail("other " + id);

        awaitLines(id, "other " + id);
        assertThat(Post.MAILED.get(id))
                .hasSize(2)
                .containsOnly(Post.MAILED.get(id).get(0))
                .doesNotContainAnyElementsOf(Post.MAILED.get("other " + id));
        assertThatThrownBy(() -> log(id).mail("a call")).hasMessageContaining("not handling a durable message");
    }

    @Test
    void aRenamedMethodIsFoundAndAnUnknownOneWaitsWithoutUsingUpAttempts() throws Exception {
        Log receiver = receiver();
        Log later = messages().after(Duration.ofDays(1)).to("log", id, Log.class);
        later.note("renamed");
        later.note("of the next version");
        List<Long> rows = jdbc.query(
                "select id from supervised_message where receiver = ? order by id",
                (row, number) -> row.getLong(1),
                "log:" + id);

        sendNowAs(rows.get(0), "jot(java.lang.String)");
        sendNowAs(rows.get(1), "sing(java.lang.String)");
        receiver.note("later");

        FailedMessage waits = awaitFailed(Status.RETRYING);
        assertThat(waits.attempts()).isZero();
        assertThat(waits.cause()).contains("no void method sing");
        assertThat(log(id).lines()).containsExactly("renamed");
        sendNowAs(rows.get(1), "note(java.lang.String)");
        awaitLines("renamed", "of the next version", "later");
    }

    private void sendNowAs(long row, String signature) throws Exception {
        MessageContent old = MessageContent.of(
                jdbc.queryForObject("select content from supervised_message where id = ?", byte[].class, row));
        byte[] content = new MessageContent(old.key(), signature, old.headers(), old.arguments()).toBytes();
        jdbc.update("update supervised_message set due_at = 0, content = ? where id = ?", content, row);
    }

    @Test
    void mistakesAreRefusedAtTheSend() {
        Log receiver = receiver();
        TransactionTemplate readOnly = new TransactionTemplate(transaction.getTransactionManager());
        readOnly.setReadOnly(true);
        TransactionTemplate other =
                new TransactionTemplate(new JdbcTransactionManager(new DriverManagerDataSource("jdbc:h2:mem:")));

        assertThatThrownBy(receiver::lines).hasMessageContaining("it has a result");
        assertThatThrownBy(() -> messages().to("durable", id, Log.class)).hasMessageContaining("is not transactional");
        assertThatThrownBy(() -> messages().to("lgo", id, Log.class)).isInstanceOf(UnknownChildTypeException.class);
        assertThatThrownBy(() -> messages().to("log", id, Runnable.class)).hasMessageContaining("does not implement");
        assertThatThrownBy(() -> messages().after(Duration.ofDays(40_000))).hasMessageContaining("at most 100 years");
        assertThatThrownBy(() -> receiver.take(new byte[2_000_000])).isInstanceOf(MessageTooLargeException.class);
        assertThatThrownBy(() -> receiver.take(new Thread()))
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("take(");
        assertThatThrownBy(() -> readOnly.executeWithoutResult(status -> receiver.note("a")))
                .hasMessageContaining("read-only");
        assertThatThrownBy(() -> other.executeWithoutResult(status -> {
                    waiting(); // takes a connection of the right data source, outside the transaction
                    receiver.note("a");
                }))
                .hasMessageContaining("another DataSource");
        assertThatThrownBy(
                        () -> post.supervisor().entity("durable", id, Log.class).forward(id, "a", false))
                .hasMessageContaining("would not commit with its state");

        assertThat(waiting()).isZero();
    }
}
