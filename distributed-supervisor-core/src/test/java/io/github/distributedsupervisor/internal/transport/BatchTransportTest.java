package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.TestTransports;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Shows batches between two real members. */
class BatchTransportTest {

    private final String cluster = "batches-" + UUID.randomUUID();
    private final HazelcastInstance here = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
    private final HazelcastInstance there = Hazelcast.newHazelcastInstance(TestCluster.config(cluster));
    private final String target = there.getCluster().getLocalMember().getUuid().toString();
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final HazelcastTransport sender =
            new HazelcastTransport(here, "s", new PlainCodec(), SizeLimits.NONE, new Timer(timer));
    private final List<Long> arrived = Collections.synchronizedList(new ArrayList<>());
    private final List<Consumer<Reply>> slow = new CopyOnWriteArrayList<>();

    @BeforeEach
    void attach() {
        assertThat(here.getCluster().getMembers()).hasSize(2);

        TestTransports.of(there, "s", new PlainCodec(), new SizeLimits(100, 100))
                .attach(new Receiver() {
                    @Override
                    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
                        if (envelope.name().equals("slow")) {
                            slow.add(replyTo);
                        } else {
                            arrived.add(envelope.sequence());
                            replyTo.accept(new Reply.Answer(envelope.payload()));
                        }
                    }

                    @Override
                    public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
                        replyTo.accept(NodeReply.NONE);
                    }
                });
    }

    @AfterEach
    void stop() {
        timer.shutdownNow();
        here.getLifecycleService().terminate();
        there.getLifecycleService().terminate();
    }

    private CompletableFuture<Reply> send(String name, long sequence, byte[] bytes) {
        String self = here.getCluster().getLocalMember().getUuid().toString();
        Envelope envelope = new Envelope(
                name, Envelope.Kind.CALL, Payload.ofBytes(bytes), 600_000, List.of(), self, 1, sequence, Map.of());
        CompletableFuture<Reply> reply = new CompletableFuture<>();
        sender.deliver(target, envelope, reply::complete);
        return reply;
    }

    private boolean receiverKnowsAnOutbox() {
        MessagingService service = Util.getNodeEngine(there).getService(MessagingService.NAME);
        return !service.inboxes.isEmpty();
    }

    @Test
    void batchesKeepTheOrderOfTheirMessages() {
        CompletableFuture<Reply> first = send("slow", 0, new byte[0]);
        await().until(() -> slow.size() == 1);

        CompletableFuture<Reply> batched = send("slow", 1, new byte[0]);
        List<CompletableFuture<Reply>> replies = IntStream.range(0, 5_000)
                .mapToObj(i -> send("fast", i, new byte[] {(byte) i}))
                .toList();
        CompletableFuture<Reply> tooLarge = send("fast", 5_000, new byte[101]);
        await().until(() -> tooLarge.isDone() && replies.stream().allMatch(CompletableFuture::isDone));
        assertThat(receiverKnowsAnOutbox()).isTrue();
        assertThat(arrived).hasSize(5_001).isSorted();
        for (int i = 0; i < replies.size(); i++) {
            assertThat(((Reply.Answer) replies.get(i).join()).payload().encodedBytes())
                    .containsExactly((byte) i);
        }
        assertThat(tooLarge.join()).isEqualTo(new Reply.TooLarge(101, 100));

        Reply failed = new Reply.Failed("type", "message", "stack", true, false, null);
        slow.forEach(replyTo -> replyTo.accept(failed));
        await().until(() -> first.isDone() && batched.isDone());
        assertThat(List.of(first.join(), batched.join())).containsOnly(failed);
    }

    @Test
    void openCallsAreLostWithTheirNode() {
        List<CompletableFuture<Reply>> open = IntStream.range(0, 50)
                .mapToObj(i -> send("slow", i, new byte[0]))
                .toList();
        await().until(() -> slow.size() == open.size());
        there.getLifecycleService().terminate();

        await().until(() -> open.stream().allMatch(CompletableFuture::isDone));
        assertThat(open).allMatch(reply -> reply.join() instanceof Reply.Lost);
        await().until(() -> here.getCluster().getMembers().size() == 1);
        assertThat(send("fast", 0, new byte[0])).isCompletedWithValue(Reply.Refused.NOT_HERE);
    }
}
