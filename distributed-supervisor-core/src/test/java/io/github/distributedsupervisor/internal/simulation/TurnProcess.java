package io.github.distributedsupervisor.internal.simulation;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.SteppedInstance;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** An instance whose timing and life cycle are simulated, but whose turns are the real ones. */
abstract class TurnProcess extends SimulatedProcess implements InstanceMaker {

    final Simulation simulation;
    final SteppedInstance instance;

    TurnProcess(ChildRecord record, Mailbox mailbox, SimulatedNode node, Simulation simulation) {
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
                AccountProcess.RULES);
        this.instance = new SteppedInstance(this, mailbox, services, this, rest -> node.after(0, rest));
    }

    @Override
    public void dispose(Child child) {}

    @Override
    boolean getsMessages() {
        return true;
    }

    final void takeNow(Runnable turn) {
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
        instance.stop(reason, capture, then);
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
    public boolean isSaving() {
        return instance.isSaving();
    }

    @Override
    public boolean hasCrashed() {
        return instance.failure() != null;
    }
}
