package io.github.distributedsupervisor.internal.turn.instance;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.turn.hosting.ChildChange;
import io.github.distributedsupervisor.internal.turn.hosting.Confirmation;
import io.github.distributedsupervisor.internal.turn.hosting.HeldRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How the parts of one instance reach its host. Any thread. */
public final class OwnerLink {

    private final RunningChild process;
    private volatile @Nullable ProcessOwner owner;
    private volatile @Nullable Transactions transactions;

    public OwnerLink(RunningChild process) {
        this.process = process;
    }

    public void connect(ProcessOwner newOwner) {
        owner = newOwner;
    }

    /** False before the start was ordered. */
    public boolean isConnected() {
        return owner != null;
    }

    public ProcessOwner owner() {
        return Objects.requireNonNull(owner);
    }

    public void use(Transactions checked) {
        transactions = checked;
    }

    /** Null unless the child is transactional, and it is known that it may start as such. */
    public @Nullable Transactions transactions() {
        return transactions;
    }

    public RunningChild process() {
        return process;
    }

    public long incarnation() {
        return process.incarnation();
    }

    public CompletableFuture<Checkpoint> save(ChildChange change, Confirmation confirmation) {
        return owner().save(process, change, confirmation);
    }

    public boolean startsFromStore() {
        return owner().startsFromStore(process);
    }

    public CompletableFuture<HeldRecord> hold() {
        return owner().hold(process);
    }

    public void setBack(String why) {
        owner().setBack(process, why);
    }

    public CompletableFuture<Boolean> mayMove() {
        return owner().mayMove(process);
    }

    public Map<String, Long> reminders() {
        return owner().reminders(process);
    }

    public void stateNotCaptured(String why) {
        owner().stateNotCaptured(process, why);
    }

    public void stateUnreadable(String why) {
        owner().stateUnreadable(process, why);
    }
}
