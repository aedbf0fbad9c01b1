package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.support.FailureText;

/** Gives a subscriber one type of exception for all that a later subscription may get past. */
final class OpeningFailures {

    static final String CLOSED = "the node of the subscriber shuts down";

    private OpeningFailures() {}

    static Throwable of(Throwable failure, String stream, boolean shutsDown) {
        String why = FailureText.messageOf(failure);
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
