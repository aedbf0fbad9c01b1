package io.github.distributedsupervisor.test;

import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A durable message that a child in a {@link ChildProbe} has committed.
 *
 * @param type the type of the receiver
 * @param id the id of the receiver
 * @param method the name of the method
 * @param arguments copies of the arguments, as they were at the send
 * @param delay zero for none
 */
public record SentMessage(String type, String id, String method, List<@Nullable Object> arguments, Duration delay) {}
