package io.github.distributedsupervisor.operations;

import java.time.Instant;

/**
 * A durable message whose last attempt has failed. Its texts come from the application, and are not escaped.
 *
 * @param id for {@link MessageOperations#repeat} and {@link MessageOperations#discard}
 * @param receiver the name of the child, with the id of an entity as it was written
 * @param method the name and the parameter types of the method
 * @param arguments the beginning of the arguments as text
 * @param status what happens next
 * @param attempts how many attempts it has used up
 * @param cause why it has failed
 * @param dueSince when it was sent, or when its delay ended
 */
public record FailedMessage(
        long id,
        String receiver,
        String method,
        String arguments,
        Status status,
        int attempts,
        String cause,
        Instant dueSince) {

    /** What happens to a message after a failure. */
    public enum Status {
        /** It is repeated, and holds back the later messages of its receiver. */
        RETRYING,
        /** It has used up its attempts, and holds them back until an operator repeats or discards it. */
        DEAD_LETTER,
        /** Its receiver has thrown an answer, or does not exist. It holds nothing back. */
        REFUSED
    }
}
