package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;

/** What kind of exception has ended an instance. */
public enum Crash {
    /** Any that is not listed below. */
    PLAIN,
    /** A failed commit that counts like any crash. */
    FAILED_COMMIT,
    /** The failed commit of a message, whose changes were taken back. Its sender may be to blame, so it does not count. */
    TAKEN_BACK,
    /** A method has asked for a repetition after it had changed the state, which was taken back. It does not count. */
    PUT_OFF,
    /** An answer has rolled a transaction back, and the instance may have changed. It does not count. */
    ROLLED_BACK,
    /** A conflict or an outage has ended a turn of a transactional child. It does not count, but the next start is delayed. */
    SETBACK,
    /** The method of a durable message has crashed. It does not count, because the message has only so many attempts. */
    OF_MESSAGE;

    /** Whether it counts towards a quarantine. */
    public boolean counts() {
        return this == PLAIN || this == FAILED_COMMIT;
    }

    /** The end of the log line of a crash: what would prevent it. Empty if nothing is known. */
    public String advice(Throwable failure) {
        if (this == PUT_OFF) {
            return ", because a method threw RetryLaterException after it had changed the state or a reminder, or called terminate(). It continues with its state from before this call. Throw that exception before the method changes anything";
        }
        if (this == OF_MESSAGE) {
            return " in a durable message, which is repeated until it has used up its attempts";
        }
        if (this != PLAIN) {
            return ", because a commit has failed"
                    + (this == TAKEN_BACK
                            ? ". It continues with its state from before this message, and the restart does not count towards a quarantine"
                            : ", and its state may have changes that the database lacks")
                    + ". To refuse such input without a restart, look for the conflict before the method changes anything";
        }
        Throwable cause = FailureText.unwrapped(failure);
        if (cause instanceof ChildInvocationException || cause instanceof ChildCallTimeoutException) {
            return LogText.of(
                    ", because a call failed: " + FailureText.messageOf(cause) + FailureText.adviceOnWrapper(cause));
        }
        return failure instanceof RuntimeException && !isOfTheLibrary(failure)
                ? ". If its methods throw this exception to refuse a message before they change anything, keep the child running with"
                        + " @SupervisedChild(answers = " + failure.getClass().getSimpleName()
                        + ".class), or for all types with distributed-supervisor.answers"
                : "";
    }

    /** Such as the refusal of a state, which is a crash whatever is listed. */
    private static boolean isOfTheLibrary(Throwable failure) {
        return failure.getClass() == SupervisorException.class
                || failure instanceof InvalidMessageException
                || failure instanceof MessageTooLargeException;
    }
}
