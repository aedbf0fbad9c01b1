package io.github.distributedsupervisor.boot;

import io.github.distributedsupervisor.operations.FailedMessage;

/**
 * A durable message has become a dead letter, or was refused. Published on one node.
 *
 * @param supervisor the name of the supervisor
 * @param message the message and the cause
 */
public record MessageSetAsideEvent(String supervisor, FailedMessage message) {}
