package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows how a channel goes on without a node that has lost its child. */
class LeftCallsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(5);
    private static final Duration A_PAUSE = Duration.ofMillis(300);

    private final HandDrivenTime time = new HandDrivenTime(1_000);
    private final HandDrivenNetwork network = new HandDrivenNetwork(time);
    private final Channels channels = network.channels(6, 6);
    private final Line line = new Line();

    private static final class Line implements ShortLeases.Line {
        final List<Runnable> waiting = new ArrayList<>();
        boolean justAnswered = true;
        boolean gone;

        @Override
        public void heard() {}

        @Override
        public boolean hasJustAnswered() {
            return justAnswered;
        }

        @Override
        public boolean isAnswered() {
            return !gone;
        }

        @Override
        public boolean isSilent() {
            return gone;
        }

        @Override
        public boolean isGone() {
            return gone;
        }

        @Override
        public void ping() {}

        @Override
        public void ping(Runnable then) {
            waiting.add(then);
        }
    }

    @BeforeEach
    void connect() {
        network.lines.put("node-1", line);
    }

    private void send(String text, long thread) {
        Pending pending = network.pending(text, PATIENCE);
        pending.origin = thread;
        if (text.startsWith("once")) {
            pending.repeatable =
                    new RepeatableCall(new OnceMethod(-1, 0, false, List.of()), UUID.randomUUID(), Map.of());
        }
        channels.send("cart:1", pending);
    }

    private void childMoves() {
        network.newlySent();
        network.search = name -> HandDrivenNetwork.completed(Whereabouts.Found.at("node-2"));
    }

    private void lineGoes() {
        childMoves();
        line.justAnswered = false;
        line.gone = true;
        time.pass(A_PAUSE);
    }

    @Test
    void plainCallGoesOnlyToANodeThatHasJustAnswered() {
        line.justAnswered = false;
        send("once", 1);
        send("a", 1);
        assertThat(network.newlySent()).containsExactly("node-1 once 0");

        line.waiting.forEach(Runnable::run);
        time.pass(Duration.ofMillis(1));

        assertThat(network.newlySent()).containsExactly("node-1 a 1");
    }

    @Test
    void callThatWaitsForAPingGoesToTheSuccessor() {
        line.justAnswered = false;
        send("a", 1);

        lineGoes();

        assertThat(network.newlySent()).containsExactly("node-2 a 0");
    }

    @Test
    void plainCallWaitsForTheOldHostAndHoldsUpOnlyItsThread() {
        send("a", 1);
        lineGoes();
        send("b", 1);
        send("c", 2);
        assertThat(network.newlySent()).containsExactly("node-2 c 0");

        network.accept("a");

        assertThat(network.outcomes).containsOnlyKeys("a");
        assertThat(network.newlySent()).containsExactly("node-2 b 1");
    }

    @Test
    void messagesOfOneChildKeepTheirOrderOnAnyThread() throws InterruptedException {
        sendAsChild("a");
        lineGoes();
        sendAsChild("b");
        assertThat(network.newlySent()).isEmpty();

        network.reply("a", Reply.Refused.NOT_HERE);

        assertThat(network.newlySent()).containsExactly("node-2 a 0", "node-2 b 1");
    }

    private void sendAsChild(String text) throws InterruptedException {
        Thread turn = new Thread(() -> {
            CurrentChild.enter("order:1", List.of());
            channels.send("cart:1", network.pending(text, PATIENCE));
        });
        turn.start();
        turn.join();
    }

    @Test
    void keyedCallDoesNotWaitForALaterPlainOne() {
        send("once", 1);
        send("a", 1);

        lineGoes();

        assertThat(network.newlySent()).containsExactly("node-2 once 0");
    }

    @Test
    void callsThatReturnDuringTheSearchKeepTheirOrder() {
        send("a", 1);
        send("b", 1);
        lineGoes();
        CompletableFuture<Whereabouts.Found> found = new CompletableFuture<>();
        network.search = name -> found;

        network.reply("a", Reply.Refused.NOT_HERE);
        network.reply("b", Reply.Refused.NOT_HERE);
        time.pass(A_PAUSE);
        found.complete(Whereabouts.Found.at("node-2"));

        assertThat(network.newlySent()).containsExactly("node-2 a 0", "node-2 b 1");
    }

    @Test
    void returnedCallsGoToTheNewHostInTheirOrder() {
        send("a", 1);
        send("b", 1);
        send("once", 1);
        lineGoes();
        send("c", 1);

        network.reply("b", Reply.Refused.OUT_OF_ORDER);
        assertThat(network.newlySent()).isEmpty();
        network.reply("a", Reply.Refused.NOT_HERE);

        assertThat(network.newlySent()).containsExactly("node-2 a 0", "node-2 b 1", "node-2 once 2", "node-2 c 3");
    }

    @Test
    void plainCallIsNeverSentAgainAfterALossOrTimeout() {
        send("lost", 1);
        send("late", 2);
        lineGoes();
        send("b", 1);
        send("c", 2);

        network.reply("lost", new Reply.Lost("node left"));
        time.pass(PATIENCE.minus(A_PAUSE).plusMillis(50));
        network.reply("late", Reply.Refused.NOT_HERE);

        assertThat(network.newlySent()).containsExactly("node-2 b 0", "node-2 c 1");
        assertThat(network.outcomes.get("lost")).isInstanceOf(Reply.Lost.class);
        assertThat(network.outcomes.get("late")).isInstanceOf(ChildCallTimeoutException.class);
        assertThat(channels.lateReplies()).isOne();
    }

    @Test
    void lateReplyIsNotTakenForThatToTheRepetition() {
        send("once", 1);
        HandDrivenNetwork.Sent first = network.sent.get(0);
        lineGoes();

        first.replyTo().accept(Reply.Refused.NOT_HERE);
        time.pass(A_PAUSE);

        assertThat(network.newlySent()).containsExactly("node-2 once 0");
        assertThat(channels.lateReplies()).isOne();
        network.accept("once");
        assertThat(network.outcomes).containsOnlyKeys("once");
    }

    @Test
    void callsPassALongTurnOnAHostThatReturnsThem() {
        send("long", 1);
        send("b", 2);
        send("c", 1);
        childMoves();

        network.reply("b", Reply.Refused.NOT_HERE);
        network.reply("c", Reply.Refused.NOT_HERE);
        time.pass(A_PAUSE);
        assertThat(network.newlySent()).containsExactly("node-2 b 0");

        network.accept("long");
        assertThat(network.newlySent()).containsExactly("node-2 c 1");
    }

    @Test
    void earlierRepeatableCallStaysBeforeAReturnedPlainOne() {
        send("once", 1);
        send("b", 1);
        lineGoes();

        network.reply("b", Reply.Refused.NOT_HERE);

        assertThat(network.newlySent()).containsExactly("node-2 once 0", "node-2 b 1");
    }

    @Test
    void callsThatWereLeftCountAndEndWithTheSupervisor() {
        IntStream.range(0, 3).forEach(i -> send("sent " + i, 1));
        lineGoes();
        IntStream.range(0, 3).forEach(i -> send("behind " + i, 1));
        assertThatThrownBy(() -> send("one more", 2)).isInstanceOf(MailboxFullException.class);

        channels.close();

        assertThat(network.outcomes).hasSize(6);
        assertThat(network.outcomes.get("sent 0")).isInstanceOf(OutcomeUnknownException.class);
    }
}
