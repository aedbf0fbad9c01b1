package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.config.ListenerConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.HazelcastInstanceAware;
import com.hazelcast.core.LifecycleEvent;
import com.hazelcast.core.LifecycleListener;
import com.hazelcast.jet.impl.util.Util;
import java.util.Arrays;
import java.util.List;
import java.util.logging.Level;
import org.junit.jupiter.api.Test;

class SlowJoinTest {

    private static final int COUNT = 20;

    @Test
    void memberWhoseJoinOutlastsTheAttemptStaysInTheCluster() {
        try (TestCluster cluster = TestCluster.of(1)) {
            cluster.startCounters(COUNT);
            HazelcastInstance first = cluster.nodes.get(0).hazelcast();
            Config config = TestCluster.config(first.getConfig().getClusterName());
            config.getNetworkConfig().getJoin().getTcpIpConfig().setConnectionTimeoutSeconds(2);
            SlowJoin slow = new SlowJoin();
            config.addListenerConfig(new ListenerConfig(slow));

            TestCluster.Node second = cluster.add(Hazelcast.newHazelcastInstance(config));

            assertThat(slow.outlasted).isTrue();
            assertThat(Util.getNodeEngine(second.hazelcast()).getMasterAddress())
                    .isEqualTo(first.getCluster().getLocalMember().getAddress());
            await().until(cluster::partitionsSpread);
            for (int i = 0; i < COUNT; i++) {
                assertThat(second.supervisor().whereis("counter-" + i)).isPresent();
            }
        }
    }

    @Test
    void guardIsAddedOnceBesideTheListenersOfTheApplication() {
        ListenerConfig own = new ListenerConfig("com.example.Listener");
        Config config = new Config().setListenerConfigs(List.of(own));

        RecommendedHazelcastSettings.applyTo(RecommendedHazelcastSettings.applyTo(config));

        assertThat(config.getListenerConfigs()).hasSize(2).startsWith(own);
    }

    @Test
    void configurationOfRunningMemberIsAccepted() {
        Config config = TestCluster.config("without-guard").setListenerConfigs(List.of());
        HazelcastInstance member = Hazelcast.newHazelcastInstance(config);
        try {
            assertThat(RecommendedHazelcastSettings.applyTo(member.getConfig()).getListenerConfigs())
                    .hasSize(1);
        } finally {
            member.getLifecycleService().terminate();
        }
    }

    /** Holds up the last step of the join until the thread that starts the member prepares another attempt. */
    private static final class SlowJoin implements LifecycleListener, HazelcastInstanceAware {

        private final Thread starting = Thread.currentThread();
        private volatile boolean outlasted;

        @Override
        public void setHazelcastInstance(HazelcastInstance hazelcast) {
            hazelcast.getLoggingService().addLogListener(Level.INFO, event -> {
                if (!outlasted && isIn(Thread.currentThread(), "finalizeJoin")) {
                    await().dontCatchUncaughtExceptions().until(() -> isIn(starting, "setMasterAddressToJoin"));
                    outlasted = true;
                }
            });
        }

        @Override
        public void stateChanged(LifecycleEvent event) {}

        private static boolean isIn(Thread thread, String method) {
            return Arrays.stream(thread.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals(method));
        }
    }
}
