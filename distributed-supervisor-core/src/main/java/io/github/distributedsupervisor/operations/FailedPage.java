package io.github.distributedsupervisor.operations;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of the list of failed durable messages.
 *
 * @param messages dead letters first, then those that are retried, and the oldest of each status first
 * @param next the cursor of the next page; null on the last one
 */
public record FailedPage(
        List<FailedMessage> messages, @Nullable String next) {}
