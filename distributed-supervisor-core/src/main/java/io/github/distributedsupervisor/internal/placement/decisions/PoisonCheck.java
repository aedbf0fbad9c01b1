package io.github.distributedsupervisor.internal.placement.decisions;

import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.internal.support.NodeKillers;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Decides during one pass whether a child of a dead node may start on another node. The child may be poison: it may
 * have killed the node. The children that were starting on the node, or had just started, are the suspects. They are
 * started in groups. The next group starts only when the one before has run for longer than it ran on the dead node. If
 * another node dies, only the group that ran there is still suspect. This repeats until one child is left, which is
 * quarantined. The number of groups does not depend on the number of suspects, so harmless children wait only for
 * seconds. All coordinators calculate the same groups from the records.
 *
 * <p>When many children start at the same time, the death of their node probably has another cause. They are then
 * delayed only if a second node dies with them. Children that were still starting and those that were already running
 * are counted separately. So a single child that kills nodes during its start is found even among many others that have
 * just started.
 */
final class PoisonCheck {

    /** When a death has more suspects than this, it probably has another cause. */
    static final int FEW = 2;
    /**
     * The number of groups. With more groups, fewer nodes die before the poison child is found, but harmless children
     * wait longer.
     */
    static final int GROUPS = 8;
    /** After this time all coordinators have noticed the death of the node and saved their suspects. */
    static final long SETTLE_MILLIS = 1_000;
    /**
     * How long a quarantine is delayed. If something outside kills one node after the other, the next one has died by
     * then, and the child is not blamed.
     */
    static final long QUARANTINE_DELAY_MILLIS = 4_000;
    /** After this many deaths, less evidence is needed for a quarantine, so that the child kills no more nodes. */
    static final int MOST_DEATHS = NodeKillers.LIMIT + 1;
    /** The longest time that a suspect waits, and that others wait for a suspect, for example when its start hangs. */
    static final long LONGEST_MILLIS = 20_000;

    private final PoisonSuspects suspects;
    private final long now;
    private final Map<String, Integer> suspectsOf = new HashMap<>();
    private final Map<String, Integer> repeatedOf = new HashMap<>();
    private final Set<String> waiting = new HashSet<>();
    private long lastSuspectedAt;
    private final int mostDeaths;
    private final Set<String> group;

    /** The decision about a child of a dead node. */
    enum Decision {
        /** The child may start. */
        START,
        /** The child is a suspect. It may start after this is saved in its record. */
        SUSPECT,
        /** The child must wait for its group. */
        WAIT,
        /** The child has probably killed several nodes. */
        QUARANTINE
    }

    /**
     * @param placeable whether a node can run a child; suspects without such a node do not delay the others
     */
    PoisonCheck(ClusterView view, PoisonSuspects suspects, long now, Predicate<ChildRecord> placeable) {
        this.suspects = suspects;
        this.now = now;
        for (ChildRecord record : suspects.known()) {
            count(record, view);
        }
        List<ChildRecord> open = suspects.known().stream()
                .filter(record -> waiting.contains(record.name())
                        ? !isPoison(record) && placeable.test(record)
                        : isWatched(record, view))
                .toList();
        this.mostDeaths = open.stream().mapToInt(PoisonCheck::deathsOf).max().orElse(0);
        this.group = open.stream().anyMatch(this::isProbablyHarmless) ? Set.of() : groupOf(open);
    }

    private void count(ChildRecord record, ClusterView view) {
        PoisonSuspicion suspicion = record.history().suspicion();
        String node = suspicion.node();
        if (node == null) {
            return;
        }
        suspectsOf.merge(kindOf(record), 1, Integer::sum);
        if (NodeKillers.isSuspect(suspicion.deaths())) {
            repeatedOf.merge(node, 1, Integer::sum);
        }
        if (view.alive(record.host())) {
            return;
        }
        if (record.underSuspicion()) {
            waiting.add(record.name());
            lastSuspectedAt = Math.max(lastSuspectedAt, record.changedAt());
        } else if (record.host() != null && !record.ranWell(now)) {
            lastSuspectedAt = now; // the suspicion will be saved soon
        }
    }

    /** Whether a suspect was started again and has not run for long enough yet. */
    private boolean isWatched(ChildRecord record, ClusterView view) {
        if (!view.alive(record.host())) {
            return false;
        }
        long since = now - record.changedAt();
        return switch (record.phase()) {
            case STARTING, RESTARTING -> since < LONGEST_MILLIS;
            case RUNNING -> since < record.history().suspicion().watchMillis();
            default -> false;
        };
    }

