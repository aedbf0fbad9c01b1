package io.github.distributedsupervisor.internal.calls;

import com.hazelcast.core.HazelcastInstanceNotActiveException;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.streams.Streams;
import io.github.distributedsupervisor.internal.support.ElasticExecutor;
import io.github.distributedsupervisor.internal.support.ThreadPools;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.internal.transport.Transport;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Connects the {@link Streams} of a node with the cluster. */
public final class ClusterStreams implements Streams.Nodes {

    /** Short, because the threads are not ended with the supervisor: they still have to tell the subscribers. */
    private static final Duration IDLE = Duration.ofSeconds(2);
    /** So many subscribers can block without holding up the others. */
    private static final int THREADS = 256;

    private final NodeDirectory directory;
    private final Transport transport;
    private final Timer timer;
    /** Streams must still end after Hazelcast has stopped. */
    private volatile String lastSelf = "";

    public ClusterStreams(NodeDirectory directory, Transport transport, Timer timer) {
        this.directory = directory;
        this.transport = transport;
        this.timer = timer;
    }

    /** The threads that call subscribers. They inherit no thread locals, because any subscriber may create one. */
    public static Executor threads(String supervisor, ClassLoader classLoader) {
        return new ElasticExecutor(
                THREADS, IDLE, ThreadPools.daemons("supervisor-" + supervisor + "-stream-", classLoader));
    }

    @Override
    public String self() {
        try {
            String self = directory.self();
            if (!self.equals(lastSelf)) {
                lastSelf = self;
            }
            return self;
        } catch (HazelcastInstanceNotActiveException e) {
            return lastSelf;
        }
    }

    @Override
    public boolean isMember(String node) {
        try {
            return directory.isMemberOrClient(node);
        } catch (HazelcastInstanceNotActiveException e) {
            return false;
        }
    }

    @Override
    public String nameOf(String node) {
        return directory.nodeOf(node).map(SupervisorNode::name).orElse(node);
    }

    @Override
    public void deliver(String node, Envelope envelope, Consumer<Reply> replyTo) {
        transport.deliver(node, envelope, replyTo);
    }

    @Override
    public void later(long millis, Runnable action) {
        timer.after(millis, action);
    }
}
