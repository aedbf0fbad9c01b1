package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.protocol.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;

/** Gives a subscriber one type of exception for all that a later subscription may get past. */
final class OpeningFailures {

    static final String CLOSED = "the node of the subscriber shuts down";
    /** How all earlier versions answer a kind of message that they do not know. */
    private static final String UNKNOWN_KIND = "its node cannot read the message";

    private OpeningFailures() {}

    /** An earlier version gives the same answer after the child has left it. A lost reply makes the channel search again. */
    static Reply forChannel(Reply reply) {
        return reply instanceof Reply.Invalid invalid && invalid.message().startsWith(UNKNOWN_KIND)
                ? new Reply.Lost(invalid.message())
                : reply;
    }

    static Throwable of(Throwable failure, String stream, boolean shutsDown) {
        String why = FailureText.messageOf(failure);
        if (failure instanceof OutcomeUnknownException && why.contains(UNKNOWN_KIND)) {
            return Frames.exception(
                    Reason.UNSUPPORTED,
                    stream,
                    "that node runs a version of distributed-supervisor without streams, and has not called the method",
                    null);
        }
        if (shutsDown && failure instanceof IllegalStateException) {
            return Frames.exception(Reason.CLOSED, stream, CLOSED, failure);
        }
        if (failure instanceof MailboxFullException) {
            return Frames.exception(Reason.OVERLOADED, stream, why, failure);
        }
        boolean unreachable = failure instanceof ChildUnavailableException
                || failure instanceof OutcomeUnknownException
                || failure instanceof ChildCallTimeoutException
                || failure instanceof NodeUnavailableException;
        return unreachable ? Frames.exception(Reason.UNREACHABLE, stream, why, failure) : failure;
    }
}
