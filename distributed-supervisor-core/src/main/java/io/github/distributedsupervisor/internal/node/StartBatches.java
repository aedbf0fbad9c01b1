package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Collects starts, and sends those for the same node as one request. One thread at a time. */
final class StartBatches {

    static final int MOST_STARTS = 128;
    static final int MOST_BYTES = 64 << 10;

    private final CoordinatorClient.Sender<ChildRequest> sender;
    private final Map<String, Batch> unsent = new HashMap<>();

    private static final class Batch {
        final List<ChildRequest.Start> starts = new ArrayList<>();
        final CompletableFuture<List<NodeReply>> answers = new CompletableFuture<>();
        int bytes;
    }

    StartBatches(CoordinatorClient.Sender<ChildRequest> sender) {
        this.sender = sender;
    }

    /**
     * Adds a start to the next request for a node. The answer is RETRY when the child starts more slowly than the others,
     * or when that request fails.
     */
    CompletableFuture<NodeReply> add(String node, ChildRequest.Start start) {
        int bytes = start.spec().arguments().length;
        if (bytes >= MOST_BYTES) {
            return sender.send(node, start);
        }
        Batch batch = unsent.computeIfAbsent(node, any -> new Batch());
        int index = batch.starts.size();
        batch.starts.add(start);
        batch.bytes += bytes;
        if (batch.starts.size() == MOST_STARTS || batch.bytes >= MOST_BYTES) {
            unsent.remove(node);
            send(node, batch);
        }
        return batch.answers.thenApplyAsync(
                answers -> index < answers.size() ? answers.get(index) : NodeReply.RETRY, Runnable::run);
    }

    /** Sends the batches that are not full. */
    void flush() {
        unsent.forEach(this::send);
        unsent.clear();
    }

    private void send(String node, Batch batch) {
        try {
            sender.send(node, new ChildRequest.StartMany(batch.starts))
                    .whenCompleteAsync(
                            (reply, failure) -> batch.answers.complete(reply == null ? List.of() : reply.answers()),
                            Runnable::run);
        } catch (Throwable e) {
            batch.answers.completeExceptionally(e);
        }
    }
}
