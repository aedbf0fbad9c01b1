package io.github.distributedsupervisor.boot;

/**
 * A state or message changed or lost a field when this node read it.
 *
 * @param supervisor the name of the supervisor
 * @param valueClass the name of the class whose value changed
 * @param why what changed, and what to do about it
 */
public record ValueChangedEvent(String supervisor, String valueClass, String why) {}
