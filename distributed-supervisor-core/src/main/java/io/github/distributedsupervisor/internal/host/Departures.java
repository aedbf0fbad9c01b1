package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.host.Departure.Change;
import io.github.distributedsupervisor.internal.host.Departure.Kind;
import io.github.distributedsupervisor.internal.host.Departure.Stop;
import io.github.distributedsupervisor.internal.host.HostedChild.Stage;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.rules.RestartDelay;
import java.time.Duration;
import java.time.Instant;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Decides on the reason, the time limit and the last change for each way in which a child leaves this node. */
final class Departures {

    private final Time time;
    private final Shutdown afterRun;
    private volatile @Nullable DrainTime drain;

    Departures(Time time, Duration drainTimeout) {
        this.time = time;
        this.afterRun = Shutdown.timeout(drainTimeout);
    }

    /** The time of the current drain; null when there is none. */
    @Nullable
    DrainTime drain() {
        return drain;
    }

    void drainsWithin(@Nullable DrainTime newDrain) {
        drain = newDrain;
    }

    Departure sleep(HostedChild child) {
        UnaryOperator<StoredSpec> attempts = DueRuns.withAttempts(child, true);
        return new Departure(
                Kind.SLEEP,
                new Stop(StopReason.PASSIVATED, ownLimit(child), true),
                null,
                state -> unlessFinished(child, record -> {
                    StoredSpec spec = attempts.apply(record.spec());
                    return spec.equals(record.spec())
                            ? record.passive(state, time.millis() - child.touchedMillis, time.epochMillis())
                            : record.withSpec(spec).passive(state, 0, time.epochMillis()); // a retry counts from now
                }));
    }

    /** See {@link ChildRecord#yielded}. */
    Departure yielding(HostedChild child, @Nullable String asker) {
        Departure sleep = sleep(child);
        return new Departure(
                Kind.SLEEP,
                sleep.stop(),
                null,
                state -> record -> sleep.change().with(state).apply(record).yielded(asker));
    }

    /** For an entity that cannot start, and is backing off. */
    Departure rest() {
        return new Departure(
                Kind.SLEEP, null, null, state -> record -> record.resting(record.history(), time.epochMillis()));
    }

    /** See {@link ChildStops#release}. */
    Departure handOff(HostedChild child, @Nullable String target, boolean insist) {
        Stop stop = new Stop(
                target == null ? StopReason.NODE_STOPPING : StopReason.HANDOFF,
                insist ? limitFor(child, target) : ownLimit(child),
                !insist,
                abandonment(time.epochMillis() - child.record().changedAt()));
        return new Departure(
                Kind.HAND_OFF, unlessBackingOff(child, stop), target, withAttempts(child, released(child, target)));
    }

    /**
     * Writes the state together with another spec. A method that takes long is not interrupted: the child stays then. A
     * reentrant child may always have an open answer, so it gets the time of a drain instead.
     */
    Departure update(HostedChild child, UnaryOperator<ChildRecord> newSpec, @Nullable String target) {
        boolean insist = child.process().isReentrant() && child.process().awaitsAnswer();
        Stop stop = new Stop(
                target == null ? StopReason.PASSIVATED : StopReason.HANDOFF,
                insist && !child.record().spec().hasOwnShutdown() ? afterRun : ownLimit(child),
                !insist);
        Change updated = state ->
                unlessFinished(child, record -> newSpec.apply(record).released(target, state, time.epochMillis()));
        return new Departure(
                Kind.HAND_OFF, child.is(Stage.RUNNING) ? stop : null, target, withAttempts(child, updated));
    }

    /** A store keeps the child for the next start of the cluster, unless it is temporary. */
    Departure shutdown(HostedChild child) {
        Stop stop = new Stop(StopReason.NODE_STOPPING, limitFor(child, null), false);
        Change kept = withAttempts(child, released(child, null));
        return new Departure(
                Kind.SHUTDOWN,
                unlessBackingOff(child, stop),
                null,
                state -> record -> record.spec().restart() == Restart.TEMPORARY
                        ? removed(null).apply(record)
                        : kept.with(state).apply(record));
    }

