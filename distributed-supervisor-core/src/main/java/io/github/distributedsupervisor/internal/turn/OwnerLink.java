package io.github.distributedsupervisor.internal.turn;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.internal.turn.transactions.Transactions;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** How the parts of one instance reach its host. Any thread. */
final class OwnerLink {

    private final RunningChild process;
    private volatile @Nullable ProcessOwner owner;
    private volatile @Nullable Transactions transactions;

    OwnerLink(RunningChild process) {
        this.process = process;
    }

    void connect(ProcessOwner newOwner) {
        owner = newOwner;
    }

    /** False before the start was ordered. */
    boolean isConnected() {
        return owner != null;
    }

    ProcessOwner owner() {
        return Objects.requireNonNull(owner);
    }

    void use(Transactions checked) {
        transactions = checked;
    }

    /** Null unless the child is transactional, and it is known that it may start as such. */
    @Nullable
    Transactions transactions() {
        return transactions;
    }

    RunningChild process() {
        return process;
    }

    long incarnation() {
        return process.incarnation();
    }

    CompletableFuture<Checkpoint> save(ChildChange change, Confirmation confirmation) {
        return owner().save(process, change, confirmation);
    }

    boolean startsFromStore() {
        return owner().startsFromStore(process);
    }

    CompletableFuture<HeldRecord> hold() {
        return owner().hold(process);
    }

    void answersAfterWrites(boolean fastFailover) {
        owner().answersAfterWrites(process, fastFailover);
    }

    void setBack(String why) {
        owner().setBack(process, why);
    }

    Map<String, Long> reminders() {
        return owner().reminders(process);
    }

    void stateNotCaptured(String why) {
        owner().stateNotCaptured(process, why);
    }

    void stateUnreadable(String why) {
        owner().stateUnreadable(process, why);
    }
}
