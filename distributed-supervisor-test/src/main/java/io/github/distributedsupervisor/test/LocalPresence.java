package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Registration;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.linked.LinkParts;
import io.github.distributedsupervisor.internal.node.ChildNames;
import io.github.distributedsupervisor.internal.node.NodePlan;
import io.github.distributedsupervisor.internal.presence.OldNodes;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.presence.Tracker;
import io.github.distributedsupervisor.internal.presence.WorkerEvents;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.EventDispatcher;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildThreads;
import io.github.distributedsupervisor.internal.turn.hosting.ProcessServices;
import io.github.distributedsupervisor.test.internal.probe.HandTime;
import io.github.distributedsupervisor.test.internal.probe.TestThread;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The registrations, watches and linked children of a supervisor without a cluster. Like the beans that use them, it outlasts the tests. */
final class LocalPresence implements Tracker.Cluster, Tracker.Children {

    private static final Duration NEVER = Duration.ofDays(36_500);

    final Presences presences;
    final Streams streams;
    final LinkParts links;
    private final LocalNode node;

    /** Each task has its own, because one registered object may wait for another. */
    private final Queue<TestThread> waiting = new ConcurrentLinkedQueue<>();

    private final AtomicLong sessions = new AtomicLong();

    /** Guarded by this object. */
    private final List<Registration> made = new ArrayList<>();

    /** How many registrations the start of the application has made; negative until it has ended. */
    private int ofStart = -1;

    LocalPresence(LocalNode node, EventDispatcher events, Supplier<DistributedSupervisor> supervisor) {
        this.node = node;
        NodePlan plan = node.plan;
        HandTime still = new HandTime(); // no time passes for registered objects, so their limits never end a test
        TestThread steps = new TestThread();
        Executor inOrder = task -> node.threads.beforeTurns(() -> {
            synchronized (steps) {
                steps.execute(task);
                steps.runAll();
            }
        });
        Tracker tracker = new Tracker(
                new Tracker.Parts(this, OldNodes.Listings.NONE, this, inOrder, Time.SYSTEM, ProbedLife.NODE.name()));
        events.tellAtOnce(new WorkerEvents(tracker, WorkerEvents.workerTypesIn(plan.factories())));
        this.streams = ProbedStreams.of(plan.codec(), this::execute, still);
        ProcessServices services = new ProcessServices(
                this::execute,
                still.timer(),
                plan.codec(),
                plan.settings().sizeLimits(),
                still,
                supervisor,
                () -> ProbedLife.NODE,
                name -> supervisor.get().ref(name),
                error -> {},
                plan.name(),
                null,
                () -> true,
                plan.calls());
        this.presences = new Presences(
                tracker,
                new Presences.Calls(
                        services, streams.invoker(), plan.settings().mailboxCapacity(), SharedSpace.ENDLESS),
                new ChildNames(node.types(), type -> false),
                this::execute);
        this.links = new LinkParts(
                tracker,
                node.types(),
                new ChildThreads(this::execute, task -> {}, false),
                streams.invoker(),
                SharedSpace.ENDLESS,
                events,
                plan.settings(),
                this::runAll);
    }

    private void execute(Runnable task) {
        AtomicReference<TestThread> thread = new AtomicReference<>();
        thread.set(node.threads.newThread(() -> waiting.add(thread.get())));
        Objects.requireNonNull(thread.get()).execute(task);
    }

    /** Runs the registered objects, the linked children and the listeners. A turn that only sends leaves them for later. */
    void runAll() {
        node.threads.run(() -> {
            for (TestThread next = waiting.poll(); next != null; next = waiting.poll()) {
                next.runAll();
                if (next.canRun()) {
                    waiting.add(next);
                    return;
                }
            }
        });
    }

    <T> CompletableFuture<Registration> register(String name, Class<T> api, T object) {
        CompletableFuture<Registration> registration =
                node.threads.get(() -> presences.register(name, api, object, Runnable::run));
        var unused = registration.thenAcceptAsync(this::note, Runnable::run);
        return registration;
    }

    private synchronized void note(Registration registration) {
        made.add(registration);
    }

    /** Returns an action that closes the registrations that are made from now on. */
    synchronized Runnable mark() {
        int kept = made.size();
        return () -> closeAllBut(kept);
    }

    /** Closes the registrations of the tests. The first call ends the start of the application. */
    void reset() {
        int kept;
        synchronized (this) {
            ofStart = ofStart < 0 ? made.size() : ofStart;
            kept = ofStart;
        }
        closeAllBut(kept);
    }

    private void closeAllBut(int kept) {
        List<Registration> ended;
        synchronized (this) {
            List<Registration> later = made.subList(Math.min(kept, made.size()), made.size());
            ended = List.copyOf(later);
            later.clear();
        }
        ended.forEach(Registration::close);
    }

    /** The stored name of the registration that a message with these headers reaches; null for none. */
    @Nullable
    String nameFor(TenantScope.Address address, Map<String, String> headers) {
        if (presences.tracker().holderOf(address.name()) != null) {
            return address.name();
        }
        String tenant = node.contexts().tenants().in(headers);
        return tenant == null ? null : presences.nameFor(address.name(), tenant);
    }

    void deliver(
            String name, Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        byte[] bytes = node.settings()
                .sizeLimits()
                .checkMessage("the message", name, node.plan.codec().encode(message));
        Envelope envelope = new Envelope(
                name,
                kind,
                Payload.ofBytes(bytes),
                NEVER.toMillis(),
                CurrentChild.waiting(),
                ProbedStreams.NODE,
                sessions.incrementAndGet(),
                0,
                headers);
        streams.transmit(
                ProbedStreams.NODE,
                envelope,
                replyTo,
                (sent, to) -> presences.deliver(sent, to, (none, nobody) -> nobody.accept(Reply.Refused.NOT_HERE)));
        runAll();
    }

    // ---- a cluster of one node

    @Override
    public String self() {
        return ProbedLife.NODE.id();
    }

    @Override
    public Collection<String> others() {
        return List.of();
    }

    @Override
    public boolean isMember(String member) {
        return false;
    }

    @Override
    public void send(String member, Envelope envelope, Consumer<Reply> replyTo) {
        replyTo.accept(Reply.Refused.NOT_HERE);
    }

    @Override
    public int largestMessage() {
        return Integer.MAX_VALUE;
    }

    @Override
    public void later(long millis, Runnable action) {} // nothing is lost here, so nothing has to be repeated

    @Override
    public CompletableFuture<Boolean> exists(String name) {
        return CompletableFuture.completedFuture(node.children().find(name).isPresent());
    }

    @Override
    public boolean isHere(String name) {
        return true;
    }
}
