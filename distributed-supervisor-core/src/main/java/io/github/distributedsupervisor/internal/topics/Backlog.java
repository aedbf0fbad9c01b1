package io.github.distributedsupervisor.internal.topics;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The messages of one topic that its readers on this node have not all taken yet. Its lock also guards their positions and
 * their demand, and no user code runs under it. Any thread.
 */
final class Backlog {

    private static final int SMALLEST = 4;

    /** A ring of this size is kept when it is empty, because a busy topic would need it again. */
    private static final int KEPT = 64;

    private static final int BATCH = 256;
    private static final int BATCH_BYTES = 64 * 1024;

    final String key;

    /** Greater than that of each earlier backlog of this node. */
    final long number;

    /** Completes when the other nodes know of this backlog, or have had their time. */
    final CompletableFuture<@Nullable Void> begun = new CompletableFuture<>();

    private final AtomicInteger unconfirmed = new AtomicInteger(1);
    private final AtomicLong bytesOfNode;
    private final Set<Position> positions = new HashSet<>(2);

    /** Those that wait for the next message. It can also have some that have left. */
    private List<Position> waiting = new ArrayList<>(1);

    private @Nullable TopicMessage[] ring = new TopicMessage[SMALLEST];

    /** For each message, how many readers have not taken it. */
    private int[] unread = new int[SMALLEST];

    private long first;
    private long end;
    private long appendedBytes;

    Backlog(String key, long number, AtomicLong bytesOfNode) {
        this.key = key;
        this.number = number;
        this.bytesOfNode = bytesOfNode;
    }

    /** One more node must confirm this backlog. */
    void awaitsConfirmation() {
        unconfirmed.incrementAndGet();
    }

    /** Also called once by its creator, when all nodes have been asked. */
    void confirmed() {
        if (unconfirmed.decrementAndGet() == 0) {
            begun.complete(null);
        }
    }

    void append(TopicMessage message) {
        List<Position> woken = List.of();
        synchronized (this) {
            if (positions.isEmpty()) {
                return;
            }
            if (end - first == ring.length) {
                resize(2 * ring.length);
            }
            ring[slotOf(end)] = message;
            unread[slotOf(end++)] = positions.size();
            appendedBytes += message.size();
            bytesOfNode.addAndGet(message.size());
            if (!waiting.isEmpty()) {
                woken = waiting;
                waiting = new ArrayList<>(woken.size());
                woken.removeIf(Position::staysIdleAfterAppend);
            }
        }
        for (Position position : woken) {
            position.wake.run();
        }
    }

    private int slotOf(long index) {
        return (int) index & (ring.length - 1);
    }

    private void resize(int length) {
        @Nullable TopicMessage[] messages = new TopicMessage[length];
        int[] counts = new int[length];
        for (long index = first; index < end; index++) {
            messages[(int) index & (length - 1)] = ring[slotOf(index)];
            counts[(int) index & (length - 1)] = unread[slotOf(index)];
        }
        ring = messages;
        unread = counts;
    }

    private TopicMessage at(long index) {
        return Objects.requireNonNull(ring[slotOf(index)]);
    }

    private void dropRead() {
        long freed = 0;
        for (; first < end && unread[slotOf(first)] == 0; first++) {
            freed += at(first).size();
            ring[slotOf(first)] = null;
        }
        if (freed > 0) {
            bytesOfNode.addAndGet(-freed);
            if (ring.length > KEPT && end - first < ring.length / 8) {
                resize(Math.max(KEPT, 4 * Integer.highestOneBit((int) (end - first))));
            }
        }
    }

    /**
     * Adds a reader, which counts as running until its first {@link Position#take} finds nothing.
     *
     * @param endsAtGap whether a gap is its failure, which needs no demand
     * @param wake lets it call {@link Position#take}
     */
    synchronized Position join(boolean endsAtGap, Runnable wake) {
        Position position = new Position(endsAtGap, wake);
        positions.add(position);
        return position;
    }

    synchronized boolean hasReaders() {
        return !positions.isEmpty();
    }

    synchronized List<Position> positions() {
        return List.copyOf(positions);
    }

