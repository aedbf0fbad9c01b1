package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.decisions.RunPlanner;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Decides which records a pass compares. Reading all records is expensive when there are many children. While all is in
 * order, a pass therefore compares only the records that have changed, and those that were unsettled in the last pass.
 * Not thread-safe.
 */
final class QuietSweeps {

    /** One of this many sweeps compares all records anyway, in case a change was missed. */
    static final int PERIOD = 15;

    /** While nothing changes, the next complete sweep comes one sweep later for each so many records. */
    static final int RECORDS_PER_SWEEP = 200;

    /** A complete sweep asks all nodes. So in a large cluster it comes this many sweeps later for each node. */
    static final int SWEEPS_PER_NODE = 3;

    /** With so many records, a complete pass and its audit can take longer than a sweep. */
    static final int MANY_RECORDS = 10_000;

    private long mark;
    /** How many records the last complete pass has read. */
    private int records;
    /** False from the start of a pass until {@link #foundInOrder}, so a complete pass follows one that has failed. */
    private boolean inOrder;
    /** Whether the audit of the last complete pass has found nothing, or only names that were compared again. */
    private boolean audited;

    /** Whether the last complete pass was a sweep. */
    private boolean wasSweep;
    /** The number of sweeps until the next complete one. */
    private int left;

    /** How many sweeps may follow after {@link #left} is used up, if nothing changes. */
    private long extra;

    private @Nullable String sample;
    private Set<String> unsettled = Set.of();
    /** The names that were unsettled in the last pass and have not changed since. */
    private Set<String> stalled = Set.of();

    /** The names that were compared while the audit had no result. */
    private Set<String> duringAudit = new HashSet<>();

    /** Makes the next pass compare all records. */
    void disturb() {
        inOrder = false;
    }

    /**
     * Must be called before a pass reads the records.
     *
     * @param newMark differs from the last one if members or partitions have changed
     * @param changed the names that have changed since the last call; null when they are not known
     * @param auditing whether an audit has no result yet
     * @param problems the names for which nodes and records differed in the last audit; null when not all nodes have
     *     answered
     * @param sweeps whether this pass is a sweep. When a sweep compares all records, it also starts an audit
     * @return the names to compare; null for all
     */
    @Nullable
    Set<String> begin(
            long newMark,
            @Nullable Set<String> changed,
            boolean auditing,
            @Nullable Set<String> problems,
            boolean sweeps) {
        Set<String> names = new HashSet<>(unsettled);
        stalled = new HashSet<>(unsettled);
        if (changed != null) {
            names.addAll(changed);
            stalled.removeAll(changed);
        }
        // a child that changes during an audit looks like a problem, but it is compared anyway
        audited |= problems != null
                && problems.stream().allMatch(name -> names.contains(name) || duringAudit.contains(name));
        extra = names.isEmpty() ? extra : 0;
        boolean awaitsAudit = auditing && records >= MANY_RECORDS;
        boolean enough = inOrder && (audited || awaitsAudit) && changed != null && newMark == mark && left + extra > 0;
        inOrder = enough && names.isEmpty();
        if (enough && !audited) {
            duringAudit.addAll(names);
        } else {
            duringAudit = new HashSet<>();
        }
        if (enough) {
            left -= sweeps ? 1 : 0;
            return names;
        }
        mark = newMark;
        extra = 0;
        wasSweep = sweeps;
        audited = false;
        left = sweeps ? PERIOD - 1 : 0; // without an audit, the next sweep must be complete too
        return null;
    }

    /**
     * Must be called at the end of a pass if the members are stable and no children move for balance.
     *
     * @param newUnsettled the names that may need an action in the next {@link #PERIOD} sweeps. If one of them is
     *     unsettled twice without a change of its record, the next pass compares all records
     */
    void foundInOrder(Set<String> newUnsettled) {
        unsettled = newUnsettled;
        inOrder = Collections.disjoint(stalled, newUnsettled);
    }

    /**
     * Called with the records of a complete pass. With many records, the next one comes later, so that an idle node needs
     * the same processor time with any number of children. It still comes before a sleeping child has to wake.
     *
     * @param moreNodes by how many members the cluster exceeds {@code Settings.directNodes}
     * @param until the runs that are due before this time count as unsettled anyway; in epoch millis
     */
    void read(List<ChildRecord> all, int moreNodes, long until, long sweepMillis) {
        records = all.size();
        extra = wasSweep ? Math.max(records / RECORDS_PER_SWEEP, moreNodes * SWEEPS_PER_NODE) : 0;
        for (ChildRecord record : all) {
            PlannedRun run = record.phase() == Phase.PASSIVE ? RunPlanner.first(record.spec()) : null;
            if (run != null) { // half of the time, because sweeps can be late
                extra = Math.min(extra, Math.max(0, run.next() - until) / sweepMillis / 2);
            }
        }
        sample = all.stream()
                .filter(ChildRecord::live)
                .findFirst()
                .map(ChildRecord::name)
                .orElse(null);
    }

    /** A name whose record must still exist. Null, except in the sweeps that would be complete with few records. */
    @Nullable
    String sample() {
        return left < 0 && (left + 1) % PERIOD == 0 ? sample : null;
    }
}
