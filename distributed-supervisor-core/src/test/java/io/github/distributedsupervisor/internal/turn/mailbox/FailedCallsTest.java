package io.github.distributedsupervisor.internal.turn.mailbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** The mailbox of a child whose state no node can read. */
class FailedCallsTest {

    private final Mailbox mailbox = new Mailbox(10);
    private final Map<Long, Reply> replies = new TreeMap<>();

    private void offer(long sequence, Envelope.Kind kind, Map<String, String> headers) {
        Envelope envelope = new Envelope("cart:1", kind, Payload.NULL, 1_000, List.of(), "node", 0, sequence, headers);
        mailbox.offer(new Delivery(envelope, Long.MAX_VALUE, reply -> replies.put(sequence, reply)));
    }

    @Test
    void callsFailWhileCastsAndDurableMessagesWait() {
        offer(0, Envelope.Kind.INVOKE, Map.of());
        mailbox.failCalls("can start on no node");
        offer(1, Envelope.Kind.INVOKE, Map.of(MessageContent.HINT, ""));
        offer(2, Envelope.Kind.INVOKE_CAST, Map.of());
        offer(3, Envelope.Kind.INVOKE_ONCE, Map.of());

        assertThat(replies).containsOnlyKeys(0L, 3L);
        assertThat(replies.values()).hasOnlyElementsOfType(Reply.Failed.class);
        assertThat(mailbox.size()).isEqualTo(2);
    }
}
