package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The owner of a process that has no record, and so nothing to save. */
public abstract class RecordlessOwner implements ProcessOwner {

    @Override
    public void busy(RunningChild busy) {}

    @Override
    public Map<String, Long> reminders(RunningChild of) {
        return Map.of();
    }

    @Override
    public @Nullable String outage() {
        return null;
    }

    @Override
    public CompletableFuture<ChildContext.Checkpoint> save(
            RunningChild of, ChildChange change, Confirmation confirmation) {
        return CompletableFuture.failedFuture(noRecord(of.name()));
    }

    @Override
    public CompletableFuture<HeldRecord> hold(RunningChild of) {
        return CompletableFuture.failedFuture(noRecord(of.name()));
    }

    @Override
    public Transactions transactions() {
        throw noRecord(CurrentChild.name());
    }

    @Override
    public Reception receptionOf(String child, MessagePolicies policies) {
        throw noRecord(child);
    }

    @Override
    public void stateNotCaptured(RunningChild of, String why) {}

    @Override
    public void stateUnreadable(RunningChild of, String why) {}

    @Override
    public void setBack(RunningChild of, String why) {}

    private static IllegalStateException noRecord(String name) {
        return new IllegalStateException("'" + name + "' has no record");
    }
}
