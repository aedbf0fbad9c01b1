package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;

/** Calculates what a {@link ChildWriter} writes, and what it means when the writer finds another record than its own. */
final class RecordChanges {

    private RecordChanges() {}

    static ChildRecord applied(ChildChange change, ChildRecord before, Time time) {
        byte[] state = change.savedState();
        ChildRecord after = state == null ? before : before.checkpointed(state);
        if (change.changesRuns()
                || change.owner() != null
                || state == null) { // also an empty change makes a new revision
            after = after.withSpec(applied(change, after.spec()));
        }
        if (change.terminates()) {
            return after.stopping(time.epochMillis());
        }
        return change.endOfRun() != null && change.endOfRun().announced() ? BetweenRuns.begin(after) : after;
    }

    static StoredSpec applied(ChildChange change, StoredSpec before) {
        StoredSpec spec = change.owner() == null ? before : before.ownedBy(change.owner());
        ChildChange.EndOfRun end = change.endOfRun();
        if (end == null) {
            return RunPlanner.remind(spec, change.reminders());
        }
        String name = end.run().name();
        Long again = end.again();
        StoredSpec after = RunPlanner.remind(RunPlanner.ended(spec, end.run(), end.past(), again), change.reminders());
        // a shared write has the next time among its reminders too, where the last run is missing
        return again != null && again.equals(change.reminders().get(name))
                ? after.withRun(StoredSpec.PlannedRun.reminder(name, again, end.past()))
                : after;
    }

    /** An outdated backup can bring such a record back, and so can a late copy of a write after the map was cleared. */
    static boolean isEarlierOfSameHost(ChildRecord current, ChildRecord known) {
        return current.host() != null
                && current.host().equals(known.host())
                && current.phase() != Phase.STOPPING
                && !current.underSuspicion()
                && current.startId().equals(known.startId())
                && current.incarnation() <= known.incarnation()
                && current.revision() < known.revision();
    }

    /**
     * Whether the record of a running child was changed by the merge of a split cluster. Only the host and such a merge
     * write this record while the child runs.
     */
    static boolean isOfMerge(ChildRecord current, ChildRecord known) {
        return current.incarnation() > known.incarnation()
                && current.phase() == known.phase()
                && current.startId().equals(known.startId())
                && current.live()
                && known.host() != null
                && known.host().equals(current.host());
    }
}
