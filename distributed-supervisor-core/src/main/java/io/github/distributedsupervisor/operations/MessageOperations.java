package io.github.distributedsupervisor.operations;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Shows and repairs the durable messages of a supervisor. The methods ask the database, except where noted. */
public interface MessageOperations {

    /**
     * Counts the messages. This reads all of them.
     *
     * @return the numbers
     */
    MessageBacklog backlog();

    /**
     * Counts the messages of one receiver.
     *
     * @param receiver the name of the child
     * @return the numbers
     * @since 0.7.0
     */
    MessageBacklog backlogOf(String receiver);

    /**
     * Lists the dead letters of one receiver, and its messages that wait for a retry.
     *
     * @param receiver the name of the child
     * @return up to 50, the oldest first
     * @since 0.7.0
     */
    List<FailedMessage> failedOf(String receiver);

    /**
     * The numbers as this node has counted them last, usually within a sweep. Does not ask the database. The number of
     * 500 or more messages of one kind, such as delayed ones or those of a paused type, lags by 2 to 20 s for each thousand, and by an hour
     * at most.
     *
     * @return the numbers
     */
    MessageBacklog recentBacklog();

    /**
     * Returns the {@link #recentBacklog} of each type. Does not ask the database.
     *
     * @return the numbers for the types that have messages or can receive on this node
     * @since 0.6.0
     */
    Map<String, MessageBacklog> recentBacklogByType();

    /**
     * Lists the messages whose last attempt has failed. Dead letters come first, then those that are repeated.
     *
     * @param limit from 1 to 1,000
     * @return the oldest of each status first
     */
    List<FailedMessage> failed(int limit);

    /**
     * Lists the failed messages page by page.
     *
     * @param type the type of their receivers; null for all
     * @param cursor {@link FailedPage#next} of the page before; null for the first page
     * @param limit from 1 to 1,000
     * @return the page
     */
    FailedPage failed(@Nullable String type, @Nullable String cursor, int limit);

    /**
     * Lists the failed events of one key page by page, the oldest first. This reads no event of another key.
     *
     * @param key the listener and the key
     * @param cursor {@link FailedPage#next} of the page before; null for the first page
     * @param limit from 1 to 1,000
     * @return the page. An ordered key usually has one such event, which {@linkplain #heldBack holds back} the others
     * @throws IllegalArgumentException if no event can have this key or tenant
     * @since 0.8.0
     */
    FailedPage failedOf(EventKey key, @Nullable String cursor, int limit);

    /**
     * Tells when failed messages will be tried again.
     *
     * @param page the messages
     * @return the earliest times, which may have passed, by the ids of those messages that will be retried
     * @since 0.6.0
     */
    Map<Long, Instant> nextAttempts(FailedPage page);

    /**
     * Tells how many later events of the same key wait for failed events. They go on when the failed event has succeeded,
     * or is {@linkplain #discard discarded}.
     *
     * @param page the messages
     * @return numbers from 1 to 1,000, by the ids of the events that hold others back. It has only the listeners that this
     *     node has
     * @since 0.7.0
     */
    Map<Long, Long> heldBack(FailedPage page);

    /**
     * Counts the failed messages that will be retried. A backlog counts them as due.
     *
     * @return the numbers for the types that have some
     * @since 0.6.0
     */
    Map<String, Long> retryingByType();

    /**
     * Counts the messages of each type. This reads all of them.
     *
     * @return the types that have messages, are paused, or can receive on this node, by name
     */
    List<TypeBacklog> backlogByType();

    /**
     * Stops the delivery to a type on all nodes, also after restarts. Its messages can still be sent, and calls go on. A receiver
     * that is working may begin messages for one more second.
     *
     * @param type the type of the receivers
     * @throws IllegalArgumentException if no node and no message has this type
     */
    void pause(String type);

    /**
     * Ends a {@link #pause}. Does nothing for a type that is not paused.
     *
     * @param type the type of the receivers
     * @throws IllegalArgumentException if no node and no message has this type
     */
    void resume(String type);

    /**
     * {@linkplain #repeat Retries} all failed messages of a type, in batches that commit one by one.
     *
     * @param type the type of the receivers
     * @return their number
     */
    long repeatAll(String type);

    /**
     * {@linkplain #discard Deletes} all failed messages of a type, also those that are still being retried, in batches that commit one by one.
     *
     * @param type the type of the receivers
     * @return their number
     */
    long discardAll(String type);

    /**
     * {@linkplain #repeat Retries} the failed events of one key now.
     *
     * @param key the listener and the key
     * @return their number
     * @throws IllegalArgumentException if no event can have this key or tenant
     * @since 0.8.0
     */
    long repeatAll(EventKey key);

    /**
     * {@linkplain #discard Deletes} the failed events of one key. The events that they have held back stay, and are delivered.
     *
     * @param key the listener and the key
     * @return their number
     * @throws IllegalArgumentException if no event can have this key or tenant
     * @since 0.8.0
     */
    long discardAll(EventKey key);

    /**
     * Gives a failed message all its attempts again, beginning now.
     *
     * @param id the id of a {@link FailedMessage}
     * @return false when there is no such message
     */
    boolean repeat(long id);

    /**
     * Deletes a message that waits or has failed, so that the later ones of its receiver go on.
     *
     * @param id the id of a {@link FailedMessage}, or one that a {@linkplain SupervisorOperations#purge purge} has named
     * @return false when there is no such message
     */
    boolean discard(long id);
}
