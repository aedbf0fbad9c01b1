package io.github.distributedsupervisor.internal;

import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Sends the starts for one node as one request. A batch accepts starts until the executor has finished its earlier
 * tasks. Any thread.
 */
final class StartBatches {

    static final int MOST_STARTS = 128;
    static final int MOST_BYTES = 64 << 10;

    /** So long the children of a batch wait for the slowest of them. */
    private static final long LONGEST_WAIT_MILLIS = 250;

    private final CoordinatorClient.Sender sender;
    private final Executor executor;

    /** The batch of each node that accepts more starts. Guarded by this. */
    private final Map<String, Batch> open = new HashMap<>();

    private static final class Batch {
        final List<NodeRequest> starts = new ArrayList<>();
        final CompletableFuture<List<NodeReply>> answers = new CompletableFuture<>();
        long bytes;
    }

    StartBatches(CoordinatorClient.Sender sender, Executor executor) {
        this.sender = sender;
        this.executor = executor;
    }

    /**
     * Adds a start to the next request for a node. The answer is RETRY when the child starts slowly or the request
     * fails, for example because that node has an older version.
     *
     * @param timeout how long the caller waits; most of it is left for a repetition
     */
    CompletableFuture<NodeReply> add(String node, NodeRequest start, Duration timeout) {
        int bytes = Objects.requireNonNull(start.spec()).arguments().length;
        Batch batch;
        int index;
        synchronized (this) {
            batch = open.get(node);
            if (batch == null || batch.starts.size() == MOST_STARTS || batch.bytes + bytes > MOST_BYTES) {
                batch = new Batch();
                open.put(node, batch);
            }
            index = batch.starts.size();
            batch.starts.add(start);
            batch.bytes += bytes;
        }
        if (index == 0) {
            Batch created = batch;
            executor.execute(() -> send(node, created, Math.min(LONGEST_WAIT_MILLIS, timeout.toMillis() / 4)));
        }
        return batch.answers.thenApplyAsync(
                answers -> index < answers.size() ? answers.get(index) : NodeReply.RETRY, Runnable::run);
    }

    private void send(String node, Batch batch, long waitMillis) {
        synchronized (this) {
            open.remove(node, batch);
        }
        try {
            sender.send(node, NodeRequest.startMany(batch.starts, waitMillis))
                    .whenCompleteAsync(
                            (reply, failure) -> batch.answers.complete(reply == null ? List.of() : reply.answers()),
                            Runnable::run);
        } catch (RuntimeException e) {
            batch.answers.completeExceptionally(e);
        }
    }
}
