package io.github.distributedsupervisor.operations;

import io.github.distributedsupervisor.SupervisorNode;
import java.time.Duration;

/**
 * A child or durable listener that has been in the same method for more than 30 seconds.
 *
 * @param name the name of the child; for a listener, its name followed by {@code :events}
 * @param node the node that runs it, and has logged where it waits
 * @param busyFor for how long the node has seen it in that method, which may have begun earlier
 * @since 0.6.0
 */
public record StuckChild(String name, SupervisorNode node, Duration busyFor) {}
