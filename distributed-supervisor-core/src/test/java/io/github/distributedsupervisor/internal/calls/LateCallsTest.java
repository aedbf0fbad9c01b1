package io.github.distributedsupervisor.internal.calls;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.mailbox.MailboxAlarm;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The calls in the mailbox of a child that takes none. */
class LateCallsTest {

    private final HandDrivenTime time = new HandDrivenTime(1_000);
    private final Mailbox mailbox = new Mailbox(10, SharedSpace.ENDLESS, new MailboxAlarm(new Timer(time), time));
    private final Map<String, Reply> replies = new LinkedHashMap<>();

    @Test
    void eachIsRefusedShortlyBeforeItsOwnTimeout() {
        offer("patient", Envelope.Kind.CALL, 25_000, Map.of());
        offer("hasty", Envelope.Kind.INVOKE, 1_000, Map.of());

        time.pass(Duration.ofMillis(890));
        assertThat(replies).isEmpty();
        time.pass(Duration.ofMillis(20));
        assertThat(replies).containsExactly(Map.entry("hasty", Reply.Refused.LATE));
        time.pass(Duration.ofSeconds(23));
        assertThat(replies).hasSize(1);
        time.pass(Duration.ofMillis(100));
        assertThat(replies).containsEntry("patient", Reply.Refused.LATE);
        assertThat(mailbox.size()).isZero();
    }

    @Test
    void theWaitOnTheSendersNodeCounts() {
        offer("held", Envelope.Kind.CALL, 1_500, Map.of(Envelope.WAITED, "20000"));

        time.pass(Duration.ofMillis(510));

        assertThat(replies).containsOnlyKeys("held");
    }

    @Test
    void castsAndHintsStay() {
        offer("cast", Envelope.Kind.CAST, 1_000, Map.of());
        offer("hint", Envelope.Kind.INVOKE, 1_000, Map.of(MessageContent.HINT, ""));
        offer("call", Envelope.Kind.CALL, 2_000, Map.of());

        time.pass(Duration.ofSeconds(2));

        assertThat(replies).containsOnlyKeys("call");
    }

    private void offer(String sender, Envelope.Kind kind, long millis, Map<String, String> headers) {
        Envelope envelope = new Envelope("room", kind, Payload.NULL, millis, List.of(), sender, 1, 0, headers);
        long expires = time.nanos() + Duration.ofMillis(millis).toNanos();
        mailbox.offer(new Delivery(envelope, expires, reply -> replies.put(sender, reply)));
    }
}
