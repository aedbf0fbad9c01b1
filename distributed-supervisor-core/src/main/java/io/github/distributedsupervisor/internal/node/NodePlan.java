package io.github.distributedsupervisor.internal.node;

import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.calls.content.CallRules;
import io.github.distributedsupervisor.internal.host.ChildTypes;
import io.github.distributedsupervisor.internal.records.rows.ClusterDatabase;
import io.github.distributedsupervisor.internal.records.rows.StoreClock;
import io.github.distributedsupervisor.internal.support.Settings;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.time.ClusterTime;
import io.github.distributedsupervisor.internal.turn.hosting.Observing;
import io.github.distributedsupervisor.spi.ChildFactory;
import io.github.distributedsupervisor.spi.MessageCodec;
import io.github.distributedsupervisor.spi.MessageObserver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** What the user has configured with the builder. */
public record NodePlan(
        HazelcastInstance hazelcast,
        String name,
        @Nullable String nodeName,
        Map<String, ChildFactory> factories,
        Map<String, ChildSpec> onDemand,
        List<SupervisorListener> listeners,
        NodeMonitoring nodeMonitoring,
        @Nullable MessageObserver observer,
        MessageCodec codec,
        ClassLoader classLoader,
        @Nullable ClusterDatabase database,
        Settings settings,
        CallRules calls,
        @Nullable Supplier<Optional<String>> bottleneck) {

    public NodePlan {
        factories = Map.copyOf(factories);
        onDemand = Map.copyOf(onDemand);
        listeners = List.copyOf(listeners);
    }

    /** A client runs no listeners. */
    NodePlan ofClient(HazelcastInstance member) {
        return new NodePlan(
                member,
                name,
                nodeName,
                factories,
                onDemand,
                List.of(),
                nodeMonitoring,
                observer,
                codec,
                classLoader,
                database,
                settings,
                calls,
                bottleneck);
    }

    ChildTypes types() {
        return new ChildTypes(factories, onDemand, codec, settings.sizeLimits(), settings.restartIntensity());
    }

    /** Asks the database for its time. */
    ClusterTime time(Time clock, String node) {
        return new ClusterTime(
                clock, database == null ? 0 : StoreClock.correctionMillis(database::readClock, clock, node));
    }

    @Nullable
    Observing observing() {
        return observer == null ? null : new Observing(name, observer);
    }

    Optional<MessageTable> messages() {
        return Optional.ofNullable(database).map(ClusterDatabase::messages);
    }
}
