package io.github.distributedsupervisor.internal.turn.rules;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.rules.TurnRules.Instance;
import io.github.distributedsupervisor.internal.turn.transactions.SeparateSqlException;

/**
 * Why a failure has ended an instance, for its host.
 */
public record InstanceEnd(Kind kind, Warning warning) {

    public static final InstanceEnd CRASH = new InstanceEnd(Kind.CRASH, Warning.CRASH);

    /** Decides on the start of the next instance. */
    public enum Kind {
        /** It counts towards the back-off and a quarantine. */
        CRASH,
        UNCOUNTED_CRASH,
        /** Only a new instance is certainly without the changes of a turn that was rolled back. */
        ROLLBACK,
        /** The same after a call of an entity. Other callers wait, so the next instance starts without any pause. */
        ROLLBACK_OF_CALL,
        /** The same after a conflict or an outage, so the next start is delayed. */
        TRANSIENT_FAILURE,
        /** No instance follows. The call or message that has created the child has had no effect; see {@code FirstTurn}. */
        CREATED_IN_VAIN
    }

    /** What the log says. */
    public enum Warning {
        NONE,
        CRASH,
        MESSAGE,
        COMMIT
    }

    public static InstanceEnd of(Instance instance, Warning warning) {
        return switch (instance) {
            case CRASH -> new InstanceEnd(Kind.CRASH, warning);
            case UNCOUNTED_CRASH -> new InstanceEnd(Kind.UNCOUNTED_CRASH, warning);
            case NEW_AFTER_PAUSE -> new InstanceEnd(Kind.TRANSIENT_FAILURE, warning);
            case NEW, NEW_IF_CHANGED -> new InstanceEnd(Kind.ROLLBACK, warning);
            case CONTINUES -> throw new IllegalArgumentException("the instance does not end");
        };
    }

    public InstanceEnd ofCall() {
        return kind == Kind.ROLLBACK ? new InstanceEnd(Kind.ROLLBACK_OF_CALL, warning) : this;
    }

    /** Whether meters, events and the history show a crash and a restart. */
    public boolean reported() {
        return !isRollback();
    }

    public boolean counts() {
        return kind == Kind.CRASH;
    }

    public boolean isRollback() {
        return kind != Kind.CRASH && kind != Kind.UNCOUNTED_CRASH;
    }

    /** Continues a sentence that begins with the child: what has happened, and what would prevent it. */
    public String describe(Throwable failure) {
        return switch (warning) {
            case NONE -> "continues from its last commit";
            case CRASH -> "crashed" + adviceOn(failure);
            case MESSAGE -> "has failed in a durable message, which is retried until it has used up its attempts";
            case COMMIT ->
                (reported() ? "crashed" : "has rolled back") + ", because a commit has failed"
                        + (counts()
                                ? ", and its state may have changes that the database lacks"
                                : ". It continues with its state from before this message, which does not count towards a quarantine")
                        + ". To refuse such input without a new instance, look for the conflict before the method changes anything";
        };
    }

    private static String adviceOn(Throwable failure) {
        Throwable cause = FailureText.unwrapped(failure);
        if (cause instanceof ChildInvocationException || cause instanceof ChildCallTimeoutException) {
            return LogText.of(
                    ", because a call failed: " + FailureText.messageOf(cause) + FailureText.adviceOnWrapper(cause));
        }
        return failure instanceof RuntimeException && !isOfTheLibrary(failure)
                ? ". If its methods throw this exception to refuse a message before they change anything, keep the child running."
                        + " A @SupervisedEntity declares the exception in its interface, and another child has @SupervisedChild(answers = "
                        + failure.getClass().getSimpleName()
                        + ".class). For all types, set distributed-supervisor.answers"
                : "";
    }

    /** Such as the refusal of a state, which is a crash whatever is listed. */
    private static boolean isOfTheLibrary(Throwable failure) {
        return failure.getClass() == SupervisorException.class
                || failure instanceof SeparateSqlException
                || failure instanceof InvalidMessageException
                || failure instanceof MessageTooLargeException;
    }
}
