package io.github.distributedsupervisor.test;

import com.hazelcast.cluster.Member;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.PartitionService;
import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.operations.NodeRole;
import io.github.distributedsupervisor.operations.NodeRole.Kind;
import io.github.distributedsupervisor.test.internal.witness.Life;
import io.github.distributedsupervisor.test.internal.witness.LifeLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Checks whether a cluster has settled: its members know each other, and the running children match the records. */
final class Settlement {

    private final ClusterNodes nodes;
    private final List<ClusterNode> awake;
    private final LifeLog log;
    private final IntPredicate reachesDatabase;

    Settlement(ClusterNodes nodes, IntPredicate reachesDatabase) {
        this.nodes = nodes;
        this.awake = nodes.awake();
        this.log = nodes.log;
        this.reachesDatabase = reachesDatabase;
    }

    /** Describes the first thing that has not settled. Empty when the cluster has settled. */
    String obstacle() {
        try {
            for (List<ClusterNode> side : sides()) {
                Optional<String> found = apart(side)
                        .or(() -> undecided(side))
                        .or(() -> wrong(side))
                        .or(() -> unsafe(side));
                if (found.isPresent()) {
                    return found.get();
                }
            }
            return nobodyActive().orElse("");
        } catch (RuntimeException e) {
            return "the records cannot be read: " + e;
        }
    }

    private List<List<ClusterNode>> sides() {
        List<List<ClusterNode>> sides = new ArrayList<>();
        for (ClusterNode node : awake) {
            sides.stream()
                    .filter(side -> side.stream().noneMatch(each -> nodes.isCut(each.index(), node.index())))
                    .findFirst()
                    .ifPresentOrElse(side -> side.add(node), () -> sides.add(new ArrayList<>(List.of(node))));
        }
        return sides;
    }

    /** A member whose supervisor has drained for good, or is closed, is no node of the supervisor any more. */
    private static List<ClusterNode> takingPart(List<ClusterNode> side) {
        return side.stream()
                .filter(node -> node.supervisor().nodes().stream().anyMatch(SupervisorNode::local))
                .toList();
    }

    private static Optional<NodeRole> roleOf(ClusterNode node) {
        return node.supervisor().operations().role();
    }

    /** The nodes that may run children, as far as a database has a say. */
    private static List<ClusterNode> active(List<ClusterNode> side) {
        return takingPart(side).stream()
                .filter(node ->
                        roleOf(node).map(role -> role.kind() == Kind.ACTIVE).orElse(true))
                .toList();
    }

    private static String describe(ClusterNode node, NodeRole role) {
        return "node " + node.index() + " is " + role.kind() + " and knows the active nodes " + role.activeNodes()
                + ": " + role.reason();
    }

    /** Checks that the database lists all nodes of a side or none, except for nodes that do not reach it. */
    private Optional<String> undecided(List<ClusterNode> side) {
        int active = active(side).size();
        for (ClusterNode node : takingPart(side)) {
            NodeRole role = roleOf(node).orElse(null);
            if (role != null && !isSettled(role, active, reachesDatabase.test(node.index()))) {
                return Optional.of(describe(node, role));
            }
        }
        return Optional.empty();
    }

    private static boolean isSettled(NodeRole role, int activeOnItsSide, boolean reachesDatabase) {
        return switch (role.kind()) {
            case ACTIVE -> role.activeNodes().size() == activeOnItsSide;
            case WAITING -> false;
            case CUT_OFF -> !reachesDatabase;
            case STANDBY -> activeOnItsSide == 0 || !reachesDatabase;
        };
    }

    private Optional<String> nobodyActive() {
        if (!active(awake).isEmpty()) {
            return Optional.empty();
        }
        return takingPart(awake).stream()
                .filter(node -> reachesDatabase.test(node.index()))
                .findFirst()
                .flatMap(node -> roleOf(node).map(role -> "no node is active; " + describe(node, role)));
    }

