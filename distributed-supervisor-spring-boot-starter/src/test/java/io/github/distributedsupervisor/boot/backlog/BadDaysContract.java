package io.github.distributedsupervisor.boot.backlog;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.boot.backlog.Shop.Mail;
import io.github.distributedsupervisor.boot.backlog.Shop.Wallet;
import io.github.distributedsupervisor.exception.RetryLaterException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.FailedPage;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.TypeBacklog;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.dao.CannotAcquireLockException;
import org.springframework.dao.QueryTimeoutException;

/** A newsletter, a slow provider, an outage or a deployment stops no other work, and changes no result. */
abstract class BadDaysContract extends ShopUnderTest {

    /** More than a page of a sweep. */
    int newsletter() {
        return 1_100;
    }

    int failingMails() {
        return 25;
    }

    private Map<String, Integer> providerHangs() {
        Map<String, Integer> requests = new ConcurrentHashMap<>();
        CompletableFuture<Boolean> answer = providerAnswers;
        providerDoes((node, address) -> {
            requests.merge(node, 1, Integer::sum);
            answer.join();
        });
        return requests;
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aNewsletterToAHangingProviderLeavesRoomForCallsAndDeadlines(int delayMillis) {
        Map<String, Integer> requests = providerHangs();

        mails("mail", newsletter(), Duration.ofMillis(delayMillis), Mail::send);

        await().untilAsserted(() -> assertThat(requests).containsValue(CONCURRENCY));
        call("order").deposit(1);
        long began = System.nanoTime();
        aDeadlineArrives();
        System.out.printf(
                "a deadline beside %d mails took %d ms%n", newsletter(), (System.nanoTime() - began) / 1_000_000);
        assertThat(requests.values()).allMatch(each -> each <= CONCURRENCY);
    }

    @Test
    void mailsThatHangInTransactionsLeaveConnectionsForCallsAndOtherTypes() {
        Map<String, Integer> requests = providerHangs();

        mails("mail", 40, Duration.ZERO, Mail::sendInTransaction);

        await().untilAsserted(() -> assertThat(requests.values()).containsExactly(6, 6));
        call("order").deposit(1);
        aDeadlineArrives();
    }

    @Test
    void theConcurrencyOfATypeHoldsOnEachNode() {
        Map<String, Integer> requests = providerHangs();

        mails("text-message", 40, Duration.ZERO, Mail::send);

        await().untilAsserted(() -> assertThat(requests.values()).containsExactly(2, 2));
        aDeadlineArrives();
        assertThat(requests.values()).containsExactly(2, 2);
        providerAnswers.complete(true);
        awaitNoMessage();
        assertThat(requests.values().stream().mapToInt(each -> each).sum()).isEqualTo(40);
    }

    @Test
    void receiversThatDoNotAnswerHoldNoPlace() {
        Map<String, Integer> requests = providerHangs();
        for (String stuck : List.of(id + 0, id + 1)) {
            new Thread(() ->
                            supervisor.entity("text-message", stuck, Mail.class).send(stuck))
                    .start();
        }
        await().until(() -> requests.values().stream().mapToInt(each -> each).sum() == 2);
        List<String> mailed = new CopyOnWriteArrayList<>();
        providerDoes((node, address) -> mailed.add(address));

        mails("text-message", 2, Duration.ZERO, Mail::send);
        aDeadlineArrives(); // by now both nodes wait for them
        supervisor.messages().to("text-message", id, Mail.class).send(id);

        await().alias("before their hints expire")
                .atMost(Duration.ofSeconds(25))
                .until(() -> mailed.equals(List.of(id)));
    }

    @Test
    void theMessagesOfARenamedTypeAreAllShownAndStopNoOthers(CapturedOutput log) {
        mails("mail", 200, Duration.ofDays(1), Mail::send);

        jdbc.update("update supervised_message set receiver = replace(receiver, 'mail:', 'letter:'), due_at = 0");

        aDeadlineArrives();
        await().untilAsserted(() -> assertThat(
                        operations.failed("letter", null, 1_000).messages())
                .hasSize(200)
                .allMatch(each -> each.cause().equals("no node has the child type 'letter'")));
        assertThat(log).contains("200 durable messages wait, because no node has the child type 'letter'");
        providerHangs();
        jdbc.update(
                "update supervised_message set receiver = ? where receiver = ?", "mail:" + id + 0, "letter:" + id + 0);
        assertThat(operations.discardAll("mail"))
                .as("one whose type has returned")
                .isZero();
        assertThat(operations.discardAll("letter")).isEqualTo(199);
    }

    @ParameterizedTest
    @CsvSource({"false, true, 3", "true, true, 3", "true, false, 6"})
    void aMethodThatAlwaysTimesOutOrConflictsHasALimit(boolean inTransaction, boolean timesOut, int expected) {
        AtomicInteger sent = new AtomicInteger();
        providerDoes((node, address) -> {
            sent.incrementAndGet();
            throw timesOut ? new QueryTimeoutException("too slow") : new CannotAcquireLockException("too slow");
        });

        mails("mail", 1, Duration.ZERO, inTransaction ? Mail::sendInTransaction : Mail::send);

        assertThat(awaitDeadLetters(1).cause()).contains("too slow");
        assertThat(sent).hasValue(expected);
    }

    @Test
    void anOutageOfTheProviderOutlastsAllAttemptsAndEndsByItself() {
        AtomicInteger tries = new AtomicInteger();
        providerDoes((node, address) -> {
            if (tries.incrementAndGet() < 7) {
                throw new RetryLaterException("the provider is down");
            }
        });

        mails("mail", 1, Duration.ZERO, Mail::send);

        awaitNoMessage();
        assertThat(tries).hasValue(7);
    }

    @Test
    void theDelayOfARetryReachesMessagesAndCallers() {
        providerDoes((node, address) -> {
            throw RetryLaterException.after(Duration.ofHours(2), "too many requests");
        });

        mails("mail", 1, Duration.ZERO, Mail::send);

        await().until(() -> operations.failed(1).size() == 1);
        assertThat(jdbc.queryForObject("select (retry_at - due_since) / 60000 from supervised_message", Long.class))
                .isBetween(120L, 122L);
        for (int node = 0; node < 2; node++) {
            Mail mail = cluster.supervisor(node).entity("mail", id, Mail.class);
            assertThatThrownBy(() -> mail.send(id))
                    .isInstanceOfSatisfying(
                            RetryLaterException.class,
                            later -> assertThat(later.retryAfter()).hasValue(Duration.ofHours(2)));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aChildDoesNotExpireWhileAMessageWaitsForIt(boolean deadLetter) {
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to("wallet", id, Wallet.class)
                .deposit(10);
        supervisor
                .messages()
                .after(Duration.ofDays(1))
                .to("wallet", id, Wallet.class)
                .deposit(10);
        call("wallet").deposit(100);
        if (deadLetter) {
            Shop.BROKEN_AMOUNTS.add(10L);
            jdbc.update("update supervised_message set due_at = 0");
            awaitDeadLetters(1);
        }

        for (String other : List.of(id + 1, id + 2)) {
            supervisor.entity("wallet", other, Wallet.class).deposit(1);
            await().until(() -> supervisor.whereis("wallet:" + other).isEmpty());
        }

        supervisor
                .messages()
                .after(Duration.ofDays(9))
                .to("wallet", id, Wallet.class)
                .deposit(0); // keeps it for the check
        Shop.BROKEN_AMOUNTS.clear();
        operations.repeatAll("wallet");
        cluster.deliverMessagesDueWithin(Duration.ofDays(1));
        assertThat(call("wallet").balance()).isEqualTo(120);
        cluster.deliverMessagesDueWithin(Duration.ofDays(9));
        await().until(() -> supervisor.whereis("wallet:" + id).isEmpty());
    }

    private void end(String type, boolean byItself) {
        askToEnd(type, byItself);
        await().until(() -> supervisor.whereis(type + ":" + id).isEmpty());
    }

    private void askToEnd(String type, boolean byItself) {
        if (byItself) {
            call(type).close();
        } else {
            supervisor.terminateChild(type + ":" + id);
        }
    }

    /** The row comes back, as if the node had died before it could delete it. */
    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void whatAChildHasSentToItselfEndsWithIt(boolean byItself, boolean withSuccessor) {
        call("order").depositLater(Duration.ofDays(1), 1_000);
        String columns = "cluster_name, supervisor_name, receiver, due_at, due_since, content";
        Object[] row = jdbc.queryForMap("select " + columns + " from supervised_message")
                .values()
                .toArray();

        end("order", byItself);

        awaitNoMessage();
        jdbc.update("insert into supervised_message (" + columns + ") values (?, ?, ?, ?, ?, ?)", row);
        if (withSuccessor) {
            call("order").depositLater(Duration.ofDays(1), 5);
        }
        cluster.deliverMessagesDueWithin(Duration.ofDays(1));
        assertThat(Shop.STARTS).containsEntry(id, withSuccessor ? 2 : 1);
        assertThat(call("order").balance()).isEqualTo(withSuccessor ? 5 : 0);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDeadLetterBlocksNoSuccessor(boolean byItself) {
        Shop.BROKEN_AMOUNTS.add(13L);
        send("order").deposit(13);
        awaitDeadLetters(1);

        end("order", byItself);
        send("order").deposit(1);

        await().until(() -> call("order").balance() == 1);
        assertThat(operations.failed(9)).singleElement().satisfies(failed -> {
            assertThat(failed.status()).isEqualTo(FailedMessage.Status.REFUSED);
            assertThat(failed.cause()).contains("its receiver has ended", "cannot book 13");
        });
    }

    @ParameterizedTest
    @MethodSource(FailureBeforeEnd.ALL)
    void onlyItsOwnFailureKeepsAMessageFromTheSuccessor(FailureBeforeEnd given) {
        providerDoes((node, address) -> {
            throw given.failure();
        });
        send("purse").deposit(13);
        awaitDelayedRetry();
        providerDoes((node, address) -> {});

        askToEnd("purse", given.byItself());
        // the retry may start the successor before anybody sees the gap
        await().until(() -> supervisor.whereis("purse:" + id).isEmpty()
                || jdbc.queryForList("select id from supervised_message").isEmpty());
        send("purse").deposit(1);
        jdbc.update("update supervised_message set retry_at = 1 where retry_at > 1");

        await().until(() -> operations.backlog().due() == 0);
        assertThat(call("purse").balance()).isEqualTo(given.balance());
        assertThat(operations.failed(9)).hasSize(given.balance() == 1 ? 1 : 0);
    }

    @Test
    void aFailedMessageToItselfHoldsBackNoSuccessor() {
        providerDoes((node, address) -> {
            throw new QueryTimeoutException("too slow");
        });
        call("purse").depositLater(Duration.ofMillis(1), 13);
        awaitDelayedRetry();
        providerDoes((node, address) -> {});

        end("purse", true);
        send("purse").deposit(1);

        awaitNoMessage();
        assertThat(call("purse").balance()).isOne();
    }

    private void awaitDelayedRetry() {
        await().untilAsserted(
                        () -> assertThat(jdbc.queryForList("select id from supervised_message where retry_at > 1"))
                                .isNotEmpty());
    }

    @Test
    void aMessageToAnExistingChildCreatesNone() {
        LongSupplier dropped = () -> cluster.nodes().stream()
                .mapToLong(node -> node.supervisor().statistics().droppedMessages())
                .sum();
        long before = dropped.getAsLong();
        Wallet existing = supervisor.messages().toExisting("order", id, Wallet.class);

        existing.deposit(100);

        await().until(() -> dropped.getAsLong() == before + 1);
        assertThat(Shop.STARTS).doesNotContainKey(id);
        send("order").deposit(1);
        existing.deposit(10);
        awaitNoMessage();
        assertThat(call("order").balance()).isEqualTo(11);
    }

    @Test
    void aPausedTypeGetsCallsButNoMessagesOnAnyNode() {
        List<String> mailed = new CopyOnWriteArrayList<>();
        providerDoes((node, address) -> mailed.add(address));
        supervisor.startChild(ChildSpec.of("mail").name("mail:" + id + 0));

        operations.pause("mail");
        mails("mail", 6, Duration.ZERO, Mail::send);

        aDeadlineArrives();
        supervisor.existingEntity("mail", id + 0, Mail.class).send(id);
        assertThat(mailed).containsExactly(id);
        assertThat(operations.backlogByType())
                .filteredOn(TypeBacklog::paused)
                .singleElement()
                .satisfies(type -> {
                    assertThat(type.type()).isEqualTo("mail");
                    assertThat(type.backlog().due()).isEqualTo(6);
                    assertThat(type.backlog().oldestDue()).isPositive();
                });
        assertThatThrownBy(() -> operations.pause("mial")).hasMessageContaining("there are [mail, order");
        supervisor.operations().messages().resume("mail");
        awaitNoMessage();
        assertThat(mailed).hasSize(7);
    }

    @ParameterizedTest
    @ValueSource(strings = {"mail", "post"})
    void aMessageOrEventThatWaitsForItsRetryKeepsAgeingAndTellsItsNextAttempt(String type) {
        providerDoes((node, address) -> {
            throw RetryLaterException.after(Duration.ofHours(1), "the provider is down");
        });
        call("order").depositLater(Duration.ofDays(1), 1);

        if (type.equals("post")) {
            cluster.node(0).applicationContext().publishEvent(new Shop.Letter(id));
        } else {
            mails(type, 1, Duration.ZERO, Mail::send);
        }

        await().untilAsserted(() -> assertThat(operations.retryingByType()).isEqualTo(Map.of(type, 1L)));
        FailedPage page = operations.failed(type, null, 1);
        FailedMessage failed = page.messages().get(0);
        Instant next = operations.nextAttempts(page).get(failed.id());
        assertThat(Duration.between(failed.dueSince(), next).toMinutes()).isBetween(59L, 62L);
        assertThat(operations.backlog()).returns(1L, MessageBacklog::due).returns(1L, MessageBacklog::delayed);
        assertThat(operations.backlogOf(failed.receiver()))
                .returns(1L, MessageBacklog::due)
                .returns(0L, MessageBacklog::delayed);
        assertThat(operations.failedOf(failed.receiver())).containsExactly(failed);
        assertThat(operations.failedOf(type + ":nobody")).isEmpty();
        double age = operations.backlog().oldestDue().toMillis() / 1_000.0;
        await().until(() -> ageOf(type) > age && ageOf("order") == 0);
        providerDoes((node, address) -> {});
        operations.repeat(failed.id());
        await().until(() -> ageOf(type) == 0);
        assertThat(operations.retryingByType()).isEmpty();
    }

    private double ageOf(String type) {
        MeterRegistry meters = cluster.node(1).applicationContext().getBean(MeterRegistry.class);
        return meters.get("distributed.supervisor.messages.age")
                .tag("child.type", type)
                .gauge()
                .value();
    }

    @Test
    void equalFailuresAreLoggedOnceListedInPagesAndRetriedTogether(CapturedOutput log) {
        providerDoes((node, address) -> {
            throw new UnsupportedOperationException("no mailbox for " + address);
        });
        Shop.BROKEN_AMOUNTS.add(13L);
        send("order").deposit(13);

        mails("text-message", failingMails(), Duration.ZERO, Mail::send);

        awaitDeadLetters(failingMails() + 1);
        assertThat(operations.nextAttempts(operations.failed(null, null, 10))).isEmpty();
        assertThat(operations.retryingByType()).isEmpty();
        assertThat(log.getAll()
                        .lines()
                        .filter(line -> line.contains("no mailbox for") && !line.contains("more failures")))
                .as("a stack and a message on each node")
                .hasSizeBetween(1, 4);
        List<FailedMessage> listed = new ArrayList<>();
        String cursor = null;
        do {
            FailedPage page = operations.failed("text-message", cursor, 10);
            listed.addAll(page.messages());
            cursor = page.next();
        } while (cursor != null);
        assertThat(listed).hasSize(failingMails()).doesNotHaveDuplicates().allMatch(each -> each.attempts() == 1);
        providerDoes((node, address) -> {});
        assertThat(operations.repeatAll("text-message")).isEqualTo(failingMails());
        assertThat(operations.discardAll("order")).isOne();
        awaitNoMessage();
    }
}
