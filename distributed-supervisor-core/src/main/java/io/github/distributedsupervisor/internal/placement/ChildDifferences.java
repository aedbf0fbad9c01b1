package io.github.distributedsupervisor.internal.placement;

import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.PartitionTable;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.placement.decisions.Audit;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * Finds the differences between the children of this node and those that a coordinator expects. Any thread; sends no
 * requests.
 */
public record ChildDifferences(ChildHost host, NodeDirectory directory) {

    static final int MOST = 1_000;

    /**
     * Returns the differences, at most 1,000.
     *
     * @return {@link Audit#UNKNOWN} for an expected child that is not here; the incarnation of a child that runs here
     *     as another instance, or that the coordinator does not expect here although it coordinates its name
     */
    Map<String, Long> find(NodeRequest.AuditRequest.Compare request) {
        Map<String, Long> expected = request.incarnations();
        Set<Integer> meant = request.partitions();
        Map<String, Long> differences = new HashMap<>();
        expected.forEach((name, incarnation) -> {
            HostedChild child = host.find(name);
            if (child == null) {
                note(differences, name, Audit.UNKNOWN);
            } else if (child.settled() && child.record().incarnation() != incarnation) {
                note(differences, name, child.record().incarnation());
            }
        });
        ClusterView view = directory.view();
        PartitionTable partitions = directory.partitions();
        Map<Integer, Boolean> itsOwn = new HashMap<>();
        host.eachChild(child -> {
            boolean isMeant = itsOwn.computeIfAbsent(
                    child.partition(partitions),
                    partition -> (meant == null || meant.contains(partition))
                            && request.coordinator()
                                    .equals(view.coordinatorOf(
                                            Integer.toString(partition), partitions.ownerOf(child.name))));
            // a stopped child stays here until after its last change, which the coordinator may have read
            if (isMeant && !expected.containsKey(child.name) && !child.hasStopped()) {
                note(differences, child.name, child.record().incarnation());
            }
        });
        return differences;
    }

    private static void note(Map<String, Long> differences, String name, long incarnation) {
        if (differences.size() < MOST) {
            differences.put(name, incarnation);
        }
    }
}
