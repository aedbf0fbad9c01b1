package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import java.util.List;
import java.util.Map;

/**
 * The data about children that may have killed their nodes.
 *
 * @param lostAt when lost nodes died, in epoch millis by node id; children of other nodes are not suspects
 * @param recentDeaths how many nodes have recently died with suspects
 * @param known the records of all suspects in the cluster
 */
public record PoisonSuspects(Map<String, Long> lostAt, int recentDeaths, List<ChildRecord> known) {

    /** Without a search for suspects. */
    public static final PoisonSuspects NONE = new PoisonSuspects(Map.of(), 0, List.of());
}
