package io.github.distributedsupervisor.exception;

import java.io.Serial;

/** A message, an answer, the arguments or the state of a child was not sent, because it is larger than allowed. */
public final class MessageTooLargeException extends InvalidMessageException {

    @Serial
    private static final long serialVersionUID = 1L;

    private final String child;
    private final long size;
    private final long limit;

    /**
     * Creates an exception for a message, an answer, arguments or a state.
     *
     * @param what the kind of data that is too large, for the message of this exception
     * @param child the child's name
     * @param size how many bytes it has
     * @param limit how many are allowed
     */
    public MessageTooLargeException(String what, String child, long size, long limit) {
        this(size, limit, what + " of child '" + child + "'", child);
    }

    private MessageTooLargeException(long size, long limit, String subject, String child) {
        super(
                subject + ": " + size + " bytes" + (size - limit >= 1 << 20 ? " or more" : "")
                        + ", but at most " + limit
                        + " are allowed; store large data elsewhere and send a reference to it, or raise the limit"
                        + " (max-message-size, or max-state-size for a state)",
                null);
        this.child = child;
        this.size = size;
        this.limit = limit;
    }

    /**
     * Creates an exception for the message of a topic.
     *
     * @param topic the name of the topic
     * @param size how many bytes the message has
     * @param limit how many are allowed
     * @return the exception
     * @since 0.8.0
     */
    public static MessageTooLargeException ofTopic(String topic, long size, long limit) {
        return new MessageTooLargeException(size, limit, "a message to the topic '" + topic + "'", topic);
    }

    /**
     * The child or the topic that the data belongs to.
     *
     * @return the name
     */
    public String child() {
        return child;
    }

    /**
     * The actual size. For a value that is more than 1 MB above the limits, it is the size at which the writing stopped.
     *
     * @return bytes
     */
    public long size() {
        return size;
    }

    /**
     * The largest size allowed.
     *
     * @return bytes
     */
    public long limit() {
        return limit;
    }
}
