package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.calls.ClusterStreams;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.cluster.Authority;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.HostParts;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.LeasePromise;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.github.distributedsupervisor.internal.turn.hosting.InstanceMaker;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.internal.turn.hosting.RunningChild;
import io.github.distributedsupervisor.internal.turn.mailbox.Mailbox;
import io.github.distributedsupervisor.internal.turn.process.ChildProcess;
import io.github.distributedsupervisor.internal.turn.work.Invoker;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The parts that run the children of a node. */
record HostAssembly(
        ChildHost host,
        Streams streams,
        CallRules calls,
        @Nullable Observing observing,
        SharedSpace space,
        ProcessServices ofListeners,
        ProcessServices withoutLease) {

    static HostAssembly of(Foundation base, ClusterAssembly cluster) {
        NodePlan plan = base.plan();
        Settings settings = plan.settings();
        ThreadPools threads = base.threads();
        NodeContext context = cluster.context();
        NodeDirectory directory = context.directory();
        CallRules calls = plan.calls();
        Observing observing = plan.observing();
        SharedSpace space = new SharedSpace(settings.messageMemory());
        Streams streams = new Streams(new Streams.Parts(
                new ClusterStreams(directory, cluster.transport(), threads.timer()),
                plan.codec(),
                ClusterStreams.threads(plan.name(), plan.classLoader()),
                base.time(),
                space,
                settings.maxStreams()));
        base.watch().attach(threads.control());
        base.watch().attach(threads.timer());
        ProcessServices usual = new ProcessServices(
                base.watch().hold(threads.children()),
                threads.timer(),
                plan.codec(),
                settings.sizeLimits(),
                base.time(),
                base.supervisor()::get,
                directory::localNode,
                child -> base.supervisor().get().ref(child),
                error -> base.runtime().get().withdraw(error),
                plan.name(),
                observing,
                context.guard()::holds,
                calls);
        Authority guard = context.guard();
        ProcessServices ofListeners =
                usual.withPermit(() -> guard.holds() && guard.shortLeases().holds());
        Function<ChildRecord, ProcessServices> services =
                record -> LeasePromise.leaseOf(record) == null ? usual : usual.withPermit(guard.permitOf(record));
        ChildHost host = new ChildHost(new HostParts(
                cluster.records(),
                cluster.transport()::control,
                processes(services, streams.invoker(), base.types(), threads, base.watch()),
                base.hostLinks(),
                cluster.events(),
                threads,
                base.time(),
                settings));
        return new HostAssembly(host, streams, calls, observing, space, ofListeners, usual.withPermit(() -> true));
    }

    static ChildThreads sharedThreads(ThreadPools threads, ChildWatch watch) {
        return new ChildThreads(watch.hold(threads.children()), watch.hold(threads.reserve()), false);
    }

    private static BiFunction<ChildRecord, Mailbox, RunningChild> processes(
            Function<ChildRecord, ProcessServices> services,
            Invoker invoker,
            ChildTypes types,
            ThreadPools threads,
            ChildWatch watch) {
        ChildThreads shared = sharedThreads(threads, watch);
        ChildThreads urgent = new ChildThreads(watch.hold(threads.urgentChildren()), task -> {}, true);
        return (record, mailbox) -> {
            InstanceMaker maker = watch.watch(record.name(), record.incarnation(), types.makerOf(record.spec()));
            return new ChildProcess(
                    record.name(),
                    record.incarnation(),
                    mailbox,
                    services.apply(record),
                    maker,
                    invoker,
                    types.isUrgent(record.spec().type()) ? urgent : shared);
        };
    }
}
