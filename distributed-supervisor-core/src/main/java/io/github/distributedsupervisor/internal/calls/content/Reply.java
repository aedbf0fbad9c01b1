package io.github.distributedsupervisor.internal.calls.content;

import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.internal.support.FailureText;
import org.jspecify.annotations.Nullable;

/** The reply of a child's node to a message. */
public sealed interface Reply {

    /** A message that needs no answer has left the mailbox and is being handled. */
    record Accepted() implements Reply {
        public static final Accepted INSTANCE = new Accepted();
    }

    /** A call was answered. */
    record Answer(Payload payload) implements Reply {}

    /**
     * The child threw an exception.
     *
     * @param crashed false when the exception is an answer
     * @param refused whether the caller gets it as itself: an interceptor threw it, or it is an answer exception of an entity
     * @param thrown null when only the text is sent, as for an error
     */
    record Failed(
            String type,
            String message,
            String stack,
            boolean crashed,
            boolean refused,
            @Nullable Thrown thrown) implements Reply, ExceptionReader.Failure {

        /** The text continues a sentence that begins with the name of the child. */
        public static Failed of(Rejection rejection, String text) {
            return new Failed(rejection.type(), text, "", false, true, null);
        }

        public static Failed of(Throwable failure, boolean crashed) {
            return of(failure, crashed, false, null);
        }

        public static Failed of(Throwable failure, boolean crashed, boolean refused, @Nullable Thrown thrown) {
            return new Failed(
                    failure.getClass().getName(),
                    FailureText.messageOf(failure) + (crashed ? FailureText.adviceOnWrapper(failure) : ""),
                    FailureText.stackOf(failure),
                    crashed,
                    refused,
                    thrown);
        }
    }

    /** The message or the answer could not be decoded or encoded, or is of a type that is not allowed. */
    record Invalid(String message) implements Reply {

        /** Begins the message when the method has run. */
        public static final String ANSWER = "invalid answer: ";
    }

    /** The answer is larger than allowed. */
    record TooLarge(long size, long limit) implements Reply {

        public static TooLarge of(MessageTooLargeException refusal) {
            return new TooLarge(refusal.size(), refusal.limit());
        }
    }

    /** The message was not executed and will not be. The sender may send it again. */
    record Refused(Reason reason, @Nullable String betterNode) implements Reply {
        public static final Refused NOT_HERE = new Refused(Reason.NOT_HERE, null);
        public static final Refused OUT_OF_ORDER = new Refused(Reason.OUT_OF_ORDER, null);
        public static final Refused FULL = new Refused(Reason.FULL, null);
        public static final Refused LATE = new Refused(Reason.LATE, null);
    }

    /** It is unknown whether the message was executed, because the node or the answer was lost, unless it {@link #isUndone}. */
    record Lost(String cause) implements Reply {

        /** A mark in the text, so that a sender that does not know it repeats the call all the same. */
        private static final String UNDONE = "without effect: ";

        /** For an attempt that has certainly had no effect, and that its sender is to repeat. */
        public static Lost undone(String cause) {
            return new Lost(UNDONE + cause);
        }

        public boolean isUndone() {
            return cause.startsWith(UNDONE);
        }

        /** The cause without the mark. */
        public String why() {
            return isUndone() ? cause.substring(UNDONE.length()) : cause;
        }
    }

    /** Why a message was refused. Sent by ordinal: add new values only at the end. */
    enum Reason {
        /** The child does not run on this node. */
        NOT_HERE,
        /** An earlier message of the same sender was refused. */
        OUT_OF_ORDER,
        /** The mailbox is full. */
        FULL,
        /** The call can no longer finish in time. It is not sent again, and later messages are not affected. */
        LATE
    }
}
