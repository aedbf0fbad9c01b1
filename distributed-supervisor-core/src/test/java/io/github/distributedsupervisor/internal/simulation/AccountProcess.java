package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance of the {@link Account}. */
final class AccountProcess extends TurnProcess {

    static final CallRules RULES = rules();

    private Account account;
    private @Nullable Throwable failureOfStart;
    private boolean inMethod;

    AccountProcess(ChildRecord record, Mailbox mailbox, SimulatedNode node, Simulation simulation) {
        super(record, mailbox, node, simulation);
    }

    private static CallRules rules() {
        return CallRules.plain(Account.class.getClassLoader(), Set.of(), Account.CODEC);
    }

    @Override
    public Child make() {
        return account;
    }

    @Override
    void begins(byte @Nullable [] state, ProcessOwner owner) {
        TurnReferee.Turn first = simulation.referee.turns.begins(this, state, owner.reminders(this));
        account = Account.of(simulation, this, first);
        failureOfStart = instance.start(
                simulation.uses(Mitigation.RECEIPTS_RESTORED) ? state : Receipts.stateIn(state),
                simulation.usesAll() ? owner : new WeakOwner(owner, simulation),
                () -> node().after(0, this::handle));
    }

    @Override
    @Nullable
    Throwable failureOfStart() {
        return failureOfStart;
    }

    @Override
    void handleMessage() {
        if (instance.hasMessage()) {
            takeTurn(instance.nextTurn());
        }
    }

    @Override
    void runNow(DueRun run) {
        if (simulation.transactional) {
            instance.queue(run);
        } else {
            takeTurn(() -> instance.run(run));
        }
    }

    private void takeTurn(Runnable turn) {
        simulation.referee.handles(this);
        if (simulation.transactional) {
            takeAfterMethod(turn);
        } else {
            takeNow(turn);
        }
    }

    /**
     * A method takes time, in which the node may be paused or replaced. Nobody sees its SQL before the commit, so the whole
     * turn can happen at its end, without another look at the lease. If the host is writing then, the turn is put back.
     * Only the look for a receipt comes before the method, so it misses the rows that another host writes meanwhile.
     */
    private void takeAfterMethod(Runnable turn) {
        CompletableFuture<Checkpoint> done = new CompletableFuture<>();
        busyUntil(done);
        inMethod = true;
        Runnable whole = simulation.database.withReceiptsOfNow(turn);
        boolean slow = !simulation.calm() && simulation.chance(5);
        node().after(slow ? simulation.between(100, 8_000) : simulation.between(1, 20), () -> {
            inMethod = false;
            takeNow(whole);
            done.complete(Checkpoint.STORED);
        });
    }

    boolean isInMethod() {
        return inMethod;
    }

    @Override
    void beforeStop(StopReason reason, boolean capture, Consumer<byte @Nullable []> then) {
        if (reason == StopReason.PASSIVATED) {
            account.lastTurn().sleeps();
        }
        super.beforeStop(reason, capture, then);
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        if (account != null && !isToldToStop()) {
            instance.mergeState(other, common);
        }
    }

    @Override
    public boolean isTransactional() {
        return instance.isTransactional();
    }

    @Override
    public InstanceEnd instanceEnd() {
        return instance.isTransactional() ? instance.instanceEnd() : super.instanceEnd();
    }

    @Override
    public boolean hasTimers() {
        return instance.hasDurableMessages();
    }
}
