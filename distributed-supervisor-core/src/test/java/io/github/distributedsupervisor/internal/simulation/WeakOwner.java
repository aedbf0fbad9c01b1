package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.records.ReceiptStore;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Stands between the turns of an instance and its host, and breaks the rules of a commit that are switched off. */
record WeakOwner(ProcessOwner host, Simulation simulation) implements ProcessOwner {

    @Override
    public CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation) {
        CompletableFuture<Checkpoint> confirmed = host.save(process, weakened(process, change), confirmation);

        return simulation.uses(change.terminates() ? Mitigation.END_BEFORE_ANSWER : Mitigation.COMMIT_BEFORE_ANSWER)
                ? confirmed
                : CompletableFuture.completedFuture(Checkpoint.STORED);
    }

    private ChildChange weakened(RunningChild process, ChildChange change) {
        if (change.terminates()) {
            return simulation.uses(Mitigation.RECEIPTS_IN_TOMBSTONE) ? change : ChildChange.ofTermination(null);
        }
        if (change.changesRuns() && !simulation.uses(Mitigation.REMINDERS_WITH_STATE)) {
            var unused = host.save(process, change.withoutState(), Confirmation.NONE);
            return ChildChange.ofState(change.state(), change.receipts());
        }
        if (change.state() != null && !simulation.uses(Mitigation.RECEIPTS_WITH_STATE)) {
            var unused = host.save(
                    process,
                    ChildChange.ofState(change.state(), null)
                            .then(ChildChange.ofRuns(change.reminders(), change.endOfRun())),
                    Confirmation.NONE);
        }
        if (change.endOfRun() != null && !simulation.uses(Mitigation.END_OF_RUN_WITH_STATE)) {
            var unused = host.save(process, ChildChange.ofState(change.state(), change.receipts()), Confirmation.NONE);
        }
        return change;
    }

    @Override
    public Map<String, Long> reminders(RunningChild process) {
        return host.reminders(process);
    }

    @Override
    public @Nullable ReceiptStore receipts() {
        return host.receipts();
    }

    @Override
    public void stateNotCaptured(RunningChild process, String why) {
        host.stateNotCaptured(process, why);
    }

    @Override
    public void stateUnreadable(RunningChild process, String why) {
        host.stateUnreadable(process, why);
    }

    // ---- only the process reports these

    @Override
    public void busy(RunningChild process) {}

    @Override
    public void started(RunningChild process) {}

    @Override
    public void failedToStart(RunningChild process, Throwable failure) {}

    @Override
    public void ended(RunningChild process, StopReason reason, @Nullable Throwable failure) {}

    @Override
    public void abandoned(RunningChild process) {}

    @Override
    public Reception receptionOf(String name, MessagePolicies policies) {
        return host.receptionOf(name, policies);
    }

    @Override
    public Transactions transactions() {
        return host.transactions();
    }

    @Override
    public CompletableFuture<HeldRecord> hold(RunningChild process) {
        return host.hold(process);
    }

    @Override
    public void setBack(RunningChild process, String why) {
        host.setBack(process, why);
    }

    @Override
    public @Nullable String outage() {
        return host.outage();
    }

    @Override
    public CompletableFuture<Boolean> mayMove(RunningChild process) {
        return host.mayMove(process);
    }

    @Override
    public boolean isHeldAlone(RunningChild process) {
        return host.isHeldAlone(process);
    }

    @Override
    public boolean startsFromStore(RunningChild process) {
        return host.startsFromStore(process);
    }
}
