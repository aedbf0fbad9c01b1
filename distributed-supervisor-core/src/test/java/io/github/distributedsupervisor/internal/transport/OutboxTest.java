package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OutboxTest {

    private static final Reply OK = Reply.Accepted.INSTANCE;
    private static final Reply LOST = new Reply.Lost("gone");

    /** The child "slow" replies only when the test does. */
    private final List<Consumer<Reply>> slow = new ArrayList<>();

    private final SimulatedLine line = new SimulatedLine((envelope, replyTo) -> {
        if (envelope.name().equals("slow")) {
            slow.add(replyTo);
        } else {
            replyTo.accept(OK);
        }
    });

    private List<Reply> send(String name) {
        List<Reply> replies = new ArrayList<>();
        line.outbox.send(SimulatedLine.message(name, 0, 0), replies::add);
        return replies;
    }

    @Test
    void aSingleCallTakesOneOperationAndLeavesNoTimer() {
        for (int calls = 1; calls < 5; calls++) {
            List<Reply> replies = send("slow");
            line.flow();
            slow.remove(0).accept(OK);
            line.flow();
            assertThat(replies).containsExactly(OK);
            assertThat(line.sent).hasSize(calls);
        }
        line.flowFor(2 * Inboxes.SILENT_MILLIS);
        assertThat(line.sent).hasSize(4);
        assertThat(line.hasTimers()).isFalse();
    }

    @Test
    void messagesAndRepliesShareOperationsUnderLoad() {
        List<List<Reply>> replies =
                Stream.generate(() -> send("fast")).limit(100).toList();
        line.flow();
        assertThat(replies).containsOnly(List.of(OK));
        assertThat(line.sent).map(trip -> trip.batch.messages().size()).containsExactly(1, 1, 98);
    }

    @Test
    void aSlowChildDelaysNoOther() {
        List<List<Reply>> waiting = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            waiting.add(send("slow"));
            waiting.add(send("slow"));
            List<Reply> fast = send("fast");
            line.flow();
            assertThat(fast).containsExactly(OK);
        }
        slow.get(7).accept(OK);
        line.flow();
        assertThat(waiting.remove(7)).containsExactly(OK);
        assertThat(waiting).containsOnly(List.of());
    }

    @Test
    void littleGathersForANodeThatDoesNotRespond() {
        int bytes = 100_000;
        for (int i = 0; i < 100; i++) {
            line.outbox.send(SimulatedLine.message("fast", i, bytes), reply -> {});
        }
        long left = line.sent.stream()
                .mapToLong(trip -> trip.batch.messages().size())
                .sum();
        assertThat((100 - left) * bytes).isLessThan(Outbox.FULL_BYTES);
    }

    @Test
    void largeAnswersComeInSeveralResponses() {
        List<List<Reply>> replies =
                Stream.generate(() -> send("slow")).limit(10).toList();
        line.flow();
        slow.forEach(each -> each.accept(new Reply.Answer(Payload.ofBytes(new byte[(int) Inbox.FULL_BYTES / 2]))));
        assertThat(line.inboxes.haveRepliesToFetch()).isTrue();
        line.flow();
        assertThat(replies).allMatch(each -> each.size() == 1);
        assertThat(line.sent).allMatch(trip -> trip.replies.size() <= 2);
        assertThat(line.inboxes.haveRepliesToFetch()).isFalse();
    }

    @Test
    void batchesThatVanishDoNotStopTheOthers() {
        send("fast");
        send("fast");
        line.outward.clear();
        List<Reply> behind = send("fast");
        line.flowFor(2 * Outbox.TICK_MILLIS);
        assertThat(behind).containsExactly(OK);
    }

    @Test
    void whenTheNodeIsGoneOnlyWhatMayHaveArrivedIsLost() {
        List<Reply> delivered = send("slow");
        line.flow();
        List<Reply> underWay = send("fast");
        List<Reply> gathered = send("fast");
        line.refusal = Reply.Refused.NOT_HERE;
        line.sent.get(0).failed.accept(LOST);
        line.pass(0);
        line.sent.get(1).failed.accept(Reply.Refused.NOT_HERE);

        assertThat(delivered).containsExactly(LOST);
        assertThat(underWay).containsExactly(Reply.Refused.NOT_HERE);
        assertThat(gathered).containsExactly(Reply.Refused.NOT_HERE);
    }

    @Test
    void aCallEndsWhenTheBatchThatFetchesItsReplyFails() {
        List<Reply> replies = send("slow");
        send("fast");
        line.flow();
        line.sent.get(line.sent.size() - 1).failed.accept(Reply.Refused.NOT_HERE);
        assertThat(replies).singleElement().isInstanceOf(Reply.Lost.class);
    }

    @Test
    void aReplyNeverRunsInTheCallThatSends() {
        line.refusal = Reply.Refused.NOT_HERE;
        List<Reply> replies = send("fast");
        assertThat(replies).isEmpty();
        line.pass(0);
        assertThat(replies).containsExactly(Reply.Refused.NOT_HERE);
    }

    @Test
    void forgetsAMessageLongAfterItsDeadline() {
        List<Reply> replies = send("slow");
        line.flowFor(Outbox.GRACE_MILLIS);
        assertThat(replies).isEmpty();
        line.flowFor(Outbox.GRACE_MILLIS);
        assertThat(replies).singleElement().isInstanceOf(Reply.Lost.class);
    }

    @Test
    void dropsTheRepliesForASilentOutbox() {
        Inbox inbox = line.inboxes.of(7);
        line.flowFor(Inboxes.SILENT_MILLIS / 2);
        assertThat(line.inboxes.of(7)).isSameAs(inbox);
        line.flowFor(2 * Inboxes.SILENT_MILLIS);
        assertThat(line.inboxes.of(7)).isNotSameAs(inbox);
    }
}
