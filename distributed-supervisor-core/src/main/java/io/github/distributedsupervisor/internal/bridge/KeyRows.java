package io.github.distributedsupervisor.internal.bridge;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events of a listener that has a key, as its table gives them out. Any thread; the methods block. */
public interface KeyRows {

    /** Stands for the key of a message that has none. All plain keys are above it, and those with a tenant below. */
    long NONE = 0;

    long HIGHEST = Long.MAX_VALUE;

    /** See {@link #changesAfter}. A table may take {@link #LATE_MILLIS} to notice that it has so many. */
    int MANY_FAILED = 16;

    long LATE_MILLIS = 1_000;

    /** For so long a note is kept at least. */
    long NOTE_MILLIS = 30_000;

    /**
     * Whose events are meant.
     *
     * @param formerReceivers the earlier names of the listener, under which events of the same keys may wait
     * @param perKey how many events of one key may run at once; 1 gives them an order
     */
    record Scope(String receiver, List<String> formerReceivers, int perKey) {

        public static Scope of(DurableListener listener) {
            List<String> receivers = listener.names().stream()
                    .map(name -> name + ":" + DurableListener.ID)
                    .toList();
            return new Scope(receivers.get(0), receivers.subList(1, receivers.size()), listener.concurrencyPerKey());
        }

        public boolean isOrdered() {
            return perKey == 1;
        }
    }

    /**
     * One of the first due events of a key.
     *
     * @param follows whether an earlier event of its key waits for a retry. In an order, a dead letter and an event
     *     under a former name count too. It must be of the same snapshot as the row
     * @param variant {@link KeyVariants#ANY} unless several keys share this hash. Each of them then has its own first events
     */
    record First(long key, long id, boolean hasFailed, boolean follows, long variant) {

        public First(long key, long id, boolean hasFailed, boolean follows) {
            this(key, id, hasFailed, follows, KeyVariants.ANY);
        }
    }

    /**
     * The first events of neighbouring keys, by key and id.
     *
     * @param last no key up to this one is left out; {@link #HIGHEST} at the end
     */
    record Page(List<First> rows, long last) {}

    /**
     * Returns what the table has in place of a key. So each key fits an index, and no collation makes two of them equal.
     * Two keys with the same hash only share their order and their limit. Waiting events have it, so it must not change.
     */
    static long hashOf(String key) {
        UUID digest = UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8));
        return Math.max(NONE + 1, (digest.getMostSignificantBits() ^ digest.getLeastSignificantBits()) >>> 1);
    }

    /**
     * Returns what the table has in place of a plain key in an application with tenants. Its sign tells it from a plain one.
     *
     * @param tenant its text; null for none
     */
    static long ofTenant(long plain, @Nullable String tenant) {
        return Long.MIN_VALUE + (tenant == null ? plain : hashOf(plain + "/" + tenant));
    }

    /** The beginning of an event, and its key. */
    record Keyed(StoredMessage event, long key) {}

    /** Some events with plain keys that are due, or hold back others until their retry. */
    List<Keyed> withPlainKeys(String receiver, int limit);

    /** Gives events other keys, by their ids. */
    void replaceKeys(Map<Long, Long> keys);

    /** Has up to {@link Scope#perKey} rows for each of the next keys. It may have fewer keys than asked for. */
    Page after(Scope scope, long key, int keys);

    /** The same rows for some keys. */
    List<First> of(Scope scope, List<Long> keys);

    /**
     * A due event, or a note that a key may have one again.
     *
     * @param key {@link #NONE} if any key may be meant
     */
    record Change(long id, long key, boolean isNote) {}

    /**
     * Returns the changes above an id, and for 0 the newest ones. The limit holds for events and notes each. While {@link #MANY_FAILED} events wait for a retry or an operator, a note with a new id
     * tells of an event that has become due, of one that has committed more than {@link #LATE_MILLIS} after it got its id, and of one
     * that somebody other than the listener has removed. A process that dies may leave one out. A table without notes always says that any
     * key may have changed.
     */
    default List<Change> changesAfter(String receiver, long id, int limit) {
        return List.of(new Change(HIGHEST, NONE, true));
    }

    /** The keys of the due events with the highest ids, of which it reads no more than the limit. A key may come twice. */
    List<Long> newest(String receiver, int limit);

    /** The beginnings of those of these events that are due; none while the listener is paused. */
    List<StoredMessage> withIds(String receiver, List<Long> ids);

    /** Gives some due events without a key their ids as keys, so that they wait for no other. Returns whether there was one. */
    boolean adopt(String receiver);

    /** The beginning of an event, and the {@linkplain KeyVariants variant} of its key. */
    record Failed(StoredMessage event, long variant) {}

    /** The events of a key that wait for a retry or an operator, with the lowest ids above an id. */
    List<Failed> failed(String receiver, long key, long after, int limit);

    /** Counts the due events that follow an event in its key, up to a limit. */
    int behind(String receiver, long id, int limit);
}
