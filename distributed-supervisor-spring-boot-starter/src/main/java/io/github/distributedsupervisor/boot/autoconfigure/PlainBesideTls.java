package io.github.distributedsupervisor.boot.autoconfigure;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.logging.LogEvent;
import com.hazelcast.logging.LogListener;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Ends the start of a member without TLS that finds only members with TLS, and says why. These answer with the three
 * bytes "TLS", which Hazelcast only logs. It founds no cluster then, but tries for five minutes.
 */
final class PlainBesideTls implements LifecycleListener, HazelcastInstanceAware, LogListener {

    /** For joining a cluster at another address. */
    private static final int PATIENCE_SECONDS = 10;

    private static final String ANSWER = "first three bytes are: TLS";
    /** Only a connection that this member has opened has an endpoint at that time. */
    private static final Pattern ENDPOINT = Pattern.compile("endpoint=(\\[[^,]+),");

    private @Nullable HazelcastInstance starting;
    private @Nullable String peer;
    private boolean ended;

    private PlainBesideTls() {}

    static HazelcastInstance watch(Config config, Supplier<HazelcastInstance> start) {
        PlainBesideTls watch = new PlainBesideTls();
        ListenerConfig listener = new ListenerConfig(watch);
        config.addListenerConfig(listener);
        try {
            HazelcastInstance member = start.get();
            if (watch.stop()) {
                throw new IllegalStateException("The member was ended during its start");
            }
            return member;
        } catch (IllegalStateException e) {
            throw watch.stop() ? watch.refusal(e) : e;
        } finally {
            config.getListenerConfigs().remove(listener);
        }
    }

    @Override
    public synchronized void setHazelcastInstance(HazelcastInstance hazelcast) {
        starting = hazelcast;
        hazelcast.getLoggingService().addLogListener(Level.WARNING, this);
    }

    @Override
    public void stateChanged(LifecycleEvent event) {
        // not needed, but Hazelcast accepts only listeners that implement one of its interfaces
    }

    @Override
    public void log(LogEvent event) {
        Throwable thrown = event.getLogRecord().getThrown();
        if (thrown != null && String.valueOf(thrown.getMessage()).endsWith(ANSWER)) {
            Matcher endpoint =
                    ENDPOINT.matcher(String.valueOf(event.getLogRecord().getMessage()));
            if (endpoint.find()) {
                found(endpoint.group(1));
            }
        }
    }

    private synchronized void found(String address) {
        if (peer == null) {
            peer = address;
            CompletableFuture.delayedExecutor(PATIENCE_SECONDS, TimeUnit.SECONDS, task -> new Thread(task).start())
                    .execute(this::endIfAlone);
        }
    }

    private void endIfAlone() {
        HazelcastInstance member;
        synchronized (this) {
            member = starting;
            if (member == null || member.getCluster().getMembers().size() > 1) {
                return;
            }
            ended = true;
        }
        member.getLifecycleService().terminate();
    }

    /** Returns whether the member was ended here. */
    private synchronized boolean stop() {
        if (starting != null) {
            starting.getLoggingService().removeLogListener(this);
            starting = null;
        }
        return ended;
    }

    private synchronized InvalidSupervisorSetupException refusal(Exception cause) {
        return new InvalidSupervisorSetupException(
                "This node does not start, because the node at " + peer + " uses TLS and this one does not.",
                "Set distributed-supervisor.cluster.ssl.bundle here too. If that node belongs to another application,"
                        + " give this one other ports (distributed-supervisor.cluster.port). See docs/security.md.",
                cause);
    }
}
