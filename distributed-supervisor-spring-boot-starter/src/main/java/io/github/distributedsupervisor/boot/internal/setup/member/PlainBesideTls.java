package io.github.distributedsupervisor.boot.internal.setup.member;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import io.github.distributedsupervisor.boot.internal.DaemonThread;
import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.net.InetSocketAddress;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Ends the start of a member without TLS that finds only members with TLS, and says why. Hazelcast founds no cluster
 * then, but it tries for five minutes, and tells the reason at most in its log.
 */
public final class PlainBesideTls implements LifecycleListener, HazelcastInstanceAware {

    /** For joining a cluster at another address. */
    private static final int PATIENCE_SECONDS = 10;

    private final Config config;
    private @Nullable HazelcastInstance starting;
    private @Nullable InetSocketAddress peer;

    private PlainBesideTls(Config config) {
        this.config = config;
    }

    static HazelcastInstance watch(Config config, Supplier<HazelcastInstance> start) {
        PlainBesideTls watch = new PlainBesideTls(config);
        ListenerConfig listener = new ListenerConfig(watch);
        config.addListenerConfig(listener);
        try {
            return start.get();
        } finally {
            config.getListenerConfigs().remove(listener);
            watch.finish(); // its exception replaces Hazelcast's, which says only "Node failed to start!"
        }
    }

    @Override
    public synchronized void setHazelcastInstance(HazelcastInstance hazelcast) {
        starting = hazelcast;
        lookLater();
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        // not needed, but Hazelcast accepts only listeners that implement one of its interfaces
    }

    private void lookLater() {
        CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS, PlainBesideTls::onOwnThread)
                .execute(this::look);
    }

    private static void onOwnThread(Runnable task) {
        DaemonThread.create("supervisor-tls-probe", task).start();
    }

    private void look() {
        if (stillAlone() != null) {
            TlsProbe.findMemberWithTls(config).ifPresentOrElse(this::end, this::lookLater);
        }
    }

    private synchronized @Nullable HazelcastInstance stillAlone() {
        return starting != null && starting.getCluster().getMembers().size() <= 1 ? starting : null;
    }

    /** Holds the lock meanwhile, so that the start fails only when the port is closed. */
    private synchronized void end(InetSocketAddress found) {
        HazelcastInstance member = stillAlone();
        if (member != null) {
            peer = found;
            member.getLifecycleService().terminate();
        }
    }

    private synchronized void finish() {
        starting = null;
        if (peer != null) {
            throw new InvalidSupervisorSetupException(
                    "This node does not start, because the node at " + peer.getHostString() + ":" + peer.getPort()
                            + " uses TLS and this one does not.",
                    "Set distributed-supervisor.cluster.ssl.bundle here too. If that node belongs to another"
                            + " application, give this one other ports (distributed-supervisor.cluster.port).");
        }
    }
}
