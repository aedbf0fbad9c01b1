package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.ThreadTransaction;
import io.github.distributedsupervisor.internal.bridge.Transactions;
import io.github.distributedsupervisor.internal.calls.CallerTransactions;
import io.github.distributedsupervisor.internal.calls.content.CallerContexts;
import io.github.distributedsupervisor.internal.calls.content.Tenants;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.host.FailureReports;
import io.github.distributedsupervisor.internal.host.HostedChild;
import io.github.distributedsupervisor.internal.node.NodePlan;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.topics.Topics;
import io.github.distributedsupervisor.test.internal.caller.CallerState;
import io.github.distributedsupervisor.test.internal.probe.CallingThreads;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import io.github.distributedsupervisor.test.internal.transactions.MemoryMessages;
import io.github.distributedsupervisor.test.internal.transactions.MessageRows;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Stands for the node of a supervisor without a cluster. It outlasts the tests, and each test gets new children, messages and time. */
final class LocalNode implements LocalSending {

    final CallingThreads threads;
    final NodePlan plan;
    final CallerTransactions callers;
    final LocalPresence presence;
    final Topics topics;

    /** Calls the subscribers of topics. Like those of beans, it outlasts the tests. */
    final TestThread subscribers;

    final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    private final Application application;
    private final ChildTypes types;
    private final EventDispatcher events;
    private final MemoryMessages table;
    private final Supplier<DistributedSupervisor> supervisor;
    private @Nullable LocalDelivery current;
    private @Nullable Fixture fixture;

    /** A committed message, with the context of its sender. */
    record Sent(SentMessage message, Map<String, String> headers) {

        boolean isFor(String text, Tenants tenants) {
            String tenant = tenants.in(headers);
            return tenant != null && text.equals(tenants.findText(tenant));
        }
    }

    /** What the set-up of a test has left. It is only copied, so several tests can begin with it. */
    private record Fixture(HandTime time, List<ChildRecord> children, MessageRows messages) {}

    /**
     * @param ofTurns may change until the application has started
     * @param ofSenders the transactions with which this thread would commit a message
     */
    record Application(
            Supplier<Transactions> ofTurns,
            Supplier<Transactions> ofSenders,
            MessagePolicies policies,
            CallerState caller) {}

    LocalNode(
            NodePlan plan,
            CallingThreads threads,
            Application application,
            Supplier<DistributedSupervisor> supervisor) {
        Settings settings = plan.settings();
        this.plan = plan;
        this.threads = threads;
        this.application = application;
        this.supervisor = supervisor;
        this.types = new ChildTypes(
                plan.factories(), plan.onDemand(), plan.codec(), settings.sizeLimits(), settings.restartIntensity());
        this.events = new EventDispatcher(plan.listeners(), task -> {
            Thread thread =
                    new Thread(null, task, "distributed-supervisor-listener", 0, /* inheritThreadLocals= */ false);
            thread.setDaemon(true);
            return thread;
        });
        Supplier<MessageRows> rows = () -> delivery().rows();
        // each batch has one message, because an entity is restored only between batches
        this.table = new MemoryMessages(rows, application.ofSenders(), application.policies(), null, 1);
        this.callers = new CallerTransactions(ThreadTransaction.load(), types, type -> false);
        this.presence = new LocalPresence(this, events, supervisor);
        this.subscribers = threads.newThread(() -> {});
        this.topics = new Topics(new Topics.Parts(
                Topics.Nodes.ALONE,
                plan.codec(),
                plan.calls().contexts(),
                callers.thread(),
                subscribers,
                Time.SYSTEM,
                settings));
    }

    synchronized LocalDelivery delivery() {
        if (current == null) {
            Fixture first = fixture();
            ProbedWorld world = new ProbedWorld(
                    plan.name(),
                    first.time().copy(),
                    new Agenda(),
                    new Roster(),
                    threads::newThread,
                    plan.codec(),
                    plan.calls(),
                    settings(),
                    application.ofTurns(),
                    table,
                    events,
                    supervisor,
                    supervisor.get()::ref,
                    this::ended);
            current = new LocalDelivery(
                    new LocalChildren(world, types, first.children(), presence::runAll),
                    types,
                    first.messages().copy(),
                    new FailureReports(LogText.logger(LocalDelivery.class), world.time(), events));
        }
        return current;
    }

    LocalChildren children() {
        return delivery().children();
    }

    /** Empty while the test has not used the supervisor. */
    synchronized Optional<LocalChildren> used() {
        return Optional.ofNullable(current).map(LocalDelivery::children);
    }

    /** Returns the time of the children without starting them, because a bean may ask while it is created. */
    synchronized Instant now() {
        return Instant.ofEpochMilli((current == null ? fixture().time() : time()).epochMillis());
    }

    private synchronized Fixture fixture() {
        if (fixture == null) {
            HandTime time = new HandTime(System.currentTimeMillis(), threads::beforeTurns);
            fixture = new Fixture(time, List.of(), new MessageRows(this::note));
        }
        return fixture;
    }

    /** Stops the children, and returns an action that brings back their states, the messages and the time. */
    Runnable mark() {
        Fixture marked = used().map(children -> new Fixture(
                        children.world.time(),
                        children.handOver(),
                        delivery().rows().copy()))
                .orElse(fixture);
        resetTo(marked);
        Runnable registrations = presence.mark();
        return () -> {
            resetTo(marked);
            registrations.run();
        };
    }

    void reset() {
        resetTo(null);
        presence.reset();
    }

    private void resetTo(@Nullable Fixture next) {
        try {
            used().ifPresent(LocalChildren::stopAll);
        } finally {
            sent.clear();
            synchronized (this) {
                current = null;
                fixture = next;
            }
        }
    }

    private void note(MessageTable.NewMessage message) {
        if (types.listenerOf(MessageTable.typeOf(message.receiver())) == null) {
            sent.add(new Sent(describe(message), LocalSending.contentOf(message).headers()));
        }
    }

    private void ended(ChildRecord child) {
        if (child.followsRow()) {
            delivery().ended(child);
        }
    }

    @Override
    public ChildTypes types() {
        return types;
    }

    @Override
    public CallerContexts contexts() {
        return plan.calls().contexts();
    }

    @Override
    public MessageTable table() {
        return table;
    }

    @Override
    public Settings settings() {
        return plan.settings();
    }

    @Override
    public Time time() {
        return children().world.time();
    }

    @Override
    public @Nullable HostedChild find(String child) {
        return children().find(child).map(life -> life.host.find(child)).orElse(null);
    }
}