    /**
     * The first group in which some child has not run long enough. Children that have run long enough still count, so
     * that the groups do not change.
     */
    private Set<String> groupOf(List<ChildRecord> open) {
        Set<String> names = open.stream().map(ChildRecord::name).collect(Collectors.toSet());
        Set<String> nodes = open.stream().map(PoisonCheck::nodeOf).collect(Collectors.toSet());
        List<String> all = suspects.known().stream()
                .filter(record -> deathsOf(record) == mostDeaths && nodes.contains(nodeOf(record)))
                .map(ChildRecord::name)
                .sorted()
                .toList();
        int size = Math.max(1, all.size() / GROUPS);
        for (int from = 0; from < all.size(); from += size) {
            List<String> next = all.subList(from, Math.min(all.size(), from + size));
            if (next.stream().anyMatch(names::contains)) {
                return Set.copyOf(next);
            }
        }
        return Set.of();
    }

    /**
     * Whether the child must have killed its nodes. This is so when it is the only suspect with repeated deaths, no
     * other suspect was started at the same time, and no node has died recently with other suspects only. Otherwise
     * something outside may have killed the nodes.
     */
    private boolean isPoison(ChildRecord record) {
        int deaths = deathsOf(record);
        return NodeKillers.isSuspect(deaths)
                && repeatedOf.getOrDefault(nodeOf(record), 0) == 1
                && deaths >= Math.min(suspects.recentDeaths(), MOST_DEATHS)
                && (deaths >= MOST_DEATHS || wasAlone(record));
    }

    /** Whether no other suspect was started at the same time, on any node. */
    private boolean wasAlone(ChildRecord record) {
        return suspects.known().stream()
                .noneMatch(other -> !other.name().equals(record.name())
                        && deathsOf(other) >= deathsOf(record) - 1
                        && Math.abs(other.history().movedAt() - record.history().movedAt())
                                < PoisonSuspicion.NOTICE_MILLIS);
    }

    /** Whether the child is probably harmless: others were involved in more deaths, or many others in the same one. */
    private boolean isProbablyHarmless(ChildRecord record) {
        return deathsOf(record) < mostDeaths
                || (deathsOf(record) == 1 && suspectsOf.getOrDefault(kindOf(record), 0) > FEW);
    }

    private static int deathsOf(ChildRecord record) {
        return record.history().suspicion().deaths();
    }

    /** The dead node, and whether the child was running there or still starting. */
    private static String kindOf(ChildRecord record) {
        return nodeOf(record) + (record.history().suspicion().ranMillis() == 0 ? "/starting" : "/running");
    }

    private static String nodeOf(ChildRecord record) {
        String node = record.history().suspicion().node();
        return node == null ? "" : node;
    }

    /** Decides about a child whose host is no longer a member. */
    Decision of(ChildRecord record) {
        if (!record.underSuspicion()) {
            return ranMillis(record) == null ? Decision.START : Decision.SUSPECT;
        }
        long waited = Math.abs(now - record.changedAt()); // an earlier cluster may have had a faster clock
        if (isPoison(record)) {
            return waited < QUARANTINE_DELAY_MILLIS ? Decision.WAIT : Decision.QUARANTINE;
        }
        boolean settled = waiting.contains(record.name()) && now - lastSuspectedAt >= SETTLE_MILLIS;
        boolean may = settled && (isProbablyHarmless(record) || group.contains(record.name()));
        return may || waited >= LONGEST_MILLIS ? Decision.START : Decision.WAIT;
    }

    /** How long a suspect had run on the dead node; null when the child is not a suspect. */
    @Nullable
    Long ranMillis(ChildRecord record) {
        Long lost = suspects.lostAt().get(record.host());
        return lost == null ? null : ranMillis(record, lost);
    }

    /** The same for a node that has died at this time, in epoch millis. */
    static @Nullable Long ranMillis(ChildRecord record, long lost) {
        if (record.history().suspicion().trusted() || BetweenRuns.is(record)) {
            return null;
        }
        if (record.phase() != Phase.RUNNING) {
            return 0L;
        }
        long ran = Math.max(0, lost - record.changedAt());
        return ran < PoisonSuspicion.WELL_MILLIS ? ran : null;
    }
}
