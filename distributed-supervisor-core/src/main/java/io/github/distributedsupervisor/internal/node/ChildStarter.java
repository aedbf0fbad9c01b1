package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.DifferentArgumentsException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.calls.TenantScope;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.Coordinator;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.presence.Presences;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.StartIds;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the coordinators of names to start children. */
final class ChildStarter {

    private final CoordinatorClient coordinators;
    private final ChildTypes types;
    private final TenantScope scope;
    private final Function<TenantScope.Address, String> storedNames;
    private final Function<String, @Nullable StoredSpec> specIfHere;
    private final RecordLookup records;
    private final Function<String, ChildRef> refs;
    private final SharedSpace space;
    private final SharedSpace.Part starting;
    private final Duration timeout;
    private final Executor blocking;
    private final Presences presences;

    /**
     * @param specIfHere returns null unless this node runs a child
     * @param space the memory for messages that this node sends; the arguments of starting children use it too
     */
    ChildStarter(
            CoordinatorClient coordinators,
            ChildTypes types,
            TenantScope scope,
            Function<TenantScope.Address, String> storedNames,
            RecordLookup records,
            Function<String, @Nullable StoredSpec> specIfHere,
            Function<String, ChildRef> refs,
            SharedSpace space,
            Duration timeout,
            Executor blocking,
            Presences presences) {
        this.presences = presences;
        this.blocking = blocking;
        this.coordinators = coordinators;
        this.types = types;
        this.scope = scope;
        this.storedNames = storedNames;
        this.specIfHere = specIfHere;
        this.records = records;
        this.refs = refs;
        this.space = space;
        this.starting = space.part();
        this.timeout = timeout;
    }

    /** @param completer completes the future */
    CompletableFuture<ChildRef> start(ChildSpec spec, Executor completer) {
        ChildSpec named = named(spec);
        return start(named, placeOf(named), coordinators::send, completer);
    }

    /** The name under which a child starts, and for whom. */
    private record Place(@Nullable String tenant, TenantScope.Address address, String name, boolean ensured) {

        UUID newStartId() {
            return ensured ? StartIds.ensured(UUID.randomUUID()) : UUID.randomUUID();
        }
    }

    /** Runs user code on the thread of the caller, and may block during an upgrade. */
    private Place placeOf(ChildSpec spec) {
        String tenant = scope.current();
        TenantScope.Address address = scope.addressOf(spec.name().orElseThrow(), tenant);
        scope.requireStart(tenant, address, spec.type());
        return new Place(tenant, address, storedNames.apply(address), false);
    }

    /** Creates a child that stays if its start fails. Completes with false if the name is taken. */
    CompletableFuture<Boolean> create(ChildSpec spec) {
        Place usual = placeOf(spec);
        return ask(spec, new Place(usual.tenant(), usual.address(), usual.name(), true), coordinators::send)
                .thenApplyAsync(
                        reply -> {
                            if (reply.status() == NodeReply.Status.FAILED) {
                                requireStarted(spec, reply);
                            }
                            return reply.status() != NodeReply.Status.TAKEN;
                        },
                        Runnable::run);
    }

    /** Starts a child unless it exists. Pass the result to {@link #accept}. */
    CompletableFuture<Found> getOrStart(ChildSpec spec) {
        Place place = placeOf(spec);
        String name = place.name();
        // a child of this node needs no request; it may end at this moment, but it could also end after a reply
        StoredSpec present = specIfHere.apply(name);
        if (present != null) {
            return CompletableFuture.completedFuture(new Found(spec, present));
        }
        return ask(spec, place, coordinators::send)
                .thenComposeAsync(
                        reply -> {
                            if (reply.status() != NodeReply.Status.TAKEN) {
                                requireStarted(spec, reply);
                            }
                            return reply.hasOtherArguments()
                                            && !spec.arguments().isEmpty()
                                    ? records.read(name).thenApplyAsync(record -> found(spec, record), Runnable::run)
                                    : CompletableFuture.completedFuture(new Found(spec, null));
                        },
                        Runnable::run);
    }

    /**
     * The child that {@link #getOrStart} has found.
     *
     * @param present null unless its arguments must be compared
     */
    record Found(ChildSpec wanted, @Nullable StoredSpec present) {}

    private static Found found(ChildSpec wanted, @Nullable ChildRecord record) {
        return new Found(wanted, record == null || !record.live() || record.unreadable() ? null : record.spec());
    }

    /** Returns the reference, unless the child has other arguments. Runs user code. */
    ChildRef accept(Found found) {
        String name = found.wanted().name().orElseThrow();
        StoredSpec present = found.present();
        if (present != null
                && !found.wanted().arguments().isEmpty()
                && new SameArguments(types.codec())
                        .contradict(types.stored(found.wanted(), name).arguments(), present.arguments())) {
            throw new DifferentArgumentsException(name);
        }
        return refs.apply(name);
    }

    CompletableFuture<List<StartResult>> startAll(Collection<ChildSpec> specs, Executor completer) {
        coordinators.requireOpen();
        List<ChildSpec> named = specs.stream().map(ChildStarter::named).toList();
        Map<ChildSpec, CompletableFuture<Place>> places =
                new IdentityHashMap<>(); // later batches begin on other threads
        named.forEach(spec -> places.put(spec, CompletableFuture.supplyAsync(() -> placeOf(spec), Runnable::run)));
        StartBatches batches = new StartBatches(coordinators::send);
        return new BulkStart(
                        named,
                        coordinators::partitionOf,
                        spec -> start(spec, placeIn(places, spec), batches::add, Runnable::run),
                        batches::flush,
                        completer,
                        Time.SYSTEM,
                        timeout)
                .run();
    }

