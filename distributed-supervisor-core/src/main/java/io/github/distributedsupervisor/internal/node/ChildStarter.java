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
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.calls.Ownership;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.placement.SameArguments;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Asks the coordinators of names to start children. */
final class ChildStarter {

    private final CoordinatorClient coordinators;
    private final ChildTypes types;
    private final Ownership ownership;
    private final Function<String, @Nullable StoredSpec> specIfHere;
    private final RecordLookup records;
    private final Function<String, ChildRef> refs;
    private final SharedSpace space;
    private final SharedSpace.Part starting;
    private final Duration timeout;

    /**
     * @param specIfHere returns null unless this node runs a child
     * @param space the memory for messages that this node sends; the arguments of starting children use it too
     */
    ChildStarter(
            CoordinatorClient coordinators,
            ChildTypes types,
            Ownership ownership,
            RecordLookup records,
            Function<String, @Nullable StoredSpec> specIfHere,
            Function<String, ChildRef> refs,
            SharedSpace space,
            Duration timeout) {
        this.coordinators = coordinators;
        this.types = types;
        this.ownership = ownership;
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
        return start(named, ownership.creatorOf(List.of(named)), coordinators::send, completer);
    }

    /** Starts a child unless it exists. Pass the result to {@link #accept}. */
    CompletableFuture<Found> getOrStart(ChildSpec spec) {
        String name = spec.name().orElseThrow();
        // a child of this node needs no request; it may end at this moment, but it could also end after a reply
        StoredSpec present = specIfHere.apply(name);
        if (present != null) {
            return CompletableFuture.completedFuture(new Found(spec, present));
        }
        return ask(spec, ownership.creatorOf(List.of(spec)), coordinators::send)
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
        String tenant = ownership.creatorOf(named); // later batches begin on other threads
        StartBatches batches = new StartBatches(coordinators::send);
        return new BulkStart(
                        named,
                        coordinators::partitionOf,
                        spec -> start(spec, tenant, batches::add, Runnable::run),
                        batches::flush,
                        completer,
                        Time.SYSTEM,
                        timeout)
                .run();
    }

    private static ChildSpec named(ChildSpec spec) {
        return spec.name().isPresent() ? spec : spec.name(UUID.randomUUID().toString());
    }

    private CompletableFuture<ChildRef> start(
            ChildSpec spec,
            @Nullable String tenant,
            CoordinatorClient.Sender<ChildRequest.Start> remote,
            Executor completer) {
        return then(ask(spec, tenant, remote), completer, reply -> {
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
            ChildSpec spec, @Nullable String tenant, CoordinatorClient.Sender<ChildRequest.Start> remote) {
        String name = spec.name().orElseThrow();
        StoredSpec stored = Ownership.createdBy(tenant, types.stored(spec, name), types);
        int size = stored.arguments().length;
        if (!starting.reserve(size)) {
            throw new MailboxFullException(
                    "the arguments of children that this node is starting, and its messages, take " + space.used()
                            + " of at most " + space.limit() + " bytes, which leaves no room for the " + size
                            + " of child '" + name
                            + "'; slow down, or raise distributed-supervisor.mailbox.max-memory");
        }
        return coordinators
                .ask(new ChildRequest.Start(stored, UUID.randomUUID()), timeout, remote)
                .whenCompleteAsync((reply, failure) -> starting.release(size), Runnable::run);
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

    private static ChildStartException failureOf(ChildSpec spec, String name, NodeReply reply) {
        ChildFailure failure = reply.failure();
        if (failure != null && failure.type().equals(ChildRecord.UNREADABLE)) {
            return new ChildStartException("child '" + name + "' was not started: " + failure.message(), failure);
        }
        String rest = reply.inQuarantine() ? " and is in quarantine: " : ", and nothing remains of it: ";
        String message = "child '" + name + "' did not start" + rest;
        return failure != null && failure.type().equals(UnknownChildTypeException.class.getName())
                ? new UnknownChildTypeException(spec.type(), message + failure.message())
                : new ChildStartException(message + reply.text(), failure);
    }
}
