package io.github.distributedsupervisor.operations;

import java.util.List;

/** Shows and repairs the durable messages of a supervisor. The methods ask the database, except where noted. */
public interface MessageOperations {

    /** For a supervisor without durable messages. */
    MessageOperations NONE = new MessageOperations() {};

    /**
     * Counts the messages. This reads all of them.
     *
     * @return the numbers
     */
    default MessageBacklog backlog() {
        return MessageBacklog.NONE;
    }

    /**
     * The numbers as this node has counted them last, usually within a sweep. Does not ask the database.
     *
     * @return the numbers
     */
    default MessageBacklog recentBacklog() {
        return MessageBacklog.NONE;
    }

    /**
     * Lists the messages whose last attempt has failed. Dead letters come first, then those that are repeated.
     *
     * @param limit from 1 to 1,000
     * @return the oldest of each status first
     */
    default List<FailedMessage> failed(int limit) {
        return List.of();
    }

    /**
     * Gives a failed message all its attempts again, beginning now.
     *
     * @param id the id of a {@link FailedMessage}
     * @return false when there is no such message
     */
    default boolean repeat(long id) {
        return false;
    }

    /**
     * Deletes a failed message, so that the later ones of its receiver go on.
     *
     * @param id the id of a {@link FailedMessage}
     * @return false when there is no such message
     */
    default boolean discard(long id) {
        return false;
    }
}
