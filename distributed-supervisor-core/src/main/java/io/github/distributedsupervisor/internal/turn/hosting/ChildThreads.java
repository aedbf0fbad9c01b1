package io.github.distributedsupervisor.internal.turn.hosting;

import java.util.concurrent.Executor;

/**
 * The threads that run one child.
 *
 * @param usual runs its turns
 * @param reserve also gets the turn of a child that must stop, so that the stop does not wait for other children. May
 *     drop it while the usual threads suffice
 * @param urgent whether the child must not wait for others
 */
public record ChildThreads(Executor usual, Executor reserve, boolean urgent) {}
