package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.HandDrivenNetwork.Sent;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Shows how channels handle replies, deadlines and limits. */
@Timeout(30)
class ChannelsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration A_PAUSE = Duration.ofMillis(200);
    private static final Reply OUT_OF_ORDER = Reply.Refused.OUT_OF_ORDER;

    private final HandDrivenTime time = new HandDrivenTime(1_000);
    private final HandDrivenNetwork network = new HandDrivenNetwork(time);
    private final Map<String, Object> outcomes = network.outcomes;
    private final Channels channels = network.channels(4, 6);

    @Test
    void sendsInOrderWithoutWaitingForReplies() {
        send("a", "b", "c");

        assertThat(network.sent.stream().map(Sent::session).distinct()).hasSize(1);
        assertThat(network.newlySent()).containsExactly("node-1 a 0", "node-1 b 1", "node-1 c 2");
        network.accept("c", "a", "b");
        assertThat(outcomes.keySet()).containsExactly("c", "a", "b");
        assertThat(network.newlySent()).isEmpty();
    }

    @Test
    void limitsMessagesInFlight() {
        Channels wide = network.channels(2_000, 2_000);
        for (int i = 0; i < 1_030; i++) {
            wide.send("room", network.pending("m" + i, PATIENCE));
        }
        assertThat(network.sent).hasSize(1_024);

        network.accept("m0", "m1");
        assertThat(network.sent).hasSize(1_026);
    }

    @Test
    void lateCallFailsAloneAndIsNotSentAgain() {
        send("a", "b", "c");
        network.newlySent();

        network.reply("c", Reply.Refused.LATE);
        send("d");

        assertThat(outcomes).containsOnlyKeys("c");
        assertThat(outcomes.get("c")).isInstanceOf(ChildUnavailableException.class);
        assertThat(network.newlySent()).containsExactly("node-1 d 3");
    }

    @Test
    void lateCallDoesNotShowThatEarlierOnesWereTaken() {
        send("a", "b", "c");
        network.newlySent();

        network.reply("c", Reply.Refused.LATE);
        network.reply("a", Reply.Refused.NOT_HERE);
        network.reply("b", Reply.Refused.NOT_HERE);
        time.pass(A_PAUSE);

        assertThat(network.newlySent()).containsExactly("node-1 a 0", "node-1 b 1");
    }

    @Test
    void callThatHasWaitedHereTellsItsWholeTimeout() {
        Channels wide = network.channels(2_000, 2_000);
        for (int i = 0; i <= 1_024; i++) {
            wide.send("room", network.pending("m" + i, PATIENCE));
        }

        time.pass(Duration.ofSeconds(4));
        network.accept("m0");

        assertThat(network.sent.get(0).envelope().headers()).isEmpty();
        assertThat(network.sent.get(1_024).envelope().remainingMillis()).isEqualTo(1_000);
        assertThat(network.sent.get(1_024).envelope().timeoutMillis()).isEqualTo(5_000);
    }

    @Test
    void resendsRefusedMessagesInOrder() {
        send("a", "b", "c", "d");
        long firstSession = network.sent.get(0).session();
        network.newlySent();
        network.reply("d", OUT_OF_ORDER);
        network.reply("b", Reply.Refused.NOT_HERE);
        network.accept("a");
        network.reply("c", OUT_OF_ORDER);
        time.pass(A_PAUSE);

        assertThat(network.sent).allMatch(each -> each.session() > firstSession);
        assertThat(network.newlySent()).containsExactly("node-1 b 0", "node-1 c 1", "node-1 d 2");
        network.accept("b", "c", "d");
        assertThat(outcomes.keySet()).containsExactly("a", "b", "c", "d");
    }

    @Test
    void waitsWhileOutcomeOfMessageIsUnknown() {
        send("a", "b");
        network.newlySent();
        network.reply("b", Reply.Refused.FULL);
        send("c");
        time.pass(A_PAUSE);
        assertThat(network.newlySent()).isEmpty();

        network.accept("a");
        time.pass(A_PAUSE);
        assertThat(network.newlySent()).containsExactly("node-1 b 0", "node-1 c 1");
    }

    @Test
    void newRegistrationIsCalledAlthoughTheNodeOfTheOldOneIsSilent() {
        network.registration = 1;
        send("a");
        network.accept("a");
        network.newlySent();

        registerOn("node-2");
        send("b");

        assertThat(network.newlySent()).containsExactly("node-2 b 0");
    }

    @Test
    void openCallOfAnEndedRegistrationHoldsUpOnlyItsOwnSender() {
        network.registration = 1;
        send("a");
        network.newlySent();
        registerOn("node-2");
        Pending ofOther = network.pending("c", PATIENCE);
        ofOther.origin = "another thread";

        send("b");
        channels.send("room", ofOther);
        assertThat(network.newlySent()).containsExactly("node-2 c 0");

        network.reply("a", Reply.Refused.NOT_HERE);
        assertThat(network.newlySent()).containsExactly("node-2 a 1", "node-2 b 2");
    }

    private void registerOn(String node) {
        network.registration++;
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.at(node));
    }

    @Test
    void doesNotSendALostMessageAgain() {
        send("a", "b", "c");
        long firstSession = network.sent.get(0).session();
        network.newlySent();
        Reply lost = new Reply.Lost("node left");
        network.reply("a", lost);
        network.reply("b", OUT_OF_ORDER);
        send("d");
        network.accept("c");
        time.pass(A_PAUSE);

        assertThat(outcomes).containsEntry("a", lost).doesNotContainKeys("b", "d");
        assertThat(network.sent).allMatch(each -> each.session() > firstSession);
        assertThat(network.newlySent()).containsExactly("node-1 b 0", "node-1 d 1");
    }

    @Test
    void lostMessageStartsNewSession() {
        send("a", "b");
        long firstSession = network.sent.get(0).session();
        network.newlySent();
        network.accept("a");
        network.reply("b", new Reply.Lost("node left"));
        send("c");
        time.pass(A_PAUSE);

        assertThat(network.searches).isEqualTo(2);
        assertThat(network.sent).allMatch(each -> each.session() > firstSession);
        assertThat(network.newlySent()).containsExactly("node-1 c 0");
    }

    @Test
    void timeoutBeforeDeliveryReportsUnavailable() {
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.ON_ITS_WAY);
        send("a");
        time.pass(PATIENCE.minusMillis(1));
        assertThat(outcomes).isEmpty();

        time.pass(A_PAUSE);
        assertThat(outcomes.get("a")).isInstanceOf(ChildUnavailableException.class);
    }

    @Test
    void refusalOfTheStoreIsToldAlthoughAnotherAttemptIsUnderWay() {
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.delayedByStore("its row is locked"));
        send("a");
        time.pass(Duration.ofSeconds(2));
        assertThat(network.searches).isBetween(4, 7);
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.ON_ITS_WAY);

        time.pass(PATIENCE);

        assertThat((Throwable) outcomes.get("a")).hasMessageContaining("its row is locked");
    }

    @Test
    void timeoutAfterDeliveryReportsTimeout() {
        send("a");
        time.pass(PATIENCE.plus(A_PAUSE));

        assertThat(outcomes.get("a")).isInstanceOf(ChildCallTimeoutException.class);
    }

    @Test
    void messageAfterIdleTimeStillTimesOut() {
        for (Duration idle : List.of(A_PAUSE, Duration.ofMinutes(1))) {
            send("before " + idle);
            network.accept("before " + idle);
            time.pass(idle);

            send("after " + idle);
            time.pass(PATIENCE.plus(A_PAUSE));

            assertThat(outcomes.get("after " + idle)).isInstanceOf(ChildCallTimeoutException.class);
        }
        assertThat(network.searches).as("the idle channel was replaced").isEqualTo(2);
    }

    @Test
    void expiredRefusedMessageReportsMailboxFull() {
        send("a", "b");
        network.reply("b", Reply.Refused.FULL);
        time.pass(PATIENCE.plus(A_PAUSE));

        assertThat(outcomes.get("a")).isInstanceOf(ChildCallTimeoutException.class);
        assertThat(outcomes.get("b")).isInstanceOf(MailboxFullException.class);
    }

    @Test
    void tellsTheReceiverHowMuchTimeIsLeft() {
        send("a");
        time.pass(Duration.ofSeconds(1));
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.ON_ITS_WAY);
        network.reply("a", Reply.Refused.NOT_HERE);
        time.pass(Duration.ofSeconds(2));
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.at("node-2"));
        time.pass(A_PAUSE);

        assertThat(network.sent.get(0).envelope().remainingMillis()).isEqualTo(5_000);
        assertThat(network.sent.get(1).envelope().remainingMillis()).isBetween(1_800L, 2_000L);
    }

    @Test
    void countsLateRepliesAndDropsThem() {
        send("a", "b");
        time.pass(PATIENCE.plus(A_PAUSE));
        send("c");
        network.newlySent();
        network.accept("a");
        network.reply("b", OUT_OF_ORDER);
        assertThat(channels.lateReplies()).isEqualTo(2);
        assertThat(outcomes.values()).hasOnlyElementsOfType(ChildCallTimeoutException.class);

        network.accept("c");
        send("d");
        time.pass(A_PAUSE);
        assertThat(network.newlySent()).containsExactly("node-1 d 0");
        assertThat(outcomes).hasSize(3).containsEntry("c", Reply.Accepted.INSTANCE);
    }

    @Test
    void refusalAfterTimeoutCountsAsLate() {
        channels.send(
                "room", network.pending("first", PATIENCE, (reply, failure) -> network.reply("second", OUT_OF_ORDER)));
        send("second");
        time.pass(PATIENCE.plus(A_PAUSE));

        assertThat(outcomes.get("second")).isInstanceOf(ChildCallTimeoutException.class);
        assertThat(channels.lateReplies()).isEqualTo(1);
    }

    @Test
    void limitsMessagesPerChild() {
        send("a", "b", "c", "d");
        assertThatThrownBy(() -> send("e")).isInstanceOf(MailboxFullException.class);
        network.reply("d", OUT_OF_ORDER);
        assertThatThrownBy(() -> send("e")).isInstanceOf(MailboxFullException.class);

        network.accept("a");
        send("f");
        assertThatThrownBy(() -> send("g")).isInstanceOf(MailboxFullException.class);
        assertThat(outcomes.keySet()).containsExactly("a");
    }

    @Test
    void limitsMessagesOfAllChildren() {
        for (String name : List.of("hall", "room", "roof")) {
            channels.send(name, network.pending(name + " 1", PATIENCE));
            channels.send(name, network.pending(name + " 2", PATIENCE));
        }
        assertThatThrownBy(() -> send("a")).isInstanceOf(MailboxFullException.class);
        network.accept("hall 1");
        send("a");
        assertThatThrownBy(() -> send("b")).isInstanceOf(MailboxFullException.class);

        time.pass(PATIENCE.plus(A_PAUSE));
        send("c", "d", "e", "f");
        assertThatThrownBy(() -> send("g")).isInstanceOf(MailboxFullException.class);
        channels.send("hall", network.pending("hall 3", PATIENCE));
        channels.send("hall", network.pending("hall 4", PATIENCE));
        assertThatThrownBy(() -> channels.send("hall", network.pending("hall 5", PATIENCE)))
                .isInstanceOf(MailboxFullException.class);
    }

    @Test
    void aSenderThatHasItsResultFindsTheCapacityFree() {
        Channels narrow = network.channels(1, 1);
        long before = narrow.capacity().space().used();
        long[] usedAtResult = {-1};
        narrow.send("room", network.pending("first", PATIENCE, (reply, failure) -> {
            usedAtResult[0] = narrow.capacity().space().used();
            narrow.send("room", network.pending("second", PATIENCE));
        }));

        network.accept("first");

        assertThat(usedAtResult[0]).isEqualTo(before);
        assertThat(network.newlySent()).containsExactly("node-1 first 0", "node-1 second 1");
    }

    @Test
    void refusedMessageUsesNoCapacity() {
        send("a", "b", "c", "d");
        for (int i = 0; i < 10; i++) {
            assertThatThrownBy(() -> send("e")).isInstanceOf(MailboxFullException.class);
        }
        channels.send("hall", network.pending("f", PATIENCE));
        channels.send("hall", network.pending("g", PATIENCE));

        assertThat(network.sent).hasSize(6);
    }

    @Test
    void immediateRepliesCauseNoRecursion() {
        int[] depth = {0};
        network.onTransmit = each -> {
            assertThat(++depth[0]).isEqualTo(1);
            int number = Integer.parseInt(each.text());
            if (number < 10_000) {
                send(String.valueOf(number + 1));
            }
            each.replyTo().accept(Reply.Accepted.INSTANCE);
            depth[0]--;
        };
        send("0");

        assertThat(network.sent).hasSize(10_001);
        assertThat(outcomes.keySet().stream().map(Integer::parseInt)).isSorted().hasSize(10_001);
    }

    @Test
    void immediateRefusalsKeepMessagesInOrder() {
        network.here.add("room");
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.at("me"));
        network.onTransmit = each -> each.replyTo().accept(Reply.Refused.FULL);
        send("a", "b", "c");
        time.pass(A_PAUSE);
        assertThat(outcomes).isEmpty();
        assertThat(network.newlySent()).allMatch(each -> each.equals("me a 0"));

        network.onTransmit = each -> each.replyTo().accept(Reply.Accepted.INSTANCE);
        time.pass(A_PAUSE);
        assertThat(network.newlySent()).containsExactly("me a 0", "me b 1", "me c 2");
        assertThat(outcomes.keySet()).containsExactly("a", "b", "c");
    }

    @Test
    void failsOnlyTheMessageThatCannotBeSent() {
        IllegalStateException cause = new IllegalStateException("no");
        SupervisorException known = new SupervisorException("known", null);
        network.onTransmit = each -> {
            switch (each.text()) {
                case "b" -> throw cause;
                case "c" -> throw known;
                default -> {}
            }
        };
        send("a", "b", "c", "d");
        network.newlySent();
        network.accept("a");
        assertThat(network.newlySent()).containsExactly("node-1 c 0", "node-1 d 0");
        network.accept("d");

        assertThat((Throwable) outcomes.get("b"))
                .isInstanceOf(SupervisorException.class)
                .hasCause(cause);
        assertThat(outcomes).containsEntry("c", known).containsEntry("d", Reply.Accepted.INSTANCE);
    }

    @Test
    void closeFailsAllOpenMessages() {
        network.search = name -> new CompletableFuture<>();
        channels.send("hall", network.pending("a", PATIENCE));
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.at("node-1"));
        channels.send("room", network.pending("b", PATIENCE));
        channels.send("room", network.pending("c", Duration.ofNanos(Long.MAX_VALUE)));
        channels.close();

        assertThat(outcomes.get("a")).isInstanceOf(IllegalStateException.class);
        assertThat(outcomes.get("b")).isInstanceOf(OutcomeUnknownException.class);
        assertThat(outcomes.get("c")).isInstanceOf(OutcomeUnknownException.class);
        assertThatThrownBy(() -> channels.send("room", network.pending("d", PATIENCE)))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("the supervisor is closed");
    }

    @Test
    void longestDeadlineDoesNotExpireEarly() {
        channels.send("room", network.pending("a", Duration.ofNanos(Long.MAX_VALUE)));
        time.pass(Duration.ofHours(1));
        assertThat(outcomes).isEmpty();

        network.accept("a");
        assertThat(outcomes).hasSize(1);
    }

    private void send(String... texts) {
        for (String text : texts) {
            channels.send("room", network.pending(text, PATIENCE));
        }
    }
}
