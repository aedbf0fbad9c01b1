package io.github.distributedsupervisor.internal.cluster.majority;

import io.github.distributedsupervisor.Quorum;

/**
 * What a node knows before it has met another.
 *
 * @param listed how many members the cluster is meant to have; 1 when there is no list of them
 */
public record QuorumSetup(Quorum quorum, int listed, ProcessLocks locks) {}
