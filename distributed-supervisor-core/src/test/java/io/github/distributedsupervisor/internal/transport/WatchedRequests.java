package io.github.distributedsupervisor.internal.transport;

import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.jet.impl.util.Util;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import io.github.distributedsupervisor.internal.turn.hosting.PlainCodec;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Shows a test the requests that a node gets. The node answers those that the test rejects as an older version does. */
public record WatchedRequests(Receiver node, Predicate<NodeRequest> understood) implements Receiver {

    public static void watch(HazelcastInstance member, Predicate<NodeRequest> understood) {
        MessagingService service = Util.getNodeEngine(member).getService(MessagingService.NAME);
        Receiver watched = new WatchedRequests(service.receiver("default"), understood);
        service.detach("default");
        service.attach("default", watched, new PlainCodec(), SizeLimits.NONE);
    }

    @Override
    public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
        node.deliver(envelope, replyTo);
    }

    @Override
    public void control(NodeRequest request, Consumer<NodeReply> replyTo) {
        if (understood.test(request)) {
            node.control(request, replyTo);
        } else {
            replyTo.accept(NodeReply.notUnderstood("as told"));
        }
    }
}