    /** Those that have not taken all messages. */
    synchronized List<Position> behind() {
        return first == end
                ? List.of()
                : positions.stream().filter(each -> each.next < end).toList();
    }

    /** How far one reader has come. */
    final class Position {

        final boolean endsAtGap;
        private final Runnable wake;
        private long next = end;
        private long takenBytes = appendedBytes;
        private long demand;
        private boolean running = true;
        private boolean listed;
        private boolean left;
        private volatile boolean progressed;
        private int stalledLooks;

        /** Comes before the messages. */
        private @Nullable TopicMessage ahead;

        private Position(boolean endsAtGap, Runnable wake) {
            this.endsAtGap = endsAtGap;
            this.wake = wake;
        }

        private boolean staysIdleAfterAppend() {
            listed = false;
            return !beginsToRun();
        }

        private boolean beginsToRun() {
            boolean begins = !running && !left && (ahead != null ? mayTake(ahead) : next < end && mayTake(at(next)));
            running |= begins;
            return begins;
        }

        private boolean mayTake(TopicMessage message) {
            return demand > 0 || (endsAtGap && message.gap != null);
        }

        void request(long count) {
            boolean wakes;
            synchronized (Backlog.this) {
                demand = demand + count < 0 ? Long.MAX_VALUE : demand + count;
                wakes = beginsToRun();
            }
            if (wakes) {
                wake.run();
            }
        }

        /** Returns the next messages. After an empty list, the reader stops until it is woken. */
        List<TopicMessage> take() {
            synchronized (Backlog.this) {
                List<TopicMessage> batch = left ? List.of() : ahead != null ? takeAhead(ahead) : takeNext();
                if (batch.isEmpty()) {
                    running = false;
                    if (!listed && !left && next == end) {
                        listed = true;
                        waiting.add(this);
                    }
                } else {
                    demand = demand == Long.MAX_VALUE ? demand : Math.max(0, demand - batch.size());
                }
                return batch;
            }
        }

        private List<TopicMessage> takeAhead(TopicMessage message) {
            if (!mayTake(message)) {
                return List.of();
            }
            ahead = null;
            return List.of(message);
        }

        private List<TopicMessage> takeNext() {
            if (next == end || !mayTake(at(next))) {
                return List.of();
            }
            int most = (int) Math.min(Math.min(BATCH, end - next), Math.max(1, demand));
            List<TopicMessage> batch = new ArrayList<>(most);
            for (long limit = takenBytes + BATCH_BYTES; batch.size() < most && takenBytes < limit; next++) {
                TopicMessage message = at(next);
                batch.add(message);
                takenBytes += message.size();
                unread[slotOf(next)]--;
            }
            dropRead();
            return batch;
        }

        /** Lets the reader get this before the messages. */
        void putAhead(TopicMessage message) {
            synchronized (Backlog.this) {
                ahead = ahead == null ? message : ahead;
            }
        }

        /** Replaces all that the reader has not taken by a gap. */
        void skip(Gap gap) {
            synchronized (Backlog.this) {
                release();
                ahead = new TopicMessage(key, gap);
            }
            request(0);
        }

        private void release() {
            for (; !left && next < end; next++) {
                unread[slotOf(next)]--;
            }
            takenBytes = appendedBytes;
            stalledLooks = 0;
            dropRead();
        }

        /** Returns false if it has left before. */
        boolean leave() {
            synchronized (Backlog.this) {
                release();
                left = true;
                boolean removed = positions.remove(this);
                if (waiting.size() > 2 * positions.size()) {
                    waiting.removeIf(each -> each.left);
                }
                return removed;
            }
        }

        long bytesBehind() {
            synchronized (Backlog.this) {
                return appendedBytes - takenBytes;
            }
        }

        /** Called for each message, also within a batch. */
        void makesProgress() {
            if (!progressed) {
                progressed = true;
            }
        }

        /** Returns how often in a row it was found behind without any progress. */
        int countStall() {
            synchronized (Backlog.this) {
                stalledLooks = progressed ? 0 : stalledLooks;
                progressed = false;
                return ++stalledLooks;
            }
        }
    }
}
