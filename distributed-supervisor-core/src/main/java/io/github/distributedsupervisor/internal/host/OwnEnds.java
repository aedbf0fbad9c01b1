package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.child.RestartDelay;
import io.github.distributedsupervisor.internal.child.RunningChild;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Restarts or removes a child that has ended without an order. Called on the thread of the child. */
record OwnEnds(ChildHost host, CrashRestarts restarts, ConfirmedChanges confirmed, Time time) {

    private static final Logger LOG = LoggerFactory.getLogger(ChildHost.class);

    void failedToStart(RunningChild process, Throwable thrown) {
        // not on the control thread, because the methods of an exception can be user code
        ChildFailure failure = FailureText.failureOf(thrown, process.incarnation(), time.epochMillis());
        host.onControl(process, child -> {
            if (child.leaving()) {
                return; // the running stop does the rest
            }
            if (thrown instanceof ChildDeclinedException) {
                LOG.info("child '{}' declined to start: {}", child.name, LogText.of(failure.message()));
                host.removeForGood(child, FailureText.withoutStack(failure), NodeReply.declined(failure.message()));
            } else if (child.record().established()
                    && (child.record().spec().restart() != Restart.TEMPORARY
                            || thrown instanceof ChildStateUnreadableException)) { // its state must be kept
                LOG.warn("child '{}' failed to start again: {}", child.name, failure.summary());
                restarts.restart(child, failure);
            } else {
                host.removeForGood(child, failure, NodeReply.failed(failure));
            }
        });
    }

    void ended(RunningChild process, StopReason reason, @Nullable Throwable thrown) {
        ChildFailure failure = thrown == null ? null : crash(process, thrown);
        long thrownBytes = FailureText.bytesOf(thrown);
        host.onControl(process, child -> {
            host.events.stopped(child, reason, thrown, thrownBytes);
            Runnable restartOrRemove = () -> {
                if (failure != null && !process.crash().counts()) {
                    restarts.restartUncounted(child, failure);
                } else if (RestartDelay.isRestarted(child.record().spec().restart(), reason)) {
                    restarts.restart(child, failure);
                } else {
                    host.removeForGood(child, failure, NodeReply.RETRY);
                }
            };
            if (child.leaving()) {
                child.endsWhileLeaving(restartOrRemove); // the running stop does the rest, unless it is given up
            } else {
                restartOrRemove.run();
            }
        });
    }

    /** Logs a crash. Not called on the control thread, because the methods of an exception can be user code. */
    private ChildFailure crash(RunningChild process, Throwable thrown) {
        HostedChild child = host.find(process.name());
        if (child != null && child.isCurrent(process) && !child.leaving()) {
            LOG.warn("child '{}' crashed{}", child.name, process.crash().advice(thrown), LogText.of(thrown));
        }
        return FailureText.failureOf(thrown, process.incarnation(), time.epochMillis());
    }

    CompletableFuture<Checkpoint> terminating(RunningChild process, byte @Nullable [] receipts) {
        UnaryOperator<ChildRecord> end = record -> !record.live()
                ? record
                : (receipts == null ? record : record.checkpointed(receipts)).stopping(time.epochMillis());
        return process.isDurable()
                ? confirmed.commit(process, end, host.records.isStored())
                : confirmed.change(process, end);
    }
}
