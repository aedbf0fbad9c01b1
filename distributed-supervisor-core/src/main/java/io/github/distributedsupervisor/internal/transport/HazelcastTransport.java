package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.cluster.Address;
import com.hazelcast.cluster.Member;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import com.hazelcast.spi.exception.CallerNotMemberException;
import com.hazelcast.spi.exception.PartitionMigratingException;
import com.hazelcast.spi.exception.TargetNotMemberException;
import com.hazelcast.spi.exception.WrongTargetException;
import com.hazelcast.spi.impl.InternalCompletableFuture;
import com.hazelcast.spi.impl.NodeEngine;
import com.hazelcast.spi.impl.operationservice.Operation;
import io.github.distributedsupervisor.exception.OutcomeUnknownException;
import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.RecordStoreException;
import io.github.distributedsupervisor.internal.records.RegistrySerialization;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Sends messages and requests as Hazelcast operations. The messages for a node share operations through its {@link
 * Outbox}. Operations that must stay in order use the same partition id, because Hazelcast then runs them on the same
 * thread of the receiving node. The partition itself is not used.
 */
public final class HazelcastTransport implements Transport {

    private static final Logger LOG = LogText.logger(HazelcastTransport.class);

    private static final long LAST_REPLIES_MILLIS = 1_000;

    private final NodeEngine nodeEngine;
    private final MessagingService service;
    private final String supervisor;
    private final MessageCodec codec;
    private final SizeLimits limits;
    private final int partitionCount;
    private final Set<UUID> foreign = ConcurrentHashMap.newKeySet();
    private final ConcurrentMap<String, Outbox> outboxes = new ConcurrentHashMap<>();
    private final Timer timer;

    public HazelcastTransport(
            HazelcastInstance hazelcast, String supervisor, MessageCodec codec, SizeLimits limits, Timer timer) {
        this.timer = timer;
        this.nodeEngine = Util.getNodeEngine(hazelcast);
        this.service = nodeEngine.getService(MessagingService.NAME);
        this.supervisor = supervisor;
        this.codec = codec;
        this.limits = limits;
        this.partitionCount = nodeEngine.getPartitionService().getPartitionCount();
    }

    @Override
    public void attach(Receiver receiver) {

        service.attach(supervisor, receiver, codec, limits);
    }

    /** Lets the streams see each message before the receiver does. */
    public record ThroughStreams(Streams streams, Receiver next) implements Receiver {
        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
            streams.receive(envelope, replyTo, next::deliver);
        }

        @Override
        public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
            next.control(request, replyTo);
        }

        @Override
        public boolean isOnActiveSide() {
            return next.isOnActiveSide();
        }
    }

    @Override
    public void detach() {
        service.detach(supervisor);
        long end = Time.SYSTEM.millis() + LAST_REPLIES_MILLIS;
        try {
            while (service.inboxes.haveRepliesToFetch() && nodeEngine.isRunning() && Time.SYSTEM.millis() < end) {
                Thread.sleep(5);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void deliver(String node, Envelope envelope, Consumer<Reply> replyTo) {
        Member member = member(node);
        if (member == null) {
            replyTo.accept(Reply.Refused.NOT_HERE);
            return;
        }
        byte[] bytes = envelope.payload().bytes(codec);
        if (envelope.kind() != Envelope.Kind.STREAM_SIGNAL) { // each message in the frame of topics is checked already
            limits.checkMessage("a message", envelope.name(), bytes);
        }
        outboxOf(node).send(envelope.with(Payload.ofBytes(bytes)), replyTo);
    }

    private Outbox outboxOf(String node) {
        Outbox known = outboxes.get(node);
        if (known != null) {
            return known;
        }
        outboxes.keySet().removeIf(other -> member(other) == null); // their open messages end by themselves
        return outboxes.computeIfAbsent(
                node,
                each -> new Outbox(UUID.randomUUID().getLeastSignificantBits(), new LineTo(each, timer), Time.SYSTEM));
    }

    private final class LineTo implements Outbox.Line {

        private final String node;
        private final Timer timer;

        LineTo(String node, Timer timer) {
            this.timer = timer;
            this.node = node;
        }

        @Override
        public void send(Batch<Envelope> batch, Consumer<List<NumberedReply>> responded, Consumer<Reply> failed) {
            InternalCompletableFuture<BatchOperation.Replies> future;
            try {
                Member member = member(node);
                if (member == null) {
                    failed.accept(Reply.Refused.NOT_HERE);
                    return;
                }
                Operation operation = new BatchOperation(supervisor, batch);
                future = invoke(
                        operation.setPartitionId(Math.floorMod(batch.outbox(), partitionCount)), member.getAddress());
            } catch (RuntimeException | OutOfMemoryError e) { // otherwise the outbox would never send again
                failed.accept(replyFor(e));
                return;
            }
            future.whenCompleteAsync(
                    (replies, failure) -> {
                        if (failure == null) {
                            responded.accept(replies.all);
                        } else {
                            failed.accept(replyFor(failure));
                        }
                    },
                    Runnable::run);
        }

        @Override
        public void later(long millis, Runnable action) {
            timer.after(millis, action);
        }
    }

    private static Reply replyFor(Throwable failure) {
        boolean certainlyNotExecuted = failure instanceof TargetNotMemberException
                || failure instanceof WrongTargetException
                || failure instanceof PartitionMigratingException
                || failure instanceof CallerNotMemberException
                || failure instanceof HazelcastSerializationException;
        return certainlyNotExecuted ? Reply.Refused.NOT_HERE : new Reply.Lost(FailureText.summaryOf(failure));
    }

    @Override
    public CompletableFuture<NodeReply> control(String node, NodeRequest request) {
        CompletableFuture<NodeReply> result = new CompletableFuture<>();
        Member member = member(node);
        if (member == null) {
            result.completeExceptionally(new SupervisorException("node " + node + " is not a member of the cluster"));
            return result;
        }
        InternalCompletableFuture<WireNodeReply> future =
                invoke(new NodeRequestOperation(supervisor, request), member.getAddress());
        future.whenCompleteAsync(
                (reply, failure) -> {
                    if (failure == null && reply.reply().status() == NodeReply.Status.NOT_UNDERSTOOD) {
                        result.completeExceptionally(new OutcomeUnknownException(
                                request.kind() + " was sent to node " + node + ", which runs another version: "
                                        + reply.reply().text() + "; run the same version on all nodes",
                                null));
                    } else if (failure == null) {
                        result.complete(reply.reply());
                    } else if (RegistrySerialization.isOfForeignMember(failure)) {
                        warnOfForeign(member);
                        result.complete(NodeReply.NONE);
                    } else {
                        result.completeExceptionally(failure);
                    }
                },
                Runnable::run);
        return result;
    }

    /**
     * Warns once about a member without this library, which owns records that it cannot change. Refusing such a cluster
     * would not help, because the member may join later. Ignores lite members, because they keep no records.
     */
    private void warnOfForeign(Member member) {
        if (!member.isLiteMember() && foreign.add(member.getUuid())) {
            LOG.warn(RecordStoreException.foreign(member));
        }
    }

    private <T> InternalCompletableFuture<T> invoke(Operation operation, Address address) {
        return nodeEngine
                .getOperationService()
                .createInvocationBuilder(MessagingService.NAME, operation, address)
                .setAsync()
                .invoke();
    }

    private @Nullable Member member(String node) {
        return nodeEngine.getClusterService().getMember(NodeIds.parse(node));
    }
}
