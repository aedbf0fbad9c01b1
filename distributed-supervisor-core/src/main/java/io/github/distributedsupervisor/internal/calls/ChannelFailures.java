package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.ChildCallTimeoutException;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.SupervisorClosedException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The exceptions for messages that a {@link Channel} gives up. */
final class ChannelFailures {

    static final String LATE = "could not be reached in time: ";
    static final String NOT_BEGUN = "has not begun the call, because it could no longer finish within its timeout";

    private ChannelFailures() {}

    static MailboxFullException noSpace(String name, Pending pending, SharedSpace all) {
        return new MailboxFullException("a message of " + pending.size() + " bytes to child '" + name
                + "' does not fit into the memory for messages: this node is already sending " + all.used()
                + " of at most " + all.limit()
                + " bytes; slow down, or raise distributed-supervisor.mailbox.max-memory");
    }

    static SupervisorException unreachable(String name, Whereabouts.@Nullable Found found) {
        String refusal = found == null ? null : found.refusal();
        return refusal == null
                ? new ChildNotFoundException(
                        "there is no child '" + name
                                + "'; check the name. An entity has ended or never existed, and entity() would create it."
                                + " If it is a worker, start it first, for example with getOrStart. Declared children"
                                + " (ChildSpec beans and properties) start in the background: wait until whereis finds them."
                                + " A registered object is there only until it is closed or its node is lost, and only for its tenant")
                : new ChildUnavailableException("child '" + name + "' " + refusal);
    }

    static IllegalStateException closed(String name) {
        return new SupervisorClosedException("the supervisor is closed; nothing was sent to child '" + name + "'");
    }

    static SupervisorException late(String name, Pending pending, boolean full, String delay) {
        if (pending.delivered) {
            return new ChildCallTimeoutException("child '" + name
                    + "' did not answer within the timeout of the call, which is"
                    + " distributed-supervisor.call-timeout unless the call has its own; it may have handled the"
                    + " message, or may still handle it");
        }
        return full
                ? new MailboxFullException("the mailbox of child '" + name
                        + "' or the memory for messages on its node was full; nothing was"
                        + " executed. Slow down, or raise distributed-supervisor.mailbox.capacity or"
                        + " distributed-supervisor.mailbox.max-memory on its node")
                : unavailable(name, delay);
    }

    static ChildUnavailableException notBegun(String name) {
        return new ChildUnavailableException("child '" + name + "' " + NOT_BEGUN
                + "; nothing was executed. Try again later, spread the work over more children, or raise"
                + " distributed-supervisor.call-timeout");
    }

    static ChildUnavailableException unavailable(String name, String delay) {
        return new ChildUnavailableException(
                "child '" + name + "' " + LATE + delay + "; nothing was executed, try again");
    }

    /** Refuses a call to free its thread. The delay is null for a child whose node is known. */
    static ChildUnavailableException tooManyRequests(String name, @Nullable String delay, int limit) {
        return unavailable(
                name,
                Objects.requireNonNullElse(delay, "it is busy, or its node is silent") + ". Already " + limit
                        + " requests of this node wait for children that do not answer, which is half of the web server's"
                        + " threads (such as server.tomcat.threads.max), and the others are kept for other work");
    }

    static MailboxFullException tooMany(String name, int capacity) {
        return new MailboxFullException("too many messages of this node are waiting for child '" + name + "' ("
                + capacity + "); slow down, or raise distributed-supervisor.mailbox.capacity");
    }

    static RuntimeException cutShort(String name, Pending pending) {
        return pending.delivered
                ? new OutcomeUnknownException(
                        "the supervisor is closed; child '" + name + "' may or may not have handled the message", null)
                : closed(name);
    }
}
