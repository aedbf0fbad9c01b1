package io.github.distributedsupervisor.operations;

/**
 * The numbers of registrations and watches, of all tenants together.
 *
 * @param registrations the registrations on this node
 * @param registrationsInCluster the registered names that this node knows, including its own
 * @param watches the open watches of this node's beans and children
 * @param replaced how many registrations of this node were replaced since the supervisor was built
 * @since 0.8.0
 */
public record PresenceCounts(int registrations, int registrationsInCluster, int watches, long replaced) {}
