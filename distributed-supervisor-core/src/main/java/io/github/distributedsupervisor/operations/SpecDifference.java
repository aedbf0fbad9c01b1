package io.github.distributedsupervisor.operations;

/**
 * A child that differs from its declaration or from the template of its on-demand type.
 *
 * @param name the name of the child
 * @param difference what differs. It contains no arguments, because they can be secrets
 * @param advice what to do, or what the supervisor waits for
 */
public record SpecDifference(String name, String difference, String advice) {}
