package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tells listeners what happens to children. The methods do not block. Any thread. */
public record ChildEvents(EventDispatcher dispatcher) {

    /** Listeners do not hear of an instance that replaces one whose end was kept from them. */
    void started(HostedChild child, StartReason reason) {
        if (!child.knownAsRunning) {
            child.knownAsRunning = true;
            tell(child, 0, (listener, id, type) -> listener.childStarted(id, type, reason));
        }
    }

    /** Called when no instance runs. Tells the end of one that a rollback has ended, and that gets no successor now. */
    void notRenewed(HostedChild child, StopReason reason) {
        if (child.knownAsRunning) {
            stopped(child, reason);
        }
    }

    void stopped(HostedChild child, StopReason reason) {
        stopped(child, reason, null, 0);
    }

    /** Tells only the first end of each process: a child can end by itself while it is being stopped. */
    void stopped(HostedChild child, StopReason reason, @Nullable Throwable failure, long failureBytes) {
        child.knownAsRunning = false;
        if (child.tellsEnd()) {
            tell(child, failureBytes, (listener, id, type) -> listener.childStopped(id, type, reason, failure));
        }
    }

    void stateNotCaptured(HostedChild child, String why) {
        tell(child, why.length(), (listener, id, type) -> listener.childStateNotCaptured(id, type, why));
    }

    void stateUnreadable(HostedChild child, String why) {
        tell(child, why.length(), (listener, id, type) -> listener.childStateUnreadable(id, type, why));
    }

    void abandoned(HostedChild child) {
        tell(child, 0, SupervisorListener::childAbandoned);
    }

    void ran(HostedChild child, String schedule, PastRun run) {
        RunReport report = ChildDescriptions.describe(run);
        tell(
                child,
                run.failure() == null ? 0 : run.failure().length(),
                (listener, id, type) -> listener.childRan(id, type, schedule, report));
    }

    public void quarantined(ChildRecord record) {
        List<ChildFailure> failures = record.history().lastFailures();
        tell(
                new ChildId(record.name(), record.incarnation()),
                record.spec().type(),
                failures.stream()
                        .mapToLong(
                                each -> each.message().length() + each.stack().length())
                        .sum(),
                (listener, id, type) -> listener.childQuarantined(id, type, failures));
    }

    private void tell(HostedChild child, long extraBytes, Event event) {
        tell(
                new ChildId(child.name, child.process().incarnation()),
                child.record().spec().type(),
                extraBytes,
                event);
    }

    private void tell(ChildId id, String type, long extraBytes, Event event) {
        dispatcher.dispatch(id.name(), extraBytes, listener -> event.tell(listener, id, type));
    }

    /** Calls one method of a listener. */
    private interface Event {

        void tell(SupervisorListener listener, ChildId id, String type);
    }
}
