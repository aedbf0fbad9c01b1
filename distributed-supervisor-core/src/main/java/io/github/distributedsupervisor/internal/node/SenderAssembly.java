package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.RequestThreads;
import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.calls.Bottlenecks;
import io.github.distributedsupervisor.internal.calls.CallerTransactions;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.ClusterTopics;
import io.github.distributedsupervisor.internal.calls.Messenger;
import io.github.distributedsupervisor.internal.calls.RegisteredWhereabouts;
import io.github.distributedsupervisor.internal.calls.RegistryWhereabouts;
import io.github.distributedsupervisor.internal.calls.RequestLimit;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.TimeoutCauses;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.delivery.Borrower;
import io.github.distributedsupervisor.internal.delivery.MessageSender;
import io.github.distributedsupervisor.internal.delivery.PostOffice;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.topics.Topics;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The parts that send calls and durable messages to children. */
record SenderAssembly(
        Messenger messenger,
        Topics topics,
        MessageSender.@Nullable Parts messages,
        HostList hostList,
        Bottlenecks bottlenecks,
        TimeoutCauses causes) {

    static SenderAssembly of(
            Foundation base, ClusterAssembly cluster, HostAssembly children, PresenceAssembly presence) {
        NodePlan plan = base.plan();
        Settings settings = plan.settings();
        ClusterDatabase database = plan.database();
        ThreadPools threads = base.threads();
        NodeContext context = cluster.context();
        NodeDirectory directory = context.directory();
        ChildHost host = children.host();
        TenantScope scope = new TenantScope(base.types(), children.calls().contexts(), separatedBy(directory));
        RegistryWhereabouts ofChildren = new RegistryWhereabouts(
                directory,
                cluster.records(),
                host,
                base.types(),
                // a client, or a node that has left, needs no lease to ask the coordinators
                () -> context.guard().isCutOff() && !base.node().get().onlySends(),
                () -> base.node().get().onlySends() ? CompletableFuture.completedFuture(null) : host.confirmation(),
                (child, creates) -> base.supervisor().get().wake(child, creates),
                (child, creates, called) -> base.links().parts.get().direct().wake(child, creates, called),
                context.leases().shortLeases(),
                threads.timer(),
                scope.tenants(),
                threads.callbacks());
        RegisteredWhereabouts whereabouts = new RegisteredWhereabouts(
                presence.presences(),
                ofChildren,
                cluster.records(),
                presence.links()::whyNoRecords,
                name -> base.types().startsOnDemand(name) || scope.separates(MessageTable.typeOf(name)),
                threads.timer());
        BiConsumer<Envelope, Consumer<Reply>> mailboxes = presence.before(host::deliver);
        Channels channels = base.channels()
                .set(new Channels(
                        directory::self,
                        whereabouts,
                        (to, envelope, replyTo) -> children.streams().transmit(to, envelope, replyTo, mailboxes),
                        base.time(),
                        threads.timer(),
                        new Channels.Capacity(settings.mailboxCapacity(), settings.maxInFlight(), children.space()),
                        new RequestLimit(
                                database != null ? database.requestThreads() : RequestThreads.NONE,
                                base.types()::isSequential)));
        HostList hostList = new HostList(settings.nodes(), directory);
        Bottlenecks bottlenecks = new Bottlenecks(directory, base.time());
        CallerTransactions callers = new CallerTransactions(ThreadTransaction.load(), base.types(), type -> {
            ClusterView view = directory.view();
            return view.members().stream().anyMatch(node -> view.hasType(node, type));
        });
        TimeoutCauses causes = new TimeoutCauses(
                host,
                settings.childThreads(),
                threads::childrenWait,
                () -> hostList.whyNoHost(base.runtime().get().hasJoined()),
                bottlenecks,
                base.time());
        Messenger messenger = new Messenger(
                channels,
                children.streams(),
                plan.codec(),
                settings.sizeLimits(),
                base.time(),
                threads.callbacks(),
                children.observing(),
                children.calls(),
                causes,
                callers,
                scope);
        MessageSender.Parts messages = plan.messages()
                .map(table -> new MessageSender.Parts(
                        context,
                        base.types(),
                        host,
                        scope,
                        children.observing(),
                        table,
                        new PostOffice(context, table, channels, host, base.types()),
                        new Borrower(
                                context,
                                base.types(),
                                host,
                                children.ofListeners(),
                                base.watch().hold(threads.urgentChildren()))))
                .orElse(null);
        Optional<PostOffice> office = Optional.ofNullable(messages).map(MessageSender.Parts::office);
        office.ifPresent(base.links()::follow);
        if (messages != null) {
            base.links().follow(messages.borrower());
            host.onClose(messages.borrower()::close);
        }
        Topics topics = new Topics(new Topics.Parts(
                new ClusterTopics(context),
                plan.codec(),
                children.calls().contexts(),
                callers.thread(),
                ClusterTopics.threads(plan.name(), plan.classLoader()),
                base.time(),
                settings));
        return new SenderAssembly(messenger, topics, messages, hostList, bottlenecks, causes);
    }

    /** Remembers each type, because its nodes may all be restarting when a call begins. */
    private static Predicate<String> separatedBy(NodeDirectory directory) {
        Set<String> seen = ConcurrentHashMap.newKeySet();
        return type -> {
            if (!seen.contains(type)
                    && directory.others().stream().anyMatch(node -> node.hasType(TenantNames.prefixOf(type)))) {
                seen.add(type);
            }
            return seen.contains(type);
        };
    }

    /** The part of {@link #sweep} that a client needs. */
    void sweepAsClient() {
        messenger.droppedCasts.summarize();
        if (messages != null) {
            messages.office().sweep.readPauses();
        }
    }

    /** Does their regular work. Does not block. */
    void sweep() {
        causes.watchThreads();
        messenger.droppedCasts.summarize();
        if (messages != null) {
            messages.office().sweep.begin();
        }
    }
}
