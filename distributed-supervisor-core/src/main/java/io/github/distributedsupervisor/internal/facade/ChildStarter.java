package io.github.distributedsupervisor.internal.facade;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildRef;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.StartResult;
import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import io.github.distributedsupervisor.exception.ChildDeclinedException;
import io.github.distributedsupervisor.exception.ChildStartException;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.exception.UnknownChildTypeException;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.protocol.NodeReply;
import io.github.distributedsupervisor.internal.protocol.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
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
    private final Function<String, @Nullable StoredSpec> specIfHere;
    private final IgnoredArguments ignored;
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
            Function<String, @Nullable StoredSpec> specIfHere,
            Function<String, ChildRef> refs,
            SharedSpace space,
            Duration timeout) {
        this.coordinators = coordinators;
        this.types = types;
        this.specIfHere = specIfHere;
        this.ignored = new IgnoredArguments(types);
        this.refs = refs;
        this.space = space;
        this.starting = space.part();
        this.timeout = timeout;
    }

    /** @param completer completes the future */
    CompletableFuture<ChildRef> start(ChildSpec spec, Executor completer) {
        return start(named(spec), false, coordinators::send, completer);
    }

    /** Returns a reference to the child with this name. Starts the child if there is none. */
    CompletableFuture<ChildRef> getOrStart(ChildSpec spec, Executor completer) {
        String name = spec.name().orElseThrow();
        // a child of this node needs no request; it may end at this moment, but it could also end after a reply
        StoredSpec present = specIfHere.apply(name);
        if (present == null) {
            return start(spec, true, coordinators::send, completer);
        }
        ignored.compare(spec, present);
        return CompletableFuture.completedFuture(refs.apply(name));
    }

    CompletableFuture<List<StartResult>> startAll(Collection<ChildSpec> specs, Executor completer) {
        coordinators.requireOpen();
        List<ChildSpec> named = specs.stream().map(ChildStarter::named).toList();
        StartBatches batches = new StartBatches(coordinators::send);
        return new BulkStart(
                        named,
                        coordinators::partitionOf,
                        spec -> start(spec, false, batches::add, Runnable::run),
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
            ChildSpec spec, boolean orGet, CoordinatorClient.Sender<ChildRequest.Start> remote, Executor completer) {
        ChildRef ref = refs.apply(spec.name().orElseThrow());
        StoredSpec stored = types.stored(spec, ref.name());
        CompletableFuture<ChildRef> started = new CompletableFuture<>();
        int size = stored.arguments().length;
        if (!starting.reserve(size)) {
            throw new MailboxFullException(
                    "the arguments of children that this node is starting, and its messages, take " + space.used()
                            + " of at most " + space.limit() + " bytes, which leaves no room for the " + size
                            + " of child '" + ref.name()
                            + "'; slow down, or raise distributed-supervisor.mailbox.max-memory");
        }
        coordinators
                .ask(new ChildRequest.Start(stored, UUID.randomUUID()), timeout, remote)
                .whenCompleteAsync(
                        (reply, failure) -> {
                            starting.release(size);
                            if (orGet && reply != null && reply.hasOtherArguments()) {
                                ignored.report(spec, ref.name());
                            }
                            answer(spec, ref, orGet, started, reply, failure);
                        },
                        completer);
        return started;
    }

    private static void answer(
            ChildSpec spec,
            ChildRef ref,
            boolean orGet,
            CompletableFuture<ChildRef> started,
            @Nullable NodeReply reply,
            @Nullable Throwable failure) {
        if (reply == null) {
            started.completeExceptionally(Objects.requireNonNull(failure));
            return;
        }
        NodeReply.Status status = reply.status();
        if (status == NodeReply.Status.OK || (orGet && status == NodeReply.Status.TAKEN)) {
            started.complete(ref);
        } else if (status == NodeReply.Status.TAKEN) {
            started.completeExceptionally(new ChildAlreadyStartedException(ref));
        } else if (status == NodeReply.Status.DECLINED) {
            started.completeExceptionally(
                    new ChildDeclinedException("child '" + ref.name() + "' declined to start: " + reply.text()));
        } else {
            started.completeExceptionally(failureOf(spec, ref.name(), reply));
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