    private static Place placeIn(Map<ChildSpec, CompletableFuture<Place>> places, ChildSpec spec) {
        return DefaultSupervisor.join(Objects.requireNonNull(places.get(spec)));
    }

    private static ChildSpec named(ChildSpec spec) {
        return spec.name().isPresent() ? spec : spec.name(UUID.randomUUID().toString());
    }

    private CompletableFuture<ChildRef> start(
            ChildSpec spec, Place place, CoordinatorClient.Sender<ChildRequest.Start> remote, Executor completer) {
        return then(ask(spec, place, remote), completer, reply -> {
            requireStarted(spec, reply);
            return refs.apply(spec.name().orElseThrow());
        });
    }

    /** Unlike {@code thenApplyAsync}, this also fails on the executor, and wraps no exception. */
    static <T> CompletableFuture<ChildRef> then(
            CompletableFuture<T> first, Executor completer, Function<T, ChildRef> next) {
        CompletableFuture<ChildRef> result = new CompletableFuture<>();
        var unused = first.whenCompleteAsync(
                (value, failure) -> {
                    if (failure != null) {
                        result.completeExceptionally(FailureText.unwrapped(failure));
                        return;
                    }
                    try {
                        result.complete(next.apply(value));
                    } catch (Throwable e) { // a codec of the application can throw anything
                        result.completeExceptionally(e);
                    }
                },
                completer);
        return result;
    }

    private CompletableFuture<NodeReply> ask(
            ChildSpec spec, Place place, CoordinatorClient.Sender<ChildRequest.Start> remote) {
        CompletableFuture<?> free = presences.requireUnregistered(place.name());
        // a batch may have left by the time that the name turns out to be free
        return free.isDone() && !free.isCompletedExceptionally()
                ? askCoordinator(spec, place, remote)
                : free.thenComposeAsync(none -> askCoordinator(spec, place, coordinators::send), blocking);
    }

    private CompletableFuture<NodeReply> askCoordinator(
            ChildSpec spec, Place place, CoordinatorClient.Sender<ChildRequest.Start> remote) {
        String name = spec.name().orElseThrow();
        StoredSpec stored = scope.startedBy(place.tenant(), place.address(), types.stored(spec, place.name()));
        if (stored.pin() != null && coordinators.view().endsWithoutNode(stored)) {
            return CompletableFuture.completedFuture(Coordinator.refusalWithoutNode(stored, Time.SYSTEM.epochMillis()));
        }
        int size = stored.arguments().length;
        if (!starting.reserve(size)) {
            throw new MailboxFullException(
                    "the arguments of children that this node is starting, and its messages, take " + space.used()
                            + " of at most " + space.limit() + " bytes, which leaves no room for the " + size
                            + " of child '" + name
                            + "'; slow down, or raise distributed-supervisor.mailbox.max-memory");
        }
        CompletableFuture<NodeReply> asked = coordinators
                .ask(new ChildRequest.Start(stored, place.newStartId(), coordinators.asker()), timeout, remote)
                .whenCompleteAsync((reply, failure) -> starting.release(size), Runnable::run);
        return place.name().equals(place.address().name())
                ? asked
                : asked.thenComposeAsync(reply -> againIfRenamed(spec, place, reply), blocking);
    }

    /** A start under a plain name is declined if names have got their tenants meanwhile. */
    private CompletableFuture<NodeReply> againIfRenamed(ChildSpec spec, Place place, NodeReply reply) {
        ChildFailure failure = reply.status() == NodeReply.Status.FAILED ? reply.failure() : null;
        String name = failure != null && records.isOutage(failure) ? storedNames.apply(place.address()) : place.name();
        return name.equals(place.name())
                ? CompletableFuture.completedFuture(reply)
                : ask(spec, new Place(place.tenant(), place.address(), name, place.ensured()), coordinators::send);
    }

    private void requireStarted(ChildSpec spec, NodeReply reply) {
        String name = spec.name().orElseThrow();
        switch (reply.status()) {
            case OK -> {}
            case TAKEN -> throw new ChildAlreadyStartedException(refs.apply(name));
            case DECLINED ->
                throw new ChildDeclinedException("child '" + name + "' declined to start: " + reply.text());
            default -> throw failureOf(spec, name, reply);
        }
    }

    private static SupervisorException failureOf(ChildSpec spec, String name, NodeReply reply) {
        ChildFailure failure = reply.failure();
        if (failure != null && failure.type().equals(ChildRecord.UNREADABLE)) {
            return new ChildStartException("child '" + name + "' was not started: " + failure.message(), failure);
        }
        // only a refusal has no incarnation; an onStart can throw the same exception
        if (failure != null
                && failure.incarnation() == 0
                && failure.type().equals(NodeUnavailableException.class.getName())) {
            return new NodeUnavailableException("child '" + name + "' was not started: " + failure.message());
        }
        String rest = reply.inQuarantine() ? " and is in quarantine: " : ", and nothing remains of it: ";
        String message = "child '" + name + "' did not start" + rest;
        return failure != null && failure.type().equals(UnknownChildTypeException.class.getName())
                ? new UnknownChildTypeException(spec.type(), message + failure.message())
                : new ChildStartException(message + reply.text(), failure);
    }
}
