package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.support.NamePart;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The durable messages of one supervisor. Any thread; the methods block. Times are in epoch millis. */
public interface MessageTable {

    /** Stands for a change that does not depend on the owner of the receiver. */
    long ANY_INCARNATION = -1;

    /** Stands for the receiver of a cancellation. */
    String NOBODY = "(cancellation)";

    /** The size of a batch, unless it is one message. */
    int BATCH_BYTES = 65_536;

    /**
     * A message that is being sent. A delayed one waits until {@code dueSince}.
     *
     * @param key see {@link KeyRows#hashOf}
     * @param name see {@link NameRules#stored}; null for none
     * @param variant see {@link KeyVariants}. An event with a name has none
     */
    @SuppressWarnings("ArrayRecordComponent") // messages are not compared
    record NewMessage(
            String receiver,
            long dueSince,
            boolean delayed,
            byte[] content,
            long key,
            @Nullable String name,
            long variant) {

        public NewMessage(
                String receiver, long dueSince, boolean delayed, byte[] content, long key, @Nullable String name) {
            this(receiver, dueSince, delayed, content, key, name, KeyVariants.ANY);
        }

        public NewMessage(String receiver, long dueSince, boolean delayed, byte[] content, long key) {
            this(receiver, dueSince, delayed, content, key, null);
        }

        /**
         * Outdates the earlier rows with a name. Its receiver appears only in the text of a failure.
         *
         * @param sparedUntil see {@link NameRules#spares}
         */
        public static NewMessage marker(String receiver, String name, long sparedUntil) {
            return new NewMessage(receiver, sparedUntil, true, new byte[0], KeyRows.NONE, name);
        }

        public boolean isMarker() {
            return name != null && content.length == 0;
        }

        public NewMessage(String receiver, long dueSince, boolean delayed, byte[] content) {
            this(receiver, dueSince, delayed, content, KeyRows.NONE);
        }
    }

    /** The first due message of a receiver, and when it may be tried. */
    record Head(String receiver, long retryAt) {}

    /**
     * Some due messages of a receiver.
     *
     * @param more whether later ones may be due
     */
    record Batch(List<StoredMessage> messages, boolean more) {

        /** Takes the first messages that fit into {@link #BATCH_BYTES}, but at least one. */
        public static Batch limited(List<StoredMessage> read, boolean more) {
            int bytes = 0;
            for (int i = 0; i < read.size(); i++) {
                bytes += read.get(i).content().length;
                if (i > 0 && bytes > BATCH_BYTES) {
                    return new Batch(List.copyOf(read.subList(0, i)), true);
                }
            }
            return new Batch(read, more);
        }
    }

    /** A place in the list of failed messages, which has the dead letters first, and the refused messages last. */
    record Position(int rank, long id) {

        public static final Position FIRST = new Position(0, 0);

        public static Position of(StoredMessage failed) {
            int rank = switch (Objects.requireNonNull(failed.failure()).status()) {
                case DEAD_LETTER -> 0;
                case RETRYING -> 1;
                case REFUSED -> 2;
            };
            return new Position(rank, failed.id());
        }
    }

    /**
     * The types as a sweep knows them.
     *
     * @param halted those whose messages nobody takes, because they are paused or no node has them
     * @param flowing the others that this node receives, or that have messages
     */
    record Types(Set<String> halted, Set<String> flowing) {

        public static final Types NONE_HALTED = new Types(Set.of(), Set.of());
    }

    /** Empty for a name that no message can have. */
    static String typeOf(String receiver) {
        return NamePart.typeOf(receiver);
    }

    static MessageBacklog sum(Collection<MessageBacklog> all) {
        return all.stream()
                .reduce(
                        MessageBacklog.NONE,
                        (one, other) -> new MessageBacklog(
                                one.due() + other.due(),
                                one.delayed() + other.delayed(),
                                one.deadLetters() + other.deadLetters(),
                                one.refused() + other.refused(),
                                Collections.max(List.of(one.oldestDue(), other.oldestDue()))));
    }

    /** Does not block. */
    MessagePolicies policies();

    /** Does not block. */
    EventRows events();

    /**
     * Inserts a message in the transaction of this thread. Returns false when there is none, and throws an exception when
     * the message could not commit with it.
     *
     * @param committed runs after the commit. It may be left out in a large transaction
     */
    boolean insertInTransaction(NewMessage message, Runnable committed);

    /** Runs some code, whose inserts in the current transaction may wait until its end. */
    default void inBulk(Runnable sends) {
        sends.run();
    }

    /** Whether this thread has a transaction. Throws an exception like {@link #insertInTransaction}. */
    boolean hasTransaction(String receiver);

    /** Commits a message alone. Never repeats that by itself. */
    void insert(NewMessage message);

    /** Commits several messages alone, all or none, with ascending ids. */
    void insertAll(List<NewMessage> messages);

    /** {@linkplain NameRules Settles} some names that have a marker. Returns whether it has left some for the next call. */
    boolean settleNames(long now);

