package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Tells the log and the listeners that a child with {@code @Durable(false)} had no time to hand over its state. */
record LostStates(ChildEvents events) {

    private static final Logger LOG = LogText.logger(LostStates.class);

    private static final String OWN_LIMIT =
            "the shutdown of its spec (ChildSpec.shutdown, or shutdown-timeout of a declared child)";
    private static final String DRAIN_LIMIT = "distributed-supervisor.drain-timeout";

    /**
     * Reports a stop that should have captured a state.
     *
     * @param limits the time that the stop had
     * @param drain null unless this node is being drained
     */
    void check(HostedChild child, RunningChild.Stopped stopped, Shutdown limits, @Nullable DrainTime drain) {
        RunningChild process = child.process();
        boolean interrupted = child.abandoned()
                || (process.hasCrashed() && process.instanceEnd().counts() && process.ownEnd() != StopReason.CRASHED);
        if (stopped.state() != null || !interrupted) {
            return;
        }
        StoredSpec spec = child.record().spec();

        String remedy = "Raise " + OWN_LIMIT;
        if (!limits.equals(spec.shutdown()) || (drain != null && !spec.hasOwnShutdown())) {
            remedy = "Raise " + DRAIN_LIMIT;
        }
        report(child, "it was still busy after " + limits.timeout().toMillis() + " ms, and was interrupted. " + remedy);
    }

    /** Reports a child that has not stopped although the supervisor closes. Any thread. */
    void stillBusy(HostedChild child) {
        report(child, "it is still busy, and its node shuts down. Raise " + DRAIN_LIMIT);
    }

    private void report(HostedChild child, String why) {
        if (child.process().needsCapture() && child.tellsLostState()) {
            LOG.warn("child '{}' loses the changes of its state since it was last saved: {}", child.name, why);
            events.stateNotCaptured(child, why);
        }
    }
}