    Departure termination(HostedChild child) {
        Stop stop = new Stop(StopReason.TERMINATED, ownLimit(child), false);
        return new Departure(Kind.REMOVAL, unlessBackingOff(child, stop), null, state -> removed(null));
    }

    /** For a child that has ended by itself and is not restarted. */
    Departure ownEnd(@Nullable ChildFailure failure) {
        return new Departure(Kind.REMOVAL, null, null, state -> removed(failure));
    }

    Departure fencing(HostedChild child) {
        Stop stop = new Stop(StopReason.FENCED, ownLimit(child), false);
        return new Departure(
                Kind.FENCING,
                unlessBackingOff(child, stop),
                null,
                state -> record -> record.host() == null || record.phase() == Phase.STOPPING
                        ? record.withSpec(record.spec())
                        : released(child, null).with(state).apply(record));
    }

    Departure replacement(HostedChild child) {
        Stop stop = new Stop(StopReason.SUPERSEDED, ownLimit(child), false);
        return new Departure(Kind.REPLACEMENT, stop, null, state -> UnaryOperator.identity());
    }

    private static @Nullable Stop unlessBackingOff(HostedChild child, Stop stop) {
        return child.is(Stage.BACKING_OFF) ? null : stop;
    }

    private static Shutdown ownLimit(HostedChild child) {
        return child.record().spec().shutdown();
    }

    /**
     * The time limit for a child that must stop. A node that shuts down gives a run of a schedule more time, up to its
     * own drain timeout, and other methods what {@link DrainTime} allows. A restart by an operator does not.
     */
    private Shutdown limitFor(HostedChild child, @Nullable String target) {
        Shutdown own = ownLimit(child);
        boolean restarts = target != null && child.record().hostedBy(target);
        boolean shorter = own.mode() == Shutdown.Mode.TIMEOUT && own.timeout().compareTo(afterRun.timeout()) < 0;
        if (restarts) {
            return own;
        }
        if (child.inRun == child.process() && shorter) {
            return afterRun;
        }
        DrainTime current = drain;
        return current == null ? own : current.limitOf(child.record().spec(), time.millis());
    }

    private Change released(HostedChild child, @Nullable String target) {
        return state -> unlessFinished(child, record -> record.released(target, state, time.epochMillis()));
    }

    /** Lets the next host go on counting the failures of the child's runs. */
    private static Change withAttempts(HostedChild child, Change change) {
        UnaryOperator<StoredSpec> attempts = DueRuns.withAttempts(child, false);
        return state -> record -> {
            StoredSpec spec = attempts.apply(record.spec());
            return change.with(state).apply(spec.equals(record.spec()) ? record : record.withSpec(spec));
        };
    }

    private UnaryOperator<ChildRecord> removed(@Nullable ChildFailure failure) {
        return record -> record.removed(failure, time.epochMillis());
    }

    /** Changes the record of a stopped child, or removes the child if it had ended by itself and is not restarted. */
    private UnaryOperator<ChildRecord> unlessFinished(HostedChild child, UnaryOperator<ChildRecord> change) {
        StopReason end = child.process().ownEnd();
        boolean finished =
                end != null && !RestartDelay.isRestarted(child.record().spec().restart(), end);
        return finished || child.wasCreatedInVain() ? removed(null) : change;
    }

    private UnaryOperator<ChildRecord> abandonment(long ranMillis) {
        return record -> record.abandoned(
                ranMillis,
                new ChildFailure(
                        Instant.ofEpochMilli(time.epochMillis()),
                        record.incarnation(),
                        "abandoned",
                        "it ignored its interruption when its node tried to stop it, " + ranMillis
                                + " ms after its start",
                        ""));
    }
}
