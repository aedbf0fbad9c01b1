package io.github.distributedsupervisor.internal.transport;

import java.util.List;

/**
 * The messages of one operation. Without messages, it only fetches replies.
 *
 * @param outbox the id of the {@link Outbox} that has sent it
 * @param number counts the batches of that outbox, from 1
 * @param first the number of its first message; the others follow
 * @param messages in the order in which they were sent
 */
public record Batch<M>(long outbox, long number, long first, List<M> messages) {}
