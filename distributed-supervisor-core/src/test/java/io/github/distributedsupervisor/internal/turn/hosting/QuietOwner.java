package io.github.distributedsupervisor.internal.turn.hosting;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext.Checkpoint;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Opens each process for messages when it has started, and ignores all other events. */
public class QuietOwner implements ProcessOwner {

    @Override
    public void busy(RunningChild process) {}

    @Override
    public void started(RunningChild process) {
        process.open();
    }

    @Override
    public void failedToStart(RunningChild process, Throwable failure) {}

    @Override
    public void ended(RunningChild process, StopReason reason, @Nullable Throwable failure) {}

    @Override
    public void abandoned(RunningChild process) {}

    @Override
    public CompletableFuture<Checkpoint> save(RunningChild process, ChildChange change, Confirmation confirmation) {
        return CompletableFuture.completedFuture(Checkpoint.IN_CLUSTER);
    }

    @Override
    public Map<String, Long> reminders(RunningChild process) {
        return Map.of();
    }

    @Override
    public void stateNotCaptured(RunningChild process, String why) {}

    @Override
    public void stateUnreadable(RunningChild process, String why) {}

    /** Services without limits, for children that use neither the supervisor nor the node. */
    public static ProcessServices services(
            Executor executor,
            ScheduledExecutorService scheduler,
            Consumer<VirtualMachineError> fatal,
            BooleanSupplier permit) {
        return new ProcessServices(
                executor,
                new Timer(scheduler),
                new PlainCodec(),
                SizeLimits.NONE,
                Time.SYSTEM,
                QuietOwner::none,
                QuietOwner::none,
                name -> none(),
                fatal,
                "",
                null,
                permit,
                CallRules.plain(QuietOwner.class.getClassLoader(), Set.of(), new PlainCodec()));
    }

    /** Gives a process an existing child. */
    public static InstanceMaker maker(Child child) {
        return new InstanceMaker() {
            @Override
            public Child make() {
                return child;
            }

            @Override
            public void dispose(Child disposed) {}
        };
    }

    private static <T> T none() {
        throw new AssertionError("not needed here");
    }

    @Override
    public Reception receptionOf(String name, MessagePolicies policies) {
        throw new UnsupportedOperationException("this owner has no durable messages");
    }

    @Override
    public Transactions transactions() {
        throw new UnsupportedOperationException();
    }

    @Override
    public CompletableFuture<HeldRecord> hold(RunningChild process) {
        throw new UnsupportedOperationException();
    }

    @Override
    public void setBack(RunningChild process, String why) {}

    @Override
    public @Nullable String outage() {
        return null;
    }
}
