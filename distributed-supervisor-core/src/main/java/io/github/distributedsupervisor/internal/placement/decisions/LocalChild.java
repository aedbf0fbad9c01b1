package io.github.distributedsupervisor.internal.placement.decisions;

/**
 * A child that runs on this node.
 *
 * @param name its name
 * @param incarnation the incarnation of the running instance
 * @param revision the last revision of its record that this node has seen
 * @param settled false while this node is changing the child; no decisions are made about it then
 */
public record LocalChild(String name, long incarnation, long revision, boolean settled) {}