    /** Settles the name of a row, and returns whether the row is withdrawn or gone. One that may be in an attempt stays. */
    boolean isWithdrawn(StoredMessage message, String name, long now);

    /** The same, but it deletes such a row. */
    default boolean dropIfWithdrawn(StoredMessage message, String name, long now) {
        boolean withdrawn = isWithdrawn(message, name, now);
        if (withdrawn) {
            events().delete(List.of(message));
        }
        return withdrawn;
    }

    /** The due messages of a receiver with the lowest ids; none while its type is paused. Ids commit out of order, so nobody may keep a cursor. */
    Batch next(String receiver);

    /** The first of the {@link #next} messages. */
    default Optional<StoredMessage> first(String receiver) {
        return next(receiver).messages().stream().findFirst();
    }

    /** Some due messages of a receiver that have a time for their retry, or are dead letters. */
    List<StoredMessage> failedOf(String receiver);

    /** Notes a failure, unless the message is gone, or the row of its receiver has another incarnation. */
    boolean fail(StoredMessage message, MessageFailure failure, long incarnation);

    /** Deletes a due message, unless its receiver exists. */
    boolean drop(StoredMessage message);

    /**
     * Deletes what ended children have sent to themselves. The names are given by the ids of their starts. Due messages
     * may stay, because their delivery drops them.
     */
    void deleteOwn(Map<UUID, String> ended);

    /** Gives a cause to some due messages of a type that have none, without delaying them. Returns whether more may be left. */
    boolean explain(String type, String cause);

    /** Those of some receivers that have a due message or a dead letter. Needs no table. */
    Set<String> withMessages(List<String> receivers, boolean alsoDelayed);

    /** Needs no table. */
    Set<String> pausedTypes();

    void setPaused(String type, boolean paused);

    /** Whether the table exists, and has a message or a paused type. */
    boolean hasAny();

    /** Saves the {@linkplain KeyRows#changesAfter notes} that this node owes, and deletes those that have expired. Usually does nothing. */
    default void updateNotes() {}

    /** Makes delayed messages due whose time has come. Returns whether it has left some for the next call. */
    boolean releaseDelayed(long now);

    /** The next receivers that have due messages, in the order of the index. */
    List<Head> heads(String after, int limit);

    /** Like {@link #heads}, but may leave out halted types, and the receivers whose first message has to wait beyond this time. */
    default List<Head> readyHeads(long now, String after, int limit, Types types) {
        return heads(after, limit);
    }

    /** By type. */
    Map<String, MessageBacklog> backlog(long now);

    MessageBacklog backlogOf(String receiver, long now);

    /** Like {@link #backlog}, but may reuse its last count of the messages that stand still. For one thread. */
    default Map<String, MessageBacklog> recentBacklog(long now, Types types) {
        return backlog(now);
    }

    /** Counts the failed messages that will be retried, by type. */
    Map<String, Long> retrying();

    /** Returns when those of these messages that will be retried are due, by id. There is at least one id. */
    Map<Long, Long> nextAttempts(List<Long> ids);

    /** Of one type, or of all for null. */
    List<StoredMessage> failed(@Nullable String type, Position after, int limit);

    /**
     * The lowest ids of the failed messages of a type above an id, in ascending order.
     *
     * @param alsoNoted whether those count that have a cause but no delay, as from {@link #explain}
     */
    List<Long> failedIds(String type, boolean alsoNoted, long after, int limit);

    /** Forgets the failures of messages. Returns how many had one. */
    int repeat(List<Long> ids);

    /** Deletes those of the messages that have failed, and returns their number. */
    int discard(List<Long> ids);

    /** Deletes messages whether they have failed or not, and returns their number. */
    int deleteByIds(List<Long> ids);

    /**
     * Searches the beginnings of all messages, and returns those with the lowest ids above an id.
     *
     * @param text selects at least the messages whose sender or publisher it names, as the value of that header
     * @param markOfEvents selects the rows that lack it, although their receivers are named like listeners
     */
    List<StoredMessage> search(byte[] text, byte[] markOfEvents, long after, int limit);

    /** The beginnings of a receiver's messages with the lowest ids above an id, also of those that are delayed or have failed. */
    default List<StoredMessage> addressedTo(String receiver, long after, int limit) {
        return List.of();
    }

    /** Gives messages of one receiver to another. They keep their ids, and so their order. */
    default void forward(List<StoredMessage> messages, String receiver) {
        throw new UnsupportedOperationException("this table has no messages to plain names");
    }

    /** Replaces the content of a message, unless it is gone or has another receiver. */
    default void rewrite(StoredMessage message, byte[] content) {
        throw new UnsupportedOperationException("this table has no messages to plain names");
    }

    /** Reads the rest of a message in any state; empty if it is gone. */
    default Optional<StoredMessage> complete(StoredMessage beginning) {
        return Optional.of(beginning);
    }

    /** Deletes all messages of a receiver, also those that are delayed or have failed. Returns whether there was one. */
    boolean deleteAll(String receiver);

    /** Deletes all messages and pauses of the supervisor, between two tests. */
    void clear();
}
