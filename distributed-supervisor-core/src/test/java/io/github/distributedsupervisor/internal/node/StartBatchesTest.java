package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class StartBatchesTest {

    private final List<String> sent = new ArrayList<>();
    private final CompletableFuture<NodeReply> reply = new CompletableFuture<>();
    private final StartBatches batches = new StartBatches((node, request) -> {
        sent.add(node + ": "
                + (request instanceof ChildRequest.StartMany many
                        ? many.starts().size()
                        : request.kind()));
        return reply;
    });

    private CompletableFuture<NodeReply> add(String node, int bytes) {
        StoredSpec spec = new StoredSpec("type", "name", new byte[bytes], Restart.PERMANENT, Shutdown.infinity());
        return batches.add(node, new ChildRequest.Start(spec, UUID.randomUUID()));
    }

    @Test
    void eachNodeGetsOneRequest() {
        CompletableFuture<NodeReply> first = add("a", 0);
        add("b", 0);
        CompletableFuture<NodeReply> second = add("a", 0);
        batches.flush();
        batches.flush();
        reply.complete(NodeReply.many(List.of(NodeReply.ok(1), NodeReply.taken(2))));

        assertThat(sent).containsExactlyInAnyOrder("a: 2", "b: 1");
        assertThat(first).isCompletedWithValue(NodeReply.ok(1));
        assertThat(second).isCompletedWithValue(NodeReply.taken(2));
    }

    @Test
    void fullBatchIsSentAtOnce() {
        for (int i = 0; i < StartBatches.MOST_STARTS; i++) {
            add("a", 0);
        }
        add("a", StartBatches.MOST_BYTES / 2);
        add("a", StartBatches.MOST_BYTES);
        add("a", StartBatches.MOST_BYTES / 2);

        assertThat(sent).containsExactly("a: 128", "a: START", "a: 2");
    }

    @Test
    void startsForMemberWithoutSupervisorAreRepeated() {
        CompletableFuture<NodeReply> answer = add("a", 0);
        batches.flush();
        reply.complete(NodeReply.NONE);

        assertThat(answer).isCompletedWithValue(NodeReply.RETRY);
    }
}
