package io.github.distributedsupervisor.internal.coordinator;

import io.github.distributedsupervisor.internal.child.Envelope;
import io.github.distributedsupervisor.internal.child.Reply;
import io.github.distributedsupervisor.internal.cluster.LeaseRelay;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.cluster.QuorumGuard;
import io.github.distributedsupervisor.internal.host.ChildHost;
import io.github.distributedsupervisor.internal.host.UnsavedStates;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import java.util.Objects;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles the messages and requests of other nodes. Answers short requests at once, and passes the others to other
 * threads.
 */
public record RequestHandler(
        ChildHost host,
        Coordinator coordinator,
        Claims claims,
        ActionRunner runner,
        OperatorRequests operators,
        ChildQueries queries,
        UnsavedStates unsaved,
        Consumer<Consumer<NodeReply>> drain,
        Consumer<Consumer<NodeReply>> undrain,
        NodeDirectory directory,
        QuorumGuard guard,
        LeaseRelay relay,
        OpenRequests open)
        implements Receiver {

    private static final Logger LOG = LoggerFactory.getLogger(RequestHandler.class);

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        host.deliver(envelope, replyTo);
    }

    @Override
    public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
        attempt(request, replyTo, () -> {
            if (!answerAtOnce(request, replyTo) && !queries.answer(request, replyTo)) {
                open.run(replyTo, answer -> attempt(request, answer, () -> handle(request, answer)));
            }
        });
    }

    private static void attempt(NodeRequest request, Consumer<NodeReply> replyTo, Runnable action) {
        try {
            action.run();
        } catch (RuntimeException e) {
            LOG.error("request {} failed", request.kind(), e);
            replyTo.accept(NodeReply.RETRY);
        }
    }

    /**
     * Answers requests without which other nodes cannot continue. Nothing may delay these answers, not even a control
     * thread that hangs. Returns false for other requests.
     */
    private boolean answerAtOnce(NodeRequest request, Consumer<NodeReply> replyTo) {
        switch (request.kind()) {
            case START_MANY -> open.runAll(request.starts(), this::control, replyTo);
            case LEASE -> confirmLease(Objects.requireNonNull(request.announcement()), replyTo);
            case RELAY_LEASE -> relay.relay(request, replyTo);
            case BULLETIN -> replyTo.accept(relay.confirm(request));
            case ASK_TAKEOVER -> replyTo.accept(runner.takeover.answer(request));
            case COMPARE -> {
                runner.expect(request.numbers());
                queries.compare(request, reply -> {
                    runner.differs(reply.incarnations());
                    replyTo.accept(reply);
                });
            }
            case ANNOUNCE -> {
                directory.learn(Objects.requireNonNull(request.announcement()));
                replyTo.accept(NodeReply.announced(directory.own()));
            }
            case TERMINATING -> {
                directory.terminating(
                        Objects.requireNonNull(request.announcement()), request.name(), request.statuses());
                replyTo.accept(NodeReply.ok(0));
            }
            default -> {
                return false;
            }
        }
        return true;
    }

    /**
     * Confirms the lease of the sender if it is a member. In any case, learns which nodes the sender counts for a
     * majority.
     */
    private void confirmLease(Announcement sender, Consumer<NodeReply> replyTo) {
        boolean isMember = directory.isMember(sender.node());
        if (isMember) {
            directory.learn(sender);
        } else {
            guard.learn(sender.electorate(), false);
        }
        if (isMember && guard.confirm(sender.node(), sender.state(), directory.members())) {
            replyTo.accept(NodeReply.confirmed(directory.own(), guard.wasConfirmed()));
        } else {
            replyTo.accept(NodeReply.notConfirmed(guard.wasConfirmed()));
        }
    }

    /**
     * Answers OK only after a quorum has confirmed the lease of this node. It may be cut off without knowing it, and
     * then the other side does not know of the change.
     */
    private Consumer<NodeReply> whenConfirmed(Consumer<NodeReply> replyTo) {
        return reply -> {
            if (reply.status() == NodeReply.Status.OK) {
                host.confirmation()
                        .whenCompleteAsync(
                                (confirmed, failure) -> replyTo.accept(failure == null ? reply : NodeReply.RETRY),
                                Runnable::run);
            } else {
                replyTo.accept(reply);
            }
        };
    }

    private void handle(NodeRequest request, Consumer<NodeReply> replyTo) {
        if (request.kind() != NodeRequest.Kind.DRAIN && !guard.holds()) {
            replyTo.accept(NodeReply.RETRY);
            return;
        }
        String name = request.name();
        switch (request.kind()) {
            case START ->
                coordinator.start(
                        Objects.requireNonNull(request.spec()),
                        Objects.requireNonNull(request.id()),
                        whenConfirmed(replyTo));
            case TERMINATE ->
                coordinator.terminate(
                        name,
                        request.id(),
                        request.numbers().getOrDefault(name, 0L),
                        request.number(),
                        whenConfirmed(replyTo));
            case RUN -> coordinator.beginHere(name, request.number(), replyTo);
            case STOP -> host.stops.terminate(name, request.id(), request.number(), replyTo);
            case RELEASE -> runner.releaseHere(name, request.number(), request.node(), replyTo);
            case CLAIM -> claims.claimIfFree(name, request.number(), request.reason(), replyTo);
            case WAKE -> coordinator.wake(name, request.spec(), replyTo);
            case RELEASE_FROM_QUARANTINE ->
                coordinator.releaseFromQuarantine(name, request.id(), whenConfirmed(replyTo));
            case RESTART, MOVE, UNPIN, RUN_NOW, PAUSE, RESUME -> operators.handle(request, whenConfirmed(replyTo));
            case MERGE_STATE ->
                unsaved.tell(
                        name,
                        request.states().get(0),
                        request.states().size() > 1 ? request.states().get(1) : null,
                        replyTo);
            case DRAIN -> drain.accept(replyTo);
            case UNDRAIN -> undrain.accept(replyTo);
            case START_MANY,
                    LEASE,
                    RELAY_LEASE,
                    BULLETIN,
                    ASK_TAKEOVER,
                    COMPARE,
                    ANNOUNCE,
                    TERMINATING,
                    LIST,
                    COUNT,
                    INSPECT,
                    IF_LOST -> throw new IllegalStateException("answered on another thread");
        }
    }
}
