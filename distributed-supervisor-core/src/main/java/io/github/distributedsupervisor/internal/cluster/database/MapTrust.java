package io.github.distributedsupervisor.internal.cluster.database;

import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether the map was compared with the rows since it last may have become outdated: by the loss of a member, a
 * merge, or a time in which other nodes ran the children. A listed node is admitted with its first comparison. Any thread.
 * It uses the lock of the guard, so that no read is trusted between a new list and the invalidation that it causes.
 */
final class MapTrust {

    private final GroupGuard guard;
    private final Set<String> seen = new HashSet<>();
    private long invalidations = 1;
    /** The invalidations at the beginning of the last comparison. */
    private long settled;

    private volatile boolean admitted;
    private volatile @Nullable String problem;

    MapTrust(GroupGuard guard) {
        this.guard = guard;
    }

    void invalidate() {
        synchronized (guard) {
            invalidations++;
        }
    }

    /** Called when this node finds itself outside the list. */
    void excluded() {
        admitted = false;
    }

    boolean isAdmitted() {
        return admitted;
    }

    /** Notes the current members. If one is gone, its backups may be outdated. */
    void sees(Set<String> members) {
        synchronized (guard) {
            boolean lost = seen.retainAll(members);
            seen.addAll(members);
            if (lost) {
                invalidations++;
                guard.changed();
            }
        }
    }

    boolean holds(Set<String> members) {
        synchronized (guard) {
            sees(members);
            return settled == invalidations;
        }
    }

    /** Begins a comparison with the rows if one is needed and possible. The result ends it. */
    @Nullable
    Consumer<Set<String>> beginComparison(Set<String> members) {
        synchronized (guard) {
            if (holds(members)
                    || !guard.standing().isListed()
                    || !guard.missing().isEmpty()) {
                return null;
            }
            long atBeginning = invalidations;
            return now -> compared(atBeginning, now);
        }
    }

    private void compared(long atBeginning, Set<String> members) {
        synchronized (guard) {
            settled = atBeginning;
            if (holds(members) && guard.standing().isListed()) {
                admitted = true;
            }
        }
    }

    /** Why the last comparison has failed; null when it has not. */
    @Nullable
    String problem() {
        return problem;
    }

    void comparisonEnded(@Nullable String newProblem) {
        problem = newProblem;
    }

    /** The result tells whether the map could be trusted from now until it is called. */
    BooleanSupplier beginRead(Supplier<Set<String>> members) {
        synchronized (guard) {
            boolean trusted = holds(members.get());
            long atBeginning = invalidations;
            return () -> {
                synchronized (guard) {
                    return trusted && holds(members.get()) && invalidations == atBeginning;
                }
            };
        }
    }
}
