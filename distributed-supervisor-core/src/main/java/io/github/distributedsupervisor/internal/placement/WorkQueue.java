package io.github.distributedsupervisor.internal.placement;

import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The names and partitions whose records a node has to check, each at most once, as in the work queue of a Kubernetes
 * controller. An item may have to wait for its time. After that, the earliest deadline goes first. So urgent work
 * overtakes routine work, but only for a limited time, and nothing starves. All times are milliseconds. Any thread.
 */
final class WorkQueue {

    /** How soon an item should be checked when its time has come. */
    enum Urgency {
        /** A caller waits for the child. */
        CALLED(-10_000),
        /** The partition has a new coordinator or owner. Most children of a lost node are in such partitions. */
        MOVED(-5_000),
        /** Something has happened that may need a repair. */
        SOON(0),
        /** Probably nothing is to be done. */
        ROUTINE(10_000);

        private final long slackMillis;

        Urgency(long slackMillis) {
            this.slackMillis = slackMillis;
        }
    }

    /**
     * What one pass checks.
     *
     * @param stamp tells which additions came before the slice was taken
     */
    record Slice(Set<String> names, Set<Integer> partitions, long stamp) {

        boolean isEmpty() {
            return names.isEmpty() && partitions.isEmpty();
        }
    }

    /**
     * @param item a name, or the number of a partition
     * @param order among equal times, the first goes first
     * @param stamp when it was last added
     */
    private record Entry(Object item, long notBefore, long deadline, boolean called, long order, long stamp) {}

    private final Map<Object, Entry> entries = new HashMap<>();
    private final TreeSet<Entry> later =
            new TreeSet<>(Comparator.comparingLong(Entry::notBefore).thenComparingLong(Entry::order));
    private final TreeSet<Entry> ready =
            new TreeSet<>(Comparator.comparingLong(Entry::deadline).thenComparingLong(Entry::order));
    private long additions;

    void addName(String name, long notBefore, Urgency urgency) {
        add(name, notBefore, urgency);
    }

    void addPartition(int partition, long notBefore, Urgency urgency) {
        add(partition, notBefore, urgency);
    }

    /** An item that is there already keeps its place, unless the new one is better. */
    private synchronized void add(Object item, long notBefore, Urgency urgency) {
        long stamp = ++additions;
        long deadline = notBefore + urgency.slackMillis;
        boolean called = urgency == Urgency.CALLED;
        Entry old = remove(item);
        Entry entry = old == null
                ? new Entry(item, notBefore, deadline, called, stamp, stamp)
                : new Entry(
                        item,
                        Math.min(notBefore, old.notBefore()),
                        Math.min(deadline, old.deadline()),
                        called || old.called(),
                        old.order(),
                        stamp);
        entries.put(item, entry);
        later.add(entry);
    }

    private @Nullable Entry remove(Object item) {
        Entry entry = entries.remove(item);
        if (entry != null && !later.remove(entry)) {
            ready.remove(entry);
        }
        return entry;
    }

    /** Makes the names ready whose time would come within the given one, because what they wait for has happened. */
    synchronized void hurryNames(long now, long within, Predicate<String> called) {
        List<String> names = later.stream()
                .takeWhile(entry -> entry.notBefore() <= now + within)
                .map(Entry::item)
                .filter(String.class::isInstance)
                .map(String.class::cast)
                .toList();
        names.forEach(name -> add(name, now, called.test(name) ? Urgency.CALLED : Urgency.SOON));
    }

    /**
     * Takes the first items.
     *
     * @param records about so many records may be read; a name counts as one
     * @param cost how many records a partition has
     * @param busy whether to leave items whose deadline has not come
     */
    synchronized Slice take(long now, int records, IntUnaryOperator cost, boolean busy) {
        while (!later.isEmpty() && later.first().notBefore() <= now) {
            ready.add(Objects.requireNonNull(later.pollFirst()));
        }
        Slice slice = new Slice(new LinkedHashSet<>(), new LinkedHashSet<>(), additions);
        boolean called = !ready.isEmpty() && ready.first().called();
        for (int left = records; left > 0 && !ready.isEmpty(); ) {
            Entry next = ready.first();
            if ((busy && next.deadline() > now) || (called && !next.called())) {
                break; // callers do not wait for the reads of other records
            }
            remove(next.item());
            if (next.item() instanceof Integer partition) {
                slice.partitions().add(partition);
                left -= cost.applyAsInt(partition);
            } else {
                slice.names().add((String) next.item());
                left--;
            }
        }
        return slice;
    }

    /** Removes the names that a pass has checked with their partitions, unless they were added after it began. */
    synchronized void checked(Set<String> names, Slice slice) {
        for (String name : names) {
            Entry entry = entries.get(name);
            if (entry != null && entry.stamp() <= slice.stamp()) {
                remove(name);
            }
        }
    }

    /** When {@link #take} will return something; {@link Long#MAX_VALUE} for never. */
    synchronized long nextMillis(boolean busy) {
        long first = later.isEmpty() ? Long.MAX_VALUE : later.first().notBefore();
        return ready.isEmpty()
                ? first
                : Math.min(
                        first, busy ? ready.first().deadline() : ready.first().notBefore());
    }
}
