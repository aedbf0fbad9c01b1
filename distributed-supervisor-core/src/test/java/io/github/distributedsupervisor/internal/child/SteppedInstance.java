package io.github.distributedsupervisor.internal.child;

import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.protocol.Reply;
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

    private final ChildThread thread = new ChildThread(new ChildThreads(NO_THREAD, NO_THREAD, false), this);
    private final Mailbox mailbox;
    private final ProcessServices services;
    private final OwnerLink owner;
    private final Ending ending;
    private final ChildInstance instance;
    private final Executor afterWait;

    /** @param afterWait runs what follows a wait */
    public SteppedInstance(
            RunningChild process, Mailbox mailbox, ProcessServices services, InstanceMaker maker, Executor afterWait) {
        this.mailbox = mailbox;
        this.services = services;
        this.afterWait = afterWait;
        this.owner = new OwnerLink(process);
        this.ending = new Ending(process.name(), services.fatal());
        ChildObject child = new ChildObject(process.name(), maker, ending);
        this.instance = new ChildInstance(
                new InstanceParts(child, ending, owner, thread, mailbox, services),
                new ChildTimers(services.timer(), () -> {}),
                Invoker.PLAIN);
    }

    /** Starts the child. The action runs whenever a message has arrived. */
    public void start(byte @Nullable [] state, ProcessOwner host, Runnable onMessage) {
        owner.connect(host);
        mailbox.setConsumer(onMessage);
        step(() -> {
            Throwable failure = instance.start(state);
            if (failure != null) {
                throw new IllegalStateException("the instance did not start", failure);
            }
        });
    }

    public boolean hasMessage() {
        return mailbox.hasNext();
    }

    public void handleMessage() {
        Delivery delivery = mailbox.poll();
        if (delivery != null && delivery.isExpired(services.time().nanos())) {
            delivery.reply(Reply.Refused.NOT_HERE);
        } else if (delivery != null) {
            step(() -> instance.handle(delivery));
        }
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

    public boolean isSaving() {
        return instance.turns.isCommitting();
    }

    public void giveUpSaves() {
        instance.giveUpSaves();
    }

    /** Like {@link ChildInstance#end}. */
    public void end(Runnable then) {
        if (!ending.terminates()) {
            after(instance.turns.settled(), instance::end, then);
            return;
        }
        CompletableFuture<Checkpoint> commit = instance.turns.commitTermination();
        Runnable stop = () -> {
            instance.turns.giveUpCommits("the end of the child was not confirmed");
            instance.stop(StopReason.TERMINATED, true);
        };
        after(services.permit().getAsBoolean() ? commit : CommitPolicy.NOTHING_TO_SAVE, stop, then);
    }

    /** Like {@link ChildInstance#captureAndStop}. */
    public void stop(StopReason reason, boolean capture, Consumer<byte @Nullable []> then) {
        after(
                reason != StopReason.FENCED && reason != StopReason.SUPERSEDED
                        ? instance.turns.settled()
                        : CommitPolicy.NOTHING_TO_SAVE,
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

    @Override
    public void runSteps(boolean watched) {}

    @Override
    public boolean anyLeft() {
        return false;
    }
}
