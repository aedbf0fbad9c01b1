package io.github.distributedsupervisor.internal.topics;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/** The topics that have subscribers on this node, and the memory that their backlogs share. Any thread. */
final class Subscriptions {

    final LongAdder delivered = new LongAdder();
    final LongAdder missed = new LongAdder();

    private final ConcurrentMap<String, Backlog> backlogs = new ConcurrentHashMap<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicInteger readers = new AtomicInteger();
    private final AtomicBoolean shedding = new AtomicBoolean();
    private final long limit;
    private volatile long lastNumber;

    Subscriptions(long limit) {
        this.limit = limit;
    }

    @Nullable
    Backlog of(String key) {
        return backlogs.get(key);
    }

    Collection<Backlog> all() {
        return backlogs.values();
    }

    /** The caller lets one thread at a time add and remove backlogs. */
    Backlog add(String key) {
        long number = lastNumber + 1;
        Backlog backlog = new Backlog(key, number, bytes);
        backlogs.put(key, backlog);
        lastNumber = number;
        return backlog;
    }

    void remove(Backlog backlog) {
        backlogs.remove(backlog.key, backlog);
    }

    /** No backlog in {@link #all} had a greater number before this call. */
    long lastNumber() {
        return lastNumber;
    }

    void countReaders(int more) {
        readers.addAndGet(more);
    }

    int readers() {
        return readers.get();
    }

    long bytes() {
        return bytes.get();
    }

    void append(Backlog backlog, TopicMessage message) {
        backlog.append(message);
        if (bytes.get() > limit && shedding.compareAndSet(false, true)) {
            try {
                shed();
            } finally {
                shedding.set(false);
            }
        }
    }

    /** Frees a quarter of the memory, so that this search is rare. */
    private void shed() {
        record Lag(Backlog.Position position, long bytes) {}
        List<Lag> longestFirst = all().stream()
                .flatMap(backlog -> backlog.behind().stream())
                .map(position -> new Lag(position, position.bytesBehind()))
                .sorted(Comparator.comparingLong(Lag::bytes).reversed())
                .toList();
        for (Lag lag : longestFirst) {
            if (bytes.get() <= limit - limit / 4) {
                return;
            }
            lag.position().skip(Gap.TOO_SLOW);
        }
    }

    /** Skips the messages of the readers that have taken nothing during so many calls of this method. */
    void skipStalled(int looks) {
        for (Backlog backlog : all()) {
            for (Backlog.Position position : backlog.behind()) {
                if (position.countStall() > looks) {
                    position.skip(Gap.TOO_SLOW);
                }
            }
        }
    }

    void tell(Backlog backlog, Gap gap) {
        append(backlog, new TopicMessage(backlog.key, gap));
    }

    void tellAll(Gap gap) {
        all().forEach(backlog -> tell(backlog, gap));
    }

    /** Leaves out those to whom nothing is promised yet. */
    void tellBegun(Gap gap) {
        all().stream().filter(backlog -> backlog.begun.isDone()).forEach(backlog -> tell(backlog, gap));
    }

    void endStreams() {
        all().stream()
                .flatMap(backlog -> backlog.positions().stream())
                .filter(position -> position.endsAtGap)
                .forEach(position -> position.skip(Gap.CLOSED));
    }
}