    private static Optional<String> apart(List<ClusterNode> side) {
        Set<String> wanted = side.stream().map(ClusterNode::memberId).collect(Collectors.toSet());
        for (ClusterNode node : side) {
            Set<String> seen = node.hazelcast().getCluster().getMembers().stream()
                    .map(Member::getUuid)
                    .map(Object::toString)
                    .collect(Collectors.toSet());
            if (!seen.equals(wanted)) {
                return Optional.of("node " + node.index() + " sees " + seen.size() + " members, not " + wanted.size());
            }
        }
        List<ClusterNode> takingPart = takingPart(side);
        for (ClusterNode node : takingPart) {
            int seen = node.supervisor().nodes().size();
            if (seen != takingPart.size()) {
                return Optional.of("the supervisor of node " + node.index() + " sees " + seen + " nodes, not "
                        + takingPart.size());
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that all members own partitions, except those that have given them up, and that all backups are complete.
     * Otherwise records are lost if a node dies now.
     */
    private static Optional<String> unsafe(List<ClusterNode> side) {
        List<ClusterNode> holders = side.stream()
                .filter(node -> !node.hazelcast().getCluster().getLocalMember().isLiteMember())
                .toList();
        if (holders.isEmpty()) {
            return Optional.empty();
        }
        PartitionService partitions = holders.get(0).hazelcast().getPartitionService();
        Set<String> owners = partitions.getPartitions().stream()
                .map(Partition::getOwner)
                .filter(Objects::nonNull)
                .map(member -> member.getUuid().toString())
                .collect(Collectors.toSet());
        return owners.size() == holders.size() && partitions.isClusterSafe()
                ? Optional.empty()
                : Optional.of("the partitions are not spread over " + holders.size() + " members yet");
    }

    private Optional<String> wrong(List<ClusterNode> side) {
        List<Life> lives = log.living().stream()
                .filter(life -> side.stream().anyMatch(node -> node.index() == life.node()))
                .toList();
        List<ClusterNode> takingPart = active(side);
        if (takingPart.isEmpty()
                || takingPart.size()
                        < takingPart
                                .get(0)
                                .supervisor()
                                .operations()
                                .local()
                                .lease()
                                .needed()) {
            return lives.stream().findFirst().map(life -> "a child runs although there are too few nodes: " + life);
        }
        Map<String, ChildInfo> records = recordsOf(takingPart);
        for (ChildInfo info : records.values()) {
            Optional<String> found = wrong(info, side, lives);
            if (found.isPresent()) {
                return found;
            }
        }
        return lives.stream()
                .filter(life -> !records.containsKey(life.name()))
                .findFirst()
                .map(life -> "child '" + life.name() + "' has no record, but lives: " + life);
    }

    /** If the rows own the children, only those that are awake are known without the database. */
    private Map<String, ChildInfo> recordsOf(List<ClusterNode> active) {
        ClusterNode asked = active.stream()
                .filter(node -> reachesDatabase.test(node.index()))
                .findFirst()
                .orElse(active.get(0));
        try {
            return asked.supervisor().children();
        } catch (SupervisorException e) {
            if (reachesDatabase.test(asked.index())) {
                throw e;
            }
            Map<String, ChildInfo> hosted = new HashMap<>();
            active.forEach(node -> hosted.putAll(node.supervisor().localChildren()));
            return hosted;
        }
    }

    private Optional<String> wrong(ChildInfo info, List<ClusterNode> side, List<Life> lives) {
        List<Life> own =
                lives.stream().filter(life -> life.name().equals(info.name())).toList();
        String lost =
                "child '%s' does not match its record: the record says %s, incarnation %d, on %s, but the running instances are %s; all instances so far: %s"
                        .formatted(
                                info.name(),
                                info.status(),
                                info.incarnation(),
                                info.node(),
                                own,
                                log.livesOf(info.name()));
        boolean right = switch (info.status()) {
            case RUNNING -> own.size() == 1 && isWhereItShouldBe(info, side, own.get(0));
            case RESTARTING, WAITING, QUARANTINED, PASSIVE -> own.isEmpty();
            case UNREADABLE -> own.size() <= 1;
            case STARTING, STOPPING, MOVING, FAILING_OVER -> false;
        };
        return right ? Optional.empty() : Optional.of(lost);
    }

    private boolean isWhereItShouldBe(ChildInfo info, List<ClusterNode> side, Life life) {
        return log.living(info.name(), info.incarnation(), life.node()).isPresent()
                && info.node() != null
                && side.stream()
                        .anyMatch(node -> node.index() == life.node()
                                && node.memberId().equals(info.node().id()));
    }
}
