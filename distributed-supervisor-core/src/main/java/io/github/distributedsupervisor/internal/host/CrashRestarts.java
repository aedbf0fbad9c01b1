package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.placement.decisions.FailedStarts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.SpecNotes;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.rules.RestartDelay;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a child restarts that has crashed or stopped by itself. The delay grows with each crash. A child that
 * exceeds a limit that the application has set goes into quarantine. Without such a limit it does not, because
 * causes such as a provider that is down or a rolled-back deployment end without an operator.
 *
 * <p>A child whose state cannot be read tries all nodes without a delay, while its calls wait. If that round fails, a pause
 * follows, in which its calls fail at once.
 *
 * @param chosenBackOff null if the application has set none
 */
record CrashRestarts(@Nullable RestartBackOff chosenBackOff, Time time) {

    /** Slows a child down that sends itself a failing message in {@code onStart}. */
    private static final long SHORTEST_LIFE_MILLIS = 50;

    private static final long SETBACK_MILLIS = 1_000;
    private static final BackOff SETBACKS = BackOff.doubling(SHORTEST_LIFE_MILLIS, SETBACK_MILLIS);

    /** Limits the default back-off. A call waits longer in the database set-up, so it succeeds once its entity can start. */
    private static final long LONGEST_ENTITY_DELAY_MILLIS = 10_000;

    /** Limits the load of children that no node can read, and lets their waiting calls arrive. */
    private static final long SHORTEST_UNREADABLE_MILLIS = 5_000;

    enum Next {
        RESTART,
        /** Restarts on another node if there is one, because the version or the settings of this node may be the cause. */
        MOVE,
        /** For an entity. Its next message or reminder tries again, so it takes no memory while nobody needs it. */
        SLEEP,
        /** No node has read its state, so its calls fail during the delay. Then like {@link #MOVE}. */
        FAIL_CALLS_THEN_MOVE,
        /** The same, and then like {@link #SLEEP}. */
        FAIL_CALLS_THEN_SLEEP,
        QUARANTINE
    }

    /**
     * The life of the instance that has ended.
     *
     * @param inStart whether it ended before its start was complete
     * @param ranMillis for how long it handled messages
     * @param hostedMillis the time since the first instance on this node began to start
     */
    record Life(boolean inStart, long ranMillis, long hostedMillis) {}

    /** The new history of the child, what becomes of the child, and the delay of a restart. */
    record Decision(RestartHistory history, Next next, long delayMillis, Rollbacks rollbacks) {}

    /**
     * What the host remembers of the instances that rollbacks have ended. The back-off of crashes sees them as one.
     *
     * @param ranMillis for how long they have run together
     * @param setbacks how many in a row have met a conflict or an outage at once
     * @param pauseMillis the delay after the last one
     */
    record Rollbacks(long ranMillis, int setbacks, long pauseMillis) {
        static final Rollbacks NONE = new Rollbacks(0, 0, 0);
    }

    /** Whether a child is started again after its start has failed. */
    static boolean repeatsStart(ChildRecord record, boolean transactional, Throwable thrown) {
        return record.established()
                && (record.spec().restart() != Restart.TEMPORARY
                        || transactional
                        || thrown instanceof ChildStateUnreadableException); // its state must be kept
    }

    /** Whether its removal would lose a state, planned runs, or a spec that no message brings back. */
    static boolean hasMuchToLose(ChildRecord record) {
        return record.established()
                && (ReceiptFrame.stateOf(record.state()) != null
                        || record.spec().notes().origin() != SpecNotes.Origin.TEMPLATE
                        || !record.spec().runs().isEmpty());
    }

