package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;

/** Why a subscriber may have missed messages, or gets no more. */
record Gap(Reason reason, String why) {

    static final Gap TOO_SLOW = new Gap(Reason.TOO_SLOW, "it has not kept up with them");
    static final Gap CLOSED = new Gap(Reason.CLOSED, "this node shuts down");

    static final Gap OVERFLOW = new Gap(
            Reason.OVERLOADED,
            "another node has published them faster than this one took them. Publish fewer, or raise"
                    + " distributed-supervisor.mailbox.max-memory");

    static final Gap UNKNOWN_COMMIT = new Gap(Reason.NOT_SAVED, "the commit of a publisher was not confirmed");

    static Gap unreachable(String why) {
        return new Gap(Reason.UNREACHABLE, why);
    }

    String describeFor(String topic) {
        return "a subscriber of the topic '" + topic + "' "
                + (reason == Reason.CLOSED ? "gets no more messages" : "may have missed messages") + ", because " + why;
    }
}
