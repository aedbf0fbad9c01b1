package io.github.distributedsupervisor.spi;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Observes the messages that this node sends and those that its children handle, for example for tracing. The headers
 * that the observer adds on the sending node are passed to the observer on the child's node.
 *
 * <p>Must be thread-safe. It is called for each message, so it must be fast and must not block. An exception is logged
 * and does not affect the message.
 */
public interface MessageObserver {

    /**
     * Called before a message is sent, on the thread of the sender.
     *
     * @param message the data of the message
     * @return gets the result of sending
     */
    Sending sending(Message message);

    /**
     * Called before a message is handled, on the thread of the child. A run of a reminder or schedule counts as a cast
     * with the operation {@code onSchedule}, which nobody has sent.
     *
     * @param message the data of the message
     * @param headers the headers that the observer on the sending node added
     * @return gets the result of handling
     */
    Handling handling(Message message, Map<String, String> headers);

    /** How a message was sent. */
    enum Mode {
        /** The sender gets an answer. */
        CALL,
        /** The sender gets no answer. The message goes to {@link Child#onCast} or to a method with {@link Cast}. */
        CAST,
        /** The sender gets no answer. The message goes to {@link Child#onMessage}. */
        SEND
    }

    /**
     * The data of a message.
     *
     * @param supervisor the name of the supervisor
     * @param child the name of the child, with the id of an entity as it was written
     * @param type the type of the child; null on the sending node, where it is not known
     * @param incarnation the instance; 0 on the sending node
     * @param mode how it was sent
     * @param operation the name of the method, or the simple class name of the message
     */
    record Message(
            String supervisor, String child, @Nullable String type, long incarnation, Mode mode, String operation) {}

    /** A message that is being sent. */
    interface Sending {

        /**
         * Returns the headers to send with the message. Keep them few and short, because they add to the size of each
         * message.
         *
         * @return the headers by name
         */
        Map<String, String> headers();

        /**
         * Called when the answer has arrived, when the child has accepted a message without an answer, or when either
         * has failed. Can be called on any thread.
         *
         * @param failure the exception; null on success
         */
        void ended(@Nullable Throwable failure);
    }

    /** A message that a child is handling. Called on the thread of the child. */
    interface Handling {

        /** Called when the child's method has returned. Its answer may not be complete yet. */
        void left();

        /**
         * Called when the message is answered or, without an answer, handled. This can be before or after {@link
         * #left}. It is never called when the child was abandoned in the meantime.
         *
         * @param failure the exception of the child, from a crash or as an answer; null on success
         */
        void ended(@Nullable Throwable failure);
    }
}
