package io.github.distributedsupervisor.internal.child;

/**
 * What has kept a turn of a transactional child from its commit, through no fault of the child.
 *
 * @param why continues a sentence that begins with the child
 * @param mayHaveCommitted whether the outcome of its commit is unknown
 */
record Setback(String why, boolean mayHaveCommitted) {}
