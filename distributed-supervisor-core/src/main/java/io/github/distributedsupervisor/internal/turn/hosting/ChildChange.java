package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * What one or several turns of a child have changed. It is saved wholly or not at all.
 *
 * @param state null when the saved one stays
 * @param receipts those that belong to the state, or to the tombstone of a termination; null when there are none
 * @param reminders when each is due in epoch millis, or null if it is cancelled; they apply after the end of the run
 * @param endOfRun null unless a schedule or reminder has run
 * @param terminates whether the child ends for good
 * @param owner the tenant that the entity belongs to from now on; null when that stays as it is
 */
@SuppressWarnings("ArrayRecordComponent") // changes are not compared, and a copy would cost too much
public record ChildChange(
        byte @Nullable [] state,
        byte @Nullable [] receipts,
        Map<String, @Nullable Long> reminders,
        @Nullable EndOfRun endOfRun,
        boolean terminates,
        @Nullable String owner) {

    public static final ChildChange NONE = ofState(null, null);

    /**
     * How a run of a schedule or reminder has ended.
     *
     * @param again when a reminder is due next, in epoch millis; null for never
     * @param announced whether the child does nothing until its record announces its next run
     */
    public record EndOfRun(
            StoredSpec.PlannedRun run,
            StoredSpec.PastRun past,
            @Nullable Long again,
            boolean announced) {}

    public static ChildChange ofState(byte @Nullable [] state, byte @Nullable [] receipts) {
        return new ChildChange(state, receipts, Map.of(), null, false, null);
    }

    public static ChildChange ofRuns(Map<String, @Nullable Long> reminders, @Nullable EndOfRun endOfRun) {
        return new ChildChange(null, null, reminders, endOfRun, false, null);
    }

    /** Ends the child. Its tombstone keeps the given receipts, or with null those that are saved already. */
    public static ChildChange ofTermination(byte @Nullable [] receipts) {
        return new ChildChange(null, receipts, Map.of(), null, true, null);
    }

    public static ChildChange ofOwner(String tenant) {
        return new ChildChange(null, null, Map.of(), null, false, tenant);
    }

    public boolean changesRuns() {
        return endOfRun != null || !reminders.isEmpty();
    }

    public boolean isEmpty() {
        return !hasState() && !changesRuns() && !terminates && owner == null;
    }

    private boolean hasState() {
        return state != null || receipts != null;
    }

    public boolean hasStateOf(ChildChange other) {
        return Arrays.equals(state, other.state) && Arrays.equals(receipts, other.receipts);
    }

    public ChildChange withoutState() {
        return new ChildChange(null, null, reminders, endOfRun, terminates, owner);
    }

    /** The state and the receipts as a record has them; null when neither changes. */
    public byte @Nullable [] savedState() {
        return ReceiptFrame.joined(receipts, state);
    }

    /** This change and a later one as one. A child gets its next run only after the end of the last one is written. */
    public ChildChange then(ChildChange next) {
        if (next.isEmpty()) {
            return this;
        }
        Map<String, @Nullable Long> all = reminders;
        if (next.changesRuns()) {
            all = new LinkedHashMap<>(reminders);
            EndOfRun end = next.endOfRun;
            if (end != null
                    && end.run().isReminder()
                    && all.containsKey(end.run().name())) {
                // it has run as it was set here. The record may have another time, on which the end has no effect
                all.put(end.run().name(), end.again());
            }
            all.putAll(next.reminders);
        }
        ChildChange withState = next.hasState() ? next : this;
        return new ChildChange(
                withState.state,
                withState.receipts,
                all,
                next.endOfRun != null ? next.endOfRun : endOfRun,
                terminates || next.terminates,
                next.owner != null ? next.owner : owner);
    }
}
