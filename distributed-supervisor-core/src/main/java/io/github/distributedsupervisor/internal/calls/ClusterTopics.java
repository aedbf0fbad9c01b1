package io.github.distributedsupervisor.internal.calls;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.topics.Topics;
import io.github.distributedsupervisor.internal.transport.NodeReply;
import io.github.distributedsupervisor.internal.transport.NodeRequest;
import io.github.distributedsupervisor.internal.transport.Receiver;
import java.time.Duration;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Connects the {@link Topics} of a node with the cluster. */
public final class ClusterTopics implements Topics.Nodes {

    private static final Duration IDLE = Duration.ofSeconds(2);

    /** So many subscribers can block without holding up the others. */
    private static final int THREADS = 256;

    private final NodeContext context;
    private final ClusterStreams line;
    private volatile Known known = new Known(Set.of(), Set.of());

    /** @param members the directory makes a new set when members or clients change */
    private record Known(Set<String> members, Set<String> withClients) {}

    public ClusterTopics(NodeContext context) {
        this.context = context;
        this.line = new ClusterStreams(
                context.directory(), context.transport(), context.threads().timer());
    }

    /** The threads that call subscribers. They outlast the supervisor, because they still have to end the streams. */
    public static Executor threads(String supervisor, ClassLoader classLoader) {
        return new ElasticExecutor(
                THREADS, IDLE, ThreadPools.daemons("supervisor-" + supervisor + "-topic-", classLoader));
    }

    /** Takes the frames of topics, and passes on all else. */
    public record Before(Topics topics, Receiver next) implements Receiver {

        @Override
        public void deliver(Envelope envelope, Consumer<Reply> replyTo) {
            if (Topics.isForTopics(envelope)) {
                replyTo.accept(topics.receive(envelope));
            } else {
                next.deliver(envelope, replyTo);
            }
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
    public String self() {
        return line.self();
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // asked for each message
    public Set<String> all() {
        try {
            Set<String> members = context.directory().members();
            Known last = known;
            if (last.members() != members) {
                Set<String> all = new HashSet<>(members);
                all.addAll(context.directory().clients());
                last = new Known(members, all);
                known = last;
            }
            return last.withClients();
        } catch (HazelcastInstanceNotActiveException e) {
            return Set.of();
        }
    }

    @Override
    public String nameOf(String node) {
        return line.nameOf(node);
    }

    @Override
    public boolean mayHaveSupervisor(String node) {
        return !context.directory().hasNoSupervisor(node);
    }

    @Override
    public @Nullable String whyCutOff() {
        return whyCutOff(context);
    }

    /** Why a node does not reach the nodes that are known to run; null if it does. */
    public static @Nullable String whyCutOff(NodeContext context) {
        if (!context.leases().memberRuns()) {
            return "the Hazelcast member of this process has ended; restart the process";
        }
        if (context.directory().isClient() || !context.guard().missesActiveNodes()) {
            return null;
        }
        return "this node cannot reach the active nodes: "
                + Objects.requireNonNullElse(context.directory().shortage(), "look at the network between them");
    }

    @Override
    public void deliver(String node, Envelope envelope, Consumer<Reply> replyTo) {
        line.deliver(node, envelope, replyTo);
    }

    @Override
    public void later(long millis, Runnable action) {
        line.later(millis, action);
    }
}
