package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.calls.content.Reply;

/** The reply to the message of an {@link Outbox} with this number. */
public record NumberedReply(long message, Reply reply) {}
