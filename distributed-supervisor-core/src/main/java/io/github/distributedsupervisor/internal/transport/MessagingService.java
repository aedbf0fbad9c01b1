package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.internal.services.GracefulShutdownAwareService;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException;
import io.github.distributedsupervisor.exception.UnfitHazelcastException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FailureText;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Passes messages and requests to the supervisors on this Hazelcast member. There is one instance in each member. */
final class MessagingService implements GracefulShutdownAwareService {

    static final String NAME = "io.github.distributedsupervisor";

    /** They outlive a supervisor, so that its last replies can still be fetched. */
    final Inboxes inboxes = new Inboxes(Time.SYSTEM, MessagingService::later);

    final Farewells farewells;

    private final ConcurrentMap<String, Attached> supervisors = new ConcurrentHashMap<>();

    /** Without a supervisor, this member may be in a cluster whose other members do not have this library. */
    private volatile boolean wasUsed;

    /**
     * @param asked the requests without an answer yet
     */
    private record Attached(
            Receiver receiver, MessageCodec codec, SizeLimits limits, Set<CompletableFuture<NodeReply>> asked) {}

    MessagingService(Farewells farewells) {
        this.farewells = farewells;
    }

    @Override
    public boolean onShutdown(long timeout, TimeUnit unit) {
        if (wasUsed) {
            farewells.say();
        }
        return true;
    }

    private static void later(long millis, Runnable action) {
        CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(action);
    }

    void attach(String supervisor, Receiver receiver, MessageCodec codec, SizeLimits limits) {
        wasUsed = true;
        if (supervisors.putIfAbsent(supervisor, new Attached(receiver, codec, limits, ConcurrentHashMap.newKeySet()))
                != null) {
            throw new UnfitHazelcastException(
                    Reason.NAME_IN_USE,
                    "a supervisor named '" + supervisor
                            + "' already runs on this Hazelcast member; give this one another name");
        }
    }

    void detach(String supervisor) {
        Attached attached = supervisors.remove(supervisor);
        if (attached != null) { // otherwise the callers would wait for answers that never come
            attached.asked().forEach(answer -> answer.complete(NodeReply.RETRY));
        }
    }

    /** Passes a request to a supervisor. The future completes at the latest when the supervisor is detached. */
    CompletableFuture<NodeReply> ask(String supervisor, NodeRequest request) {
        Attached attached = supervisors.get(supervisor);
        if (attached == null) {
            // this member runs no children and coordinates none, so a request to a coordinator must go to another node
            boolean elsewhere = request instanceof ChildRequest.Named && !(request instanceof ChildRequest.Run);
            return CompletableFuture.completedFuture(elsewhere ? NodeReply.RETRY : NodeReply.NONE);
        }
        CompletableFuture<NodeReply> answer = new CompletableFuture<>();
        attached.asked().add(answer);
        answer.whenCompleteAsync((reply, failure) -> attached.asked().remove(answer), Runnable::run);
        if (supervisors.get(supervisor) == attached) {
            attached.receiver().control(request, answer::complete);
        } else {
            answer.complete(NodeReply.RETRY);
        }
        return answer;
    }

    @Nullable
    Receiver receiver(String supervisor) {
        Attached attached = supervisors.get(supervisor);
        return attached == null ? null : attached.receiver();
    }

    /** Whether a merge into another cluster would stop the children of any supervisor. */
    boolean isOnActiveSide() {
        return supervisors.values().stream().anyMatch(each -> each.receiver().isOnActiveSide());
    }

    /** Encodes a reply. When an answer cannot be encoded, the caller gets an error instead. */
    Reply encoded(String supervisor, String child, Reply reply) {
        if (!(reply instanceof Reply.Answer answer)) {
            return reply;
        }
        Attached attached = supervisors.get(supervisor);
        if (attached == null) {
            return new Reply.Lost("the supervisor was closed before it answered");
        }
        try {
            byte[] bytes = answer.payload().bytes(attached.codec());
            return new Reply.Answer(Payload.ofBytes(attached.limits().checkMessage("the answer", child, bytes)));
        } catch (MessageTooLargeException e) {
            return Reply.TooLarge.of(e);
        } catch (RuntimeException e) {
            return new Reply.Invalid("invalid answer: " + FailureText.messageOf(e));
        }
    }
}
