package io.github.distributedsupervisor.internal.batching;

import io.github.distributedsupervisor.internal.protocol.Reply;

/** The reply to the message of an {@link Outbox} with this number. */
public record NumberedReply(long message, Reply reply) {}
