package io.github.distributedsupervisor.test.internal.node;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Starts nodes without Spring. Each is a Hazelcast member with a supervisor. */
public final class PlainNodeLauncher implements NodeLauncher {

    private static final Duration DRAIN = Duration.ofSeconds(20);
    private static final Duration STABLE_AFTER = Duration.ofMillis(300);
    private static final int CONCURRENT_MOVES = 32;

    private final List<Class<? extends Child>> childTypes;

    /** Creates a launcher for nodes that can run these classes of children. */
    public PlainNodeLauncher(List<Class<? extends Child>> childTypes) {
        this.childTypes = List.copyOf(childTypes);
    }

    private record PlainNode(HazelcastInstance hazelcast, DistributedSupervisor supervisor) implements RunningNode {

        @Override
        public Optional<Object> applicationContext() {
            return Optional.empty();
        }

        @Override
        public void close() {
            supervisor.drain(DRAIN);
            supervisor.close();
            hazelcast.shutdown();
        }
    }

    @Override
    public RunningNode launch(NodeSetup setup) {
        HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(setup.applyTo(new Config()));
        try {
            DistributedSupervisorBuilder builder = DistributedSupervisor.builder(hazelcast)
                    .nodeName(setup.name())
                    .lockDirectory(setup.locks())
                    .rebalance(STABLE_AFTER, CONCURRENT_MOVES)
                    .minResidency(Duration.ZERO);
            childTypes.forEach(builder::childType);
            Duration tolerance = setup.outageTolerance();
            if (tolerance != null) {
                builder.callTimeout(NodeSetup.callTimeout(Duration.ofSeconds(Settings.LEASE_SECONDS)));
            }
            setup.configurer().supervisor(builder, setup.index());
            if (tolerance != null) {
                setup.database().serve(builder, tolerance.toMillis());
            }
            return new PlainNode(hazelcast, builder.build());
        } catch (RuntimeException e) {
            hazelcast.getLifecycleService().terminate();
            throw e;
        }
    }
}
