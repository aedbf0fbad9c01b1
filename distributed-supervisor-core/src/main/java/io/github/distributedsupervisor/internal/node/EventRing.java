package io.github.distributedsupervisor.internal.node;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.ringbuffer.OverflowPolicy;
import com.hazelcast.ringbuffer.ReadResultSet;
import com.hazelcast.ringbuffer.Ringbuffer;
import io.github.distributedsupervisor.internal.support.Futures;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Portions;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Keeps the latest events in a Hazelcast ringbuffer that all nodes share. New events of this node wait here until they
 * are written. Can be called on any thread; no method blocks.
 */
final class EventRing {

    private static final Logger LOG = LogText.logger(EventRing.class);

    /** The largest number of events that Hazelcast reads or writes at once. */
    static final int BATCH = 1_000;

    private static final long ANSWER_MILLIS = 30_000;

    private final Ringbuffer<Object> ring;
    private final int mostWaiting;
    private final int capacity;
    /** Hazelcast refuses to read more events at once than the ring holds. */
    private final int batchSize;

    private final Timer writer;
    private final Executor reader;
    private final ArrayDeque<byte[]> waiting = new ArrayDeque<>();
    private boolean writing;

    /**
     * @param mostWaiting how many events can wait to be written; if there are more, the oldest are dropped
     * @param writer handles the result of each write
     * @param reader decodes the events that were read
     */
    EventRing(Ringbuffer<Object> ring, int mostWaiting, Timer writer, Executor reader) {
        this.ring = ring;
        this.mostWaiting = mostWaiting;
        this.capacity = (int) ring.capacity();
        this.batchSize = Math.min(BATCH, capacity);
        this.writer = writer;
        this.reader = reader;
    }

    synchronized void add(byte[] event) {
        if (waiting.size() >= mostWaiting) {
            waiting.remove();
        }
        waiting.add(event);
    }

    private synchronized List<byte[]> take() {
        List<byte[]> batch = new ArrayList<>();
        while (!writing && batch.size() < batchSize && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
        writing |= !batch.isEmpty();
        return batch;
    }

    /** Keeps a batch for the next write. If only the answer was lost, its events are then in the ring twice. */
    private synchronized void putBack(List<byte[]> batch) {
        for (int i = batch.size() - 1; i >= 0 && waiting.size() < mostWaiting; i--) {
            waiting.addFirst(batch.get(i));
        }
    }

    private synchronized void written() {
        writing = false;
    }

    /**
     * Writes the waiting events, one batch after the other.
     *
     * @param later called when a batch could not be written
     */
    void write(Runnable later) {
        List<byte[]> batch = take();
        if (batch.isEmpty()) {
            return;
        }
        answerOf(() -> ring.addAllAsync(batch, OverflowPolicy.OVERWRITE))
                .whenCompleteAsync(
                        (sequence, failure) -> {
                            if (failure != null) {
                                LOG.debug("{} events are not in the history yet", batch.size(), failure);
                                putBack(batch);
                            }
                            written();
                            if (failure == null) {
                                write(later);
                            } else {
                                later.run();
                            }
                        },
                        writer);
    }

    /** Writes items at once, one batch after the other. Does not repeat a batch that has failed. */
    CompletableFuture<?> append(List<byte[]> items) {
        CompletableFuture<?> written = CompletableFuture.completedFuture(null);
        for (List<byte[]> batch : Portions.split(items, batchSize)) {
            written = written.thenComposeAsync(
                    earlier -> answerOf(() -> ring.addAllAsync(batch, OverflowPolicy.OVERWRITE)), writer);
        }
        return written.thenRunAsync(() -> {}, reader); // a thread of Hazelcast may not ask the ring again
    }

    int capacity() {
        return capacity;
    }

    /** Reads all events in the ring, without those of purged children. */
    CompletableFuture<List<HistoryEvent>> read() {
        return items().thenApplyAsync(PurgeMark::visibleEvents, Runnable::run);
    }

    /** Reads all that the ring holds, oldest first. Completes on the thread of the reader. */
    CompletableFuture<List<byte[]>> items() {
        return read(0, new ArrayList<>());
    }

    private CompletableFuture<List<byte[]>> read(long from, List<byte[]> items) {
        return answerOf(() -> ring.readManyAsync(from, 0, batchSize, null))
                .thenComposeAsync(
                        batch -> {
                            collect(batch, items);
                            return batch.readCount() < BATCH // a smaller ring is read at once
                                    ? CompletableFuture.completedFuture(items)
                                    : read(batch.getNextSequenceToReadFrom(), items);
                        },
                        reader);
    }

    /** Skips values that are not bytes, because anyone who can reach the cluster can store any value. */
    private static void collect(ReadResultSet<Object> batch, List<byte[]> items) {
        for (int i = 0; i < batch.size(); i++) {
            try {
                if (batch.get(i) instanceof byte[] item) {
                    items.add(item);
                }
            } catch (HazelcastSerializationException e) {
                LOG.debug("unreadable event", e);
            }
        }
    }

    private <T> CompletableFuture<T> answerOf(Supplier<CompletionStage<T>> request) {
        return writer.limit(Futures.answerOf(request), ANSWER_MILLIS);
    }
}