    /**
     * Decides for an instance that has ended.
     *
     * @param failure null after a normal stop
     * @param nodes on how many nodes it may start
     */
    Decision decide(
            ChildRecord record,
            boolean isEntity,
            Life life,
            InstanceEnd end,
            @Nullable ChildFailure failure,
            Rollbacks earlier,
            int nodes) {
        long ranMillis = life.ranMillis();
        long allMillis = earlier.ranMillis() + ranMillis;
        if (failure == null || end.counts()) {
            return counted(record, isEntity, life, failure, allMillis, nodes);
        }
        int setbacks = 0;
        long pause =
                end.kind() == InstanceEnd.Kind.ROLLBACK_OF_CALL ? 0 : Math.max(0, SHORTEST_LIFE_MILLIS - ranMillis);
        if (end.kind() == InstanceEnd.Kind.TRANSIENT_FAILURE) {
            // The delay grows while each instance fails at once. It stays short, because callers wait for the child.
            setbacks = ranMillis > SETBACK_MILLIS ? 1 : earlier.setbacks() + 1;
            pause = SETBACKS.millis(setbacks - 1);
        }
        RestartHistory history = end.reported() ? record.history().restartedUncounted(failure) : record.history();
        return new Decision(
                history.hostedFor(life.hostedMillis()), Next.RESTART, pause, new Rollbacks(allMillis, setbacks, pause));
    }

    private Decision counted(
            ChildRecord record,
            boolean isEntity,
            Life life,
            @Nullable ChildFailure failure,
            long ranMillis,
            int nodes) {
        RestartIntensity intensity = record.spec().intensity();
        RestartBackOff ofSpec = record.spec().notes().backOff();
        RestartBackOff chosen = ofSpec != null ? ofSpec : chosenBackOff;
        RestartBackOff backOff = chosen != null ? chosen : RestartBackOff.DEFAULT;
        boolean unreadable = FailedStarts.isUnreadable(failure);
        int failures = unreadable && !FailedStarts.isUnreadable(record.history().lastFailure())
                ? 1 // its first round begins
                : RestartDelay.failuresAfter(backOff, record.history().failures(), ranMillis);
        ChildFailure ofStart = life.inStart() && failure != null ? FailedStarts.marked(failure) : null;
        RestartHistory history = record.history()
                .restarted(failures, ofStart != null ? ofStart : failure, intensity, time.epochMillis());
        long delay = RestartDelay.millis(backOff, record.name(), failures);
        boolean endless = !record.spec().hasOwnIntensity();
        if (endangersNodes(failure, history) || (history.exceeds(intensity) && !endless)) {
            return new Decision(history, Next.QUARANTINE, 0, Rollbacks.NONE);
        }
        // a worker may work by itself, and so must not wait for a message
        boolean maySleep = endless && isEntity && record.spec().passivateMillis() > 0;
        if (endless && isEntity && chosen == null) {
            delay = Math.min(delay, LONGEST_ENTITY_DELAY_MILLIS);
        }
        if (unreadable) {
            Next afterRound = maySleep ? Next.FAIL_CALLS_THEN_SLEEP : Next.FAIL_CALLS_THEN_MOVE;
            return FailedStarts.endsRound(failures, nodes)
                    ? new Decision(history, afterRound, Math.max(delay, SHORTEST_UNREADABLE_MILLIS), Rollbacks.NONE)
                    : new Decision(history, Next.MOVE, 0, Rollbacks.NONE);
        }
        if (maySleep && history.exceeds(intensity)) {
            return new Decision(history, Next.SLEEP, 0, Rollbacks.NONE);
        }
        return new Decision(
                // a failed start says nothing about what the child does to a node where it starts
                life.inStart() ? history : history.hostedFor(life.hostedMillis()),
                ofStart != null ? Next.MOVE : Next.RESTART,
                delay,
                Rollbacks.NONE);
    }

    /** Whether the child has caused a fatal error of the JVM for at least the second time. */
    private static boolean endangersNodes(@Nullable ChildFailure failure, RestartHistory history) {
        return failure != null
                && FatalError.is(failure)
                && history.lastFailures().stream().filter(FatalError::is).count() > 1;
    }
}
