package io.github.distributedsupervisor.operations;

import java.time.Duration;

/**
 * The durable messages of a supervisor that have not taken effect.
 *
 * @param due those that are to be delivered now, including those that are repeated or held back
 * @param delayed those whose time has not come
 * @param deadLetters those that have used up their attempts, and hold back the later messages of their receivers
 * @param refused those that were set aside, and hold nothing back
 * @param oldestDue for how long the oldest due message or dead letter has been due; zero when there is none
 */
public record MessageBacklog(long due, long delayed, long deadLetters, long refused, Duration oldestDue) {

    /** No message waits. */
    public static final MessageBacklog NONE = new MessageBacklog(0, 0, 0, 0, Duration.ZERO);
}
