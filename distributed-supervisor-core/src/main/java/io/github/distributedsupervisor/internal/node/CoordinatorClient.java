package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.internal.calls.TimeoutCauses;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.Asker;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.support.BackOff;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends requests to the coordinator of a name. Repeats a request until it gets a final reply, for example while the
 * coordinator changes. This is safe, because requests are idempotent.
 */
public final class CoordinatorClient {

    /** Why nothing can start yet, and what to do. */
    public static final String BEFORE_START =
            "no node is ready to take children: this one will be when the application has"
                    + " started, so use the supervisor from an ApplicationRunner on, or define a ChildSpec bean";

    private static final BackOff PAUSES = BackOff.doubling(10, 200);

    private final NodeDirectory directory;
    private final Transport transport;
    private final Timer timer;
    private final TimeoutCauses causes;
    private final BiConsumer<NodeRequest, Consumer<NodeReply>> local;
    private final Set<CompletableFuture<?>> underWay = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    /** Sends a request once to a node. */
    interface Sender<R extends NodeRequest> {
        CompletableFuture<NodeReply> send(String node, R request);
    }

    /** @param local answers the requests that this node sends to itself */
    public CoordinatorClient(
            NodeContext context, BiConsumer<NodeRequest, Consumer<NodeReply>> local, TimeoutCauses causes) {
        this.causes = causes;
        this.directory = context.directory();
        this.transport = context.transport();
        this.timer = context.threads().timer();
        this.local = local;
    }

    /** Sends a request. Completes with the final reply, which is never RETRY, or fails when the time is over. */
    public CompletableFuture<NodeReply> ask(ChildRequest.Named request, Duration timeout) {
        return ask(request, timeout, this::send);
    }

    /** @param remote sends the first attempt, on the calling thread, if the coordinator is another node */
    <R extends ChildRequest.Named> CompletableFuture<NodeReply> ask(R request, Duration timeout, Sender<R> remote) {
        CurrentChild.requireNoTransaction(request.name(), false);
        CompletableFuture<NodeReply> result = untilClosed(new CompletableFuture<>());
        if (!result.isDone()) {
            new Asking<>(request, Time.SYSTEM.millis() + timeout.toMillis(), result).attempt(remote);
        }
        return result;
    }

    /** Makes a future fail when the supervisor is closed, because nothing else may complete it after that. */
    <T> CompletableFuture<T> untilClosed(CompletableFuture<T> future) {
        underWay.add(future);
        future.whenCompleteAsync((value, failure) -> underWay.remove(future), Runnable::run);
        if (closed) {
            future.completeExceptionally(closedFailure());
        }
        return future;
    }

    ClusterView view() {
        return directory.view();
    }

    Asker asker() {
        return directory.asker();
    }

    int partitionOf(String name) {
        return directory.partitions().partitionOf(name);
    }

    /** Throws an exception when the supervisor is closed. */
    void requireOpen() {
        if (closed) {
            throw closedFailure();
        }
    }

    /** The attempts of one request, one after the other. */
    private final class Asking<R extends ChildRequest.Named> {

        private final R request;
        private final long deadline;
        private final CompletableFuture<NodeReply> result;
        private long pause = PAUSES.firstMillis();

        Asking(R request, long deadline, CompletableFuture<NodeReply> result) {
            this.request = request;
            this.deadline = deadline;
            this.result = result;
        }

        /** Passes exceptions to the caller's future, because nobody would notice them on the scheduler's thread. */
        void attempt(Sender<R> remote) {
            if (result.isDone()) {
                return; // the asker has given up
            }
            try {
                directory.requireAccess();
                String node = directory.coordinatorOf(request.name());
                if (node == null) {
                    again(directory.state() == NodeState.ABSENT ? BEFORE_START : "no node is ready to take children");
                    return;
                }
                CompletableFuture<NodeReply> answer =
                        node.equals(directory.self()) ? send(node, request) : remote.send(node, request);
                long left = Math.max(1, deadline - Time.SYSTEM.millis());
                timer.limit(answer, left).whenCompleteAsync(this::answered, CoordinatorClient.this::soon);
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        }

        private void answered(@Nullable NodeReply reply, @Nullable Throwable failure) {
            if (reply != null && reply.status() != NodeReply.Status.RETRY) {
                result.complete(reply);
            } else if (failure instanceof OutcomeUnknownException) {
                result.completeExceptionally(failure);
            } else {
                again(failure == null ? "it is changing" : failure + causes.ofThreads(request.name()));
            }
        }

        private void again(String why) {
            if (Time.SYSTEM.millis() + pause >= deadline) {
                result.completeExceptionally(tooLate(request.kind() + " of child '" + request.name() + "'", why));
                return;
            }
            Duration delay = Duration.ofMillis(pause);
            pause = PAUSES.after(pause);
            timer.after(
                    delay,
                    () -> attempt(CoordinatorClient.this::send),
                    () -> result.completeExceptionally(closedFailure()));
        }
    }

    /** Sends a request once to a node, which may be this one. */
    CompletableFuture<NodeReply> send(String node, NodeRequest request) {
        if (!node.equals(directory.self())) {
            return transport.control(node, request);
        }
        CompletableFuture<NodeReply> answer = new CompletableFuture<>();
        local.accept(request, answer::complete);
        return answer;
    }

    /** Does not use the control thread, so that a request ends in time even when that thread hangs. */
    private void soon(Runnable step) {
        try {
            timer.execute(step);
        } catch (RejectedExecutionException e) {
            step.run(); // closed
        }
    }

    ChildUnavailableException tooLate(String request, @Nullable String why) {
        String noHost = causes.whyNoHost();
        String shortage = noHost != null ? noHost : directory.shortage();
        return new ChildUnavailableException(
                request + " was not answered in time (" + (shortage == null ? why : shortage)
                        + "); it may still happen, look it up before you repeat it" + causes.ofCluster());
    }

    /** Fails all requests that still wait for a reply. */
    void close() {
        closed = true;
        underWay.forEach(result -> result.completeExceptionally(closedFailure()));
    }

    private static IllegalStateException closedFailure() {
        return new IllegalStateException("the supervisor is closed; what was asked for last may still happen");
    }
}
