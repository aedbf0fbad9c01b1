package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.SteppedInstance;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance of the {@link Account}. Its timing and its life cycle are simulated, but its turns are the real ones. */
final class AccountProcess extends SimulatedProcess implements InstanceMaker {

    static final CallRules RULES = rules();

    private final Simulation simulation;
    private final SteppedInstance instance;
    private Account account;
    private @Nullable Throwable failureOfStart;
    private boolean inMethod;

    AccountProcess(ChildRecord record, Mailbox mailbox, SimulatedNode node, Simulation simulation) {
        super(record, node, simulation);
        this.simulation = simulation;
        ProcessServices services = new ProcessServices(
                task -> {},
                node.threads().timer(),
                Account.CODEC,
                SizeLimits.NONE,
                node.time(),
                () -> null,
                () -> new SupervisorNode(node.id(), node.process(), "", true, false, null),
                name -> null,
                error -> {},
                node.process(),
                null,
                this::mayRun,
                RULES);
        this.instance = new SteppedInstance(this, mailbox, services, this, rest -> node.after(0, rest));
    }

    private static CallRules rules() {
        return CallRules.plain(Account.class.getClassLoader(), Set.of(), Account.CODEC);
    }

    @Override
    public Child make() {
        return account;
    }

    @Override
    public void dispose(Child child) {}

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
    boolean getsMessages() {
        return true;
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

    private void takeNow(Runnable turn) {
        turn.run();
        StopReason end = instance.ownEnd();
        if (end == StopReason.CRASHED && !simulation.uses(Mitigation.CRASH_TAKES_BACK)) {
            instance.commit();
        }
        if (end != null) {
            endByItself(end, instance.failure());
        } else {
            boolean slow = !simulation.calm() && simulation.chance(2);
            busyFor(slow ? simulation.between(100, 2_500) : simulation.between(0, 2));
            node().after(0, this::handle);
        }
    }

    @Override
    void beforeOwnEnd(Runnable then) {
        instance.end(then);
    }

    @Override
    void beforeStop(StopReason reason, boolean capture, Consumer<byte @Nullable []> then) {
        if (reason == StopReason.PASSIVATED) {
            account.lastTurn().sleeps();
        }
        instance.stop(reason, capture, then);
    }

    @Override
    public void mergeState(byte[] other, byte @Nullable [] common) {
        if (account != null && !isToldToStop()) {
            instance.mergeState(other, common);
        }
    }

    @Override
    public void giveUpCheckpoint() {
        instance.giveUpSaves();
    }

    @Override
    public boolean isDurable() {
        return simulation.uses(Mitigation.DURABLE_FOLLOWS_ROW);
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

    @Override
    public boolean isSaving() {
        return instance.isSaving();
    }

    @Override
    public boolean hasCrashed() {
        return instance.failure() != null;
    }
}
