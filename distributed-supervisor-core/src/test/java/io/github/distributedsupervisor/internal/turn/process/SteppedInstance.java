package io.github.distributedsupervisor.internal.turn.process;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.Commits;
import io.github.distributedsupervisor.internal.turn.Work;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessOwner;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.instance.ChildObject;
import io.github.distributedsupervisor.internal.turn.instance.ChildThread;
import io.github.distributedsupervisor.internal.turn.instance.Ending;
import io.github.distributedsupervisor.internal.turn.instance.InstanceParts;
import io.github.distributedsupervisor.internal.turn.instance.OwnerLink;
import io.github.distributedsupervisor.internal.turn.mailbox.Delivery;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.internal.turn.work.ChildTimers;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The real turns of one instance, without a thread of their own. Its user decides when each step happens. Where {@link
 * ChildInstance} would wait for a commit, this class continues later instead.
 */
public final class SteppedInstance implements ChildThread.Steps {

    private static final Executor NO_THREAD = task -> {};

    private final ChildThread thread = new ChildThread(new ChildThreads(this::wakeThread, NO_THREAD, false), this);
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final OwnerLink link;
    private final Ending ending;
    private final ChildInstance instance;
    private final Executor afterWait;
    private final ChildTimers timers;
    private Runnable wake = () -> {};

    /** @param afterWait runs what follows a wait */
    public SteppedInstance(
            RunningChild process, Mailbox mailbox, ProcessServices services, InstanceMaker maker, Executor afterWait) {
        this.mailbox = mailbox;
        this.services = services;
        this.afterWait = afterWait;
        this.link = new OwnerLink(process);
        this.ending = new Ending(process.name(), services.fatal());
        this.timers = new ChildTimers(services.timer(), () -> wake.run());
        ChildObject child = new ChildObject(process.name(), maker, ending);
        this.instance = new ChildInstance(
                new InstanceParts(child, ending, link, thread, mailbox, services), timers, Invoker.PLAIN);
    }

    /** Starts the child, and returns why it may not start yet, or null. The action runs whenever there may be a turn. */
    public @Nullable Throwable start(byte @Nullable [] state, ProcessOwner host, Runnable onTurn) {
        link.connect(host);
        mailbox.setConsumer(onTurn);
        wake = onTurn;
        Throwable[] failure = new Throwable[1];
        step(() -> failure[0] = instance.create(state));
        if (failure[0] == null) {
            step(() -> failure[0] = instance.start());
        }
        if (failure[0] != null && !ending.kind().isRollback()) {
            throw new IllegalStateException("the instance did not start", failure[0]);
        }
        return failure[0];
    }

    public boolean hasMessage() {
        return !instance.turns.queue.waits() && (timers.anyDue() || mailbox.hasNext() || hasDurableMessages());
    }

    public boolean hasDurableMessages() {
        return instance.hasDurableMessages();
    }

    /** Takes the next run or message out of its queue, and returns its turn. */
    public Runnable nextTurn() {
        Work due = timers.anyDue() ? timers.takeNext() : null;
        if (due != null) {
            return () -> step(() -> instance.turns.take(due));
        }
        return hasDurableMessages() ? this::receive : nextOfMailbox();
    }

    private void receive() {
        boolean[] received = new boolean[1];
        step(() -> received[0] = instance.receive());
        if (!received[0]) {
            nextOfMailbox().run();
        }
    }

    private Runnable nextOfMailbox() {
        Delivery delivery = mailbox.poll();
        long now = services.time().nanos(); // the turn begins now, even if the caller runs it later
        if (delivery != null && delivery.isExpired(now)) {
            return () -> delivery.reply(Reply.Refused.NOT_HERE);
        }
        return delivery == null ? () -> {} : () -> step(() -> instance.handle(delivery, now));
    }

    public void queue(RunningChild.DueRun run) {
        timers.now(() -> instance.workFor(run));
    }

    public void run(RunningChild.DueRun run) {
        step(() -> instance.turns.take(instance.workFor(run)));
    }

    public void mergeState(byte[] other, byte @Nullable [] common) {
        step(() -> instance.mergeState(other, common));
    }

    /** Commits what the child has changed, even after a crash. */
    public void commit() {
        step(() -> {
            var unused = instance.turns.checkpoint();
        });
    }

    /** Null unless it has crashed, or has asked for its end. */
    public @Nullable StopReason ownEnd() {
        return ending.isRequested() ? ending.reason() : null;
    }

    public @Nullable Throwable failure() {
        return ending.failure();
    }

    public boolean isTransactional() {
        return link.transactions() != null;
    }

    public InstanceEnd instanceEnd() {
        return ending.kind();
    }

    public boolean isSaving() {
        return instance.turns.commits.areUnderWay();
    }

    public void giveUpSaves() {
        instance.giveUpSaves();
    }

    /** Like {@link ChildInstance#end}. */
    public void end(Runnable then) {
        if (!ending.terminates()) {
            after(instance.turns.commits.settled(), instance::end, then);
            return;
        }
        CompletableFuture<Checkpoint> commit = instance.turns.commits.commitTermination();
        Runnable stop = () -> {
            instance.turns.commits.giveUp("the end of the child was not confirmed");
            instance.stop(StopReason.TERMINATED, true);
        };
        after(services.permit().getAsBoolean() ? commit : Commits.NOTHING_TO_SAVE, stop, then);
    }

    /** Like {@link ChildInstance#captureAndStop}. */
    public void stop(StopReason reason, boolean capture, Consumer<byte @Nullable []> then) {
        after(
                reason != StopReason.FENCED && reason != StopReason.SUPERSEDED
                        ? instance.turns.commits.settled()
                        : Commits.NOTHING_TO_SAVE,
                () -> then.accept(instance.captureAndStop(reason, capture, true)),
                () -> {});
    }

    private void after(CompletableFuture<?> awaited, Runnable step, Runnable then) {
        Runnable rest = () -> {
            step(step);
            then.run();
        };
        if (awaited.isDone()) {
            rest.run();
        } else {
            var unused = awaited.whenCompleteAsync((result, failure) -> afterWait.execute(rest), Runnable::run);
        }
    }

    private void step(Runnable step) {
        thread.slot.enter();
        thread.countStep();
        try {
            step.run();
        } finally {
            thread.slot.leave();
        }
    }

    /** Only a transactional child gets orders, which end its wait for the writes of its host. */
    private void wakeThread(Runnable task) {
        if (isTransactional()) {
            afterWait.execute(task);
        }
    }

    @Override
    public void runSteps(boolean watched) {
        for (Runnable order = thread.orders().poll();
                order != null;
                order = thread.orders().poll()) {
            order.run();
        }
        wake.run();
    }

    @Override
    public boolean anyLeft() {
        return false;
    }
}
