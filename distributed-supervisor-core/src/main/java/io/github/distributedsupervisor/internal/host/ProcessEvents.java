package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.records.RecordSaves;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LimitedWarnings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.transactions.NotCommittedException;
import io.github.distributedsupervisor.operations.FailedMessage;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Serves the running children of this node. It passes their changes to their {@link ChildWriter}, and their starts and
 * ends to {@link ChildLife}, on the control thread.
 */
public class ProcessEvents implements ProcessOwner {

    private final HostParts parts;
    private final RecordSaves records;
    private final Time time;
    private final HostedChildren children;
    private final ChildLife life;
    private final StuckChildren stuck;
    private final Receivers receivers;
    private final Logger log;
    private final LimitedWarnings setbacks;

    /** What it shares with its {@link ChildHost}. */
    public record Parts(
            HostParts host,
            HostedChildren children,
            ChildLife life,
            StuckChildren stuck,
            Receivers receivers,
            Logger log) {}

    protected ProcessEvents(Parts shared) {
        this.parts = shared.host();
        this.records = parts.records();
        this.time = parts.time();
        this.children = shared.children();
        this.life = shared.life();
        this.stuck = shared.stuck();
        this.receivers = shared.receivers();
        this.log = shared.log();
        this.setbacks = new LimitedWarnings(log, time, 10, Duration.ofSeconds(10));
    }

    @Override
    public void busy(RunningChild process) {
        stuck.watch(process.name());
    }

    @Override
    public void started(RunningChild process) {
        life.onControl(process, life::started);
    }

    @Override
    public void failedToStart(RunningChild process, Throwable thrown) {
        // not on the control thread, because the methods of an exception can be user code
        ChildFailure failure = FailureText.failureOf(thrown, process.incarnation(), time.epochMillis());
        life.onControl(process, child -> life.failedToStart(child, thrown, failure));
    }

    @Override
    public void ended(RunningChild process, StopReason reason, @Nullable Throwable thrown) {
        ChildFailure failure = thrown == null ? null : crash(process, thrown);
        long thrownBytes = FailureText.bytesOf(thrown);
        life.onControl(process, child -> {
            if (process.instanceEnd().reported()) {
                life.events.stopped(child, reason, thrown, thrownBytes);
            }
            life.ended(child, reason, failure);
        });
    }

    /** Logs a crash. Not called on the control thread, because the methods of an exception can be user code. */
    private ChildFailure crash(RunningChild process, Throwable thrown) {
        HostedChild child = children.of(process);
        InstanceEnd end = process.instanceEnd();
        if (end.warning() == InstanceEnd.Warning.NONE) {
            log.debug("child '{}' {}", process.name(), end.describe(thrown), thrown);
        } else if (end.warning() == InstanceEnd.Warning.MESSAGE) {
            life.failures.crashed(process.name(), "child '" + process.name() + "' " + end.describe(thrown), thrown);
        } else if (child != null && !child.leaving()) {
            log.warn("child '{}' {}", child.name, end.describe(thrown), thrown);
        }
        return FailureText.failureOf(thrown, process.incarnation(), time.epochMillis());
    }

    @Override
    public void abandoned(RunningChild process) {
        life.onControl(process, life.abandoned::leaveBehind);
    }

    @Override
    public CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation) {
        HostedChild child = children.find(process.name());
        return child == null
                ? CompletableFuture.failedFuture(new IllegalStateException("this instance has left the node"))
                : child.writer.save(process, change, confirmation);
    }

    @Override
    public Transactions transactions() {
        return records.transactions();
    }

    @Override
    public CompletableFuture<HeldRecord> hold(RunningChild process) {
        HostedChild child = children.find(process.name());
        return child == null
                ? CompletableFuture.failedFuture(new IllegalStateException("this instance has left the node"))
                : child.writer.hold(process);
    }

    @Override
    public void setBack(RunningChild process, String why) {
        setbacks.warn("child '" + process.name() + "' " + why);
    }

    @Override
    public @Nullable String tenantOf(String name) {
        HostedChild child = children.find(name);
        return child == null ? null : child.writer.plannedSpec().notes().owner();
    }

    @Override
    public @Nullable String shortLeaseOf(String name) {
        HostedChild child = children.find(name);
        return child == null ? null : LeasePromise.leaseOf(child.record());
    }

    @Override
    public boolean hasNeverRun(String name) {
        HostedChild child = children.find(name);
        return child != null
                && (!child.record().established()
                        || isFirst(name, child.record().incarnation()));
    }

    @Override
    public boolean isFirst(String name, long incarnation) {
        HostedChild child = children.find(name);
        return child != null && child.firstIncarnation == incarnation;
    }

    @Override
    public boolean wasCreatedOnDemand(String name) {
        HostedChild child = children.find(name);
        return child != null && StartIds.isOnDemand(child.record().startId());
    }

    @Override
    public boolean startsFromStore(RunningChild process) {
        HostedChild child = children.of(process);
        return child != null && child.woke(process);
    }

    @Override
    public boolean isHeldAlone(RunningChild process) {
        HostedChild child = children.of(process);
        return child != null && !child.needsLeaseOfNode();
    }

    @Override
    public long failedOverAt(String name) {
        HostedChild child = children.find(name);
        return child == null ? 0 : child.failedOverAt;
    }

    @Override
    public Reception receptionOf(String name, MessagePolicies policies) {
        HostedChild child = children.find(name);
        if (child == null) {
            throw new NotCommittedException("this instance has left the node");
        }
        return receivers.receptionOf(child, policies);
    }

    @Override
    public void workFailed(String name, String text, Throwable thrown) {
        life.failures.crashed(name, text, thrown);
    }

    @Override
    public void warnOnce(Object kind, String text) {
        life.failures.warnOnce(kind, text);
    }

    @Override
    public void eventFailed(FailedMessage event, @Nullable Throwable unexpected) {
        life.failures.eventFailed(event, unexpected);
    }

    @Override
    public void messageFailed(FailedMessage message, @Nullable Throwable unexpected) {
        life.failures.failed(message, unexpected);
    }

    @Override
    public @Nullable String outage() {
        return records.outage();
    }

    @Override
    public CompletableFuture<Boolean> mayMove(RunningChild process) {
        HostedChild child = children.of(process);
        if (child == null) {
            return CompletableFuture.completedFuture(false);
        }
        OtherHost other = parts.node().otherHostFor(child.record());
        boolean leaves = child.leaving() || life.departures.drain() != null;
        return leaves || !other.exists()
                ? CompletableFuture.completedFuture(other.exists())
                : records.outageMillis().thenApplyAsync(other::mayTakeOver, Runnable::run);
    }

    @Override
    public @Nullable ReceiptStore receipts() {
        return records.receipts();
    }

    @Override
    public Map<String, Long> reminders(RunningChild process) {
        HostedChild child = children.find(process.name());
        return child == null ? Map.of() : child.writer.plannedReminders();
    }

    @Override
    public void stateNotCaptured(RunningChild process, String why) {
        life.onControl(process, child -> life.events.stateNotCaptured(child, why));
    }

    @Override
    public void stateUnreadable(RunningChild process, String why) {
        life.onControl(process, child -> life.events.stateUnreadable(child, why));
    }
}
