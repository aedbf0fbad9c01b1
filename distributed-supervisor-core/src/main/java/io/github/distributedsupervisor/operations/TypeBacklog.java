package io.github.distributedsupervisor.operations;

/**
 * The durable messages for one type of receivers.
 *
 * @param type the name of the type, which no node may have any more
 * @param backlog their numbers and age
 * @param paused whether an operator has {@linkplain MessageOperations#pause paused} their delivery
 */
public record TypeBacklog(String type, MessageBacklog backlog, boolean paused) {}
