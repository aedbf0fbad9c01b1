package io.github.distributedsupervisor.internal.history;

import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.ringbuffer.OverflowPolicy;
import com.hazelcast.ringbuffer.ReadResultSet;
import com.hazelcast.ringbuffer.Ringbuffer;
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
import org.slf4j.LoggerFactory;

/**
 * Keeps the latest events in a Hazelcast ringbuffer that all nodes share. New events of this node wait here until they
 * are written. Can be called on any thread; no method blocks.
 */
final class EventRing {

    private static final Logger LOG = LoggerFactory.getLogger(EventRing.class);

    /** The largest number of events that Hazelcast reads or writes at once. */
    static final int BATCH = 1_000;

    private static final long ANSWER_MILLIS = 30_000;

    private final Ringbuffer<Object> ring;
    private final int mostWaiting;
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
        this.batchSize = (int) Math.min(BATCH, ring.capacity());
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

    /** Reads all events in the ring. */
    CompletableFuture<List<HistoryEvent>> read() {
        return read(0, new ArrayList<>());
    }

    private CompletableFuture<List<HistoryEvent>> read(long from, List<HistoryEvent> events) {
        return answerOf(() -> ring.readManyAsync(from, 0, batchSize, null))
                .thenComposeAsync(
                        batch -> {
                            decode(batch, events);
                            return batch.readCount() < BATCH // a smaller ring is read at once
                                    ? CompletableFuture.completedFuture(events)
                                    : read(batch.getNextSequenceToReadFrom(), events);
                        },
                        reader);
    }

    /** Skips values that are not events, because anyone who can reach the cluster can store any value. */
    private static void decode(ReadResultSet<Object> batch, List<HistoryEvent> events) {
        for (int i = 0; i < batch.size(); i++) {
            try {
                HistoryEvent event = EventFormat.fromBytes(batch.get(i));
                if (event != null) {
                    events.add(event);
                }
            } catch (HazelcastSerializationException e) {
                LOG.debug("unreadable event", e);
            }
        }
    }

    private <T> CompletableFuture<T> answerOf(Supplier<CompletionStage<T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        try {
            request.get()
                    .whenCompleteAsync(
                            (value, failure) -> {
                                if (failure == null) {
                                    answer.complete(value);
                                } else {
                                    answer.completeExceptionally(failure);
                                }
                            },
                            Runnable::run);
        } catch (RuntimeException e) {
            answer.completeExceptionally(e); // Hazelcast has stopped
        }
        return writer.limit(answer, ANSWER_MILLIS);
    }
}
