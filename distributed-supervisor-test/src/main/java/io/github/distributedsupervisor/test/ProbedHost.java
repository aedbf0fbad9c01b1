package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.host.ProcessEvents;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import io.github.distributedsupervisor.internal.turn.rules.InstanceEnd;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The host of one child without a cluster. It notes for the test how the child's instances fail and end. */
final class ProbedHost extends ChildHost {

    /** What the last start has thrown, if that is an answer. */
    Reply.@Nullable Failed answerOfStart;

    /** What has ended the last instance. */
    InstanceEnd crash = InstanceEnd.CRASH;

    @Nullable
    StopReason stopReason;

    @Nullable
    Throwable failure;

    private ProbedHost(HostParts parts) {
        super(parts);
    }

    /** The life must have its thread, streams and channel already. */
    static ProbedHost of(ProbedWorld world, ProbedLife life, Function<StoredSpec, InstanceMaker> makers) {
        HandTime time = world.time();
        ProcessServices services = new ProcessServices(
                life.thread,
                time.timer(),
                world.codec(),
                world.settings().sizeLimits(),
                time,
                world.supervisor(),
                () -> ProbedLife.NODE,
                Objects.requireNonNullElse(world.refs(), any -> new ProbedRef(life.channel)),
                error -> {},
                world.name(),
                null,
                () -> true,
                world.calls());
        return new ProbedHost(new HostParts(
                life,
                (node, request) -> CompletableFuture.completedFuture(null),
                (claimed, mailbox) -> new ChildProcess(
                        claimed.name(),
                        claimed.incarnation(),
                        mailbox,
                        services,
                        makers.apply(claimed.spec()),
                        life.streams.invoker(),
                        new ChildThreads(life.thread, task -> {}, false)),
                new ProbedNode(),
                world.events(),
                time,
                time,
                world.settings()));
    }

    @Override
    protected ProcessEvents newOwner(ProcessEvents.Parts shared) {
        return new Events(shared);
    }

    private final class Events extends ProcessEvents {

        Events(Parts shared) {
            super(shared);
        }

        @Override
        public void failedToStart(RunningChild process, Throwable thrown) {
            failure = thrown;
            crash = process.instanceEnd();
            answerOfStart = process.answerOfStart();
            super.failedToStart(process, thrown);
        }

        @Override
        public void ended(RunningChild process, StopReason reason, @Nullable Throwable thrown) {
            stopReason = reason;
            crash = process.instanceEnd();
            failure = thrown == null ? failure : thrown;
            super.ended(process, reason, thrown);
        }

        @Override
        public void stateNotCaptured(RunningChild process, String why) {
            failure = new IllegalStateException("the state cannot be captured: " + why);
        }

        @Override
        public void stateUnreadable(RunningChild process, String why) {
            failure = new IllegalStateException("the state cannot be restored: " + why);
        }
    }
}
