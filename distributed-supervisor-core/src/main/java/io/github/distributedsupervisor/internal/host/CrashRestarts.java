package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.internal.child.RestartDelay;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.decisions.UnreadableStates;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.support.ControlThread;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Restarts children of this node that crashed or stopped by themselves. The delay grows with each crash. A child that
 * restarts too often goes into quarantine. Control thread only.
 */
final class CrashRestarts {

    private static final Logger LOG = LoggerFactory.getLogger(CrashRestarts.class);

    /** Slows a child down that sends itself a failing message in {@code onStart}. */
    private static final long SHORTEST_LIFE_MILLIS = 50;

    private final ChildHost host;
    private final ControlThread threads;
    private final RestartBackOff backOff;
    private final boolean quorum;
    private final Time time;

    /** See {@link ChildHost#leavesUnreadableStatesTo}. */
    volatile Function<ChildRecord, @Nullable String> nextNode = record -> null;

    CrashRestarts(ChildHost host, ControlThread threads, Time time, ChildHost.Limits limits) {
        this.host = host;
        this.threads = threads;
        this.backOff = limits.restartBackOff();
        this.quorum = limits.quorum();
        this.time = time;
    }

    void restart(HostedChild child, @Nullable ChildFailure failure) {
        long ranMillis = child.ends(time.millis());
        RestartIntensity intensity = child.record().spec().intensity();
        int failures =
                RestartDelay.failuresAfter(backOff, child.record().history().failures(), ranMillis);
        RestartHistory history = child.record().history().restarted(failures, failure, intensity, time.epochMillis());
        if (history.exceeds(intensity) || endangersNodes(failure, history)) {
            quarantine(child, history);
        } else {
            restartAfter(RestartDelay.millis(backOff, child.name, failures), child, history, failure);
        }
    }

    /** For a failure that callers can cause as often as they like. */
    void restartUncounted(HostedChild child, ChildFailure failure) {
        long ranMillis = child.ends(time.millis());
        RestartHistory history = child.record().history().restartedUncounted(failure);
        restartAfter(Math.max(0, SHORTEST_LIFE_MILLIS - ranMillis), child, history, failure);
    }

    private void restartAfter(
            long delayMillis, HostedChild child, RestartHistory history, @Nullable ChildFailure failure) {
        host.change(child, record -> record.restarting(history, quorum, time.epochMillis()), () -> {
            if (child.leaving()) {
                return; // it was fenced while the crash was written, and nobody would stop a new instance
            }
            RunningChild next = host.newProcess(child.record(), child.mailbox);
            child.backsOff(next);
            child.runDeferred();
            afterBackOff(next, failure, delayMillis);
        });
    }

    /** Whether the child has caused a fatal error of the JVM for at least the second time. */
    private static boolean endangersNodes(@Nullable ChildFailure failure, RestartHistory history) {
        return failure != null
                && FatalError.is(failure)
                && history.lastFailures().stream().filter(FatalError::is).count() > 1;
    }

    private void quarantine(HostedChild child, RestartHistory history) {
        host.change(child, record -> record.quarantined(history, time.epochMillis()), () -> {
            RestartIntensity intensity = child.record().spec().intensity();
            ChildFailure last = history.lastFailure();
            LOG.error(
                    "child '{}' is quarantined: more than {} restarts within {}, or two fatal errors; the last failure: {}",
                    child.name,
                    intensity.maxRestarts(),
                    intensity.within(),
                    last == null ? "none" : last.summary());
            host.events.quarantined(child.record());
            host.forget(child, null);
        });
    }

    private void afterBackOff(RunningChild next, @Nullable ChildFailure failure, long delayMillis) {
        Runnable start = () -> host.onControl(next, current -> {
            if (current.is(HostedChild.Stage.BACKING_OFF)) {
                String other = UnreadableStates.caused(failure) ? nextNode.apply(current.record()) : null;
                if (other != null) {
                    host.release(current.name, 0, other, true, reply -> {});
                    return;
                }
                current.startsAgain();
                next.start(current.record().state(), current.record().spec().shutdown(), host);
            }
        });
        if (delayMillis == 0) {
            start.run();
        } else {
            threads.timer().after(delayMillis, start);
        }
    }
}
