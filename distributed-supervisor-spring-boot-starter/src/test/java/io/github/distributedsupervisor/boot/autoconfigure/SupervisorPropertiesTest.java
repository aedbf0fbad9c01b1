package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisorBuilder;
import io.github.distributedsupervisor.NodeMonitoring;
import io.github.distributedsupervisor.Quorum;
import io.github.distributedsupervisor.RestartBackOff;
import io.github.distributedsupervisor.RestartIntensity;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.internal.bridge.MessagePolicy;
import io.github.distributedsupervisor.internal.support.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.sql.init.DatabaseInitializationMode;
import org.springframework.util.unit.DataSize;

class SupervisorPropertiesTest {

    private static SupervisorProperties bind(Map<String, String> values) {
        return new Binder(new MapConfigurationPropertySource(values))
                .bindOrCreate("distributed-supervisor", SupervisorProperties.class);
    }

    @Test
    void defaultsEqualTheConstantsOfCore() {
        SupervisorProperties properties = bind(Map.of());

        assertThat(properties.name()).isEqualTo(DistributedSupervisorBuilder.DEFAULT_NAME);
        assertThat(properties.messages().policies().usual()).isEqualTo(MessagePolicy.USUAL);
        assertThat(properties.maxReceiptsSize().toBytes()).isEqualTo(Settings.DEFAULT.maxReceiptsSize());
        assertThat(properties.streams().maxOpen()).isEqualTo(Settings.DEFAULT.maxStreams());
        assertThat(properties.startTimeout()).isEqualTo(Settings.DEFAULT.startTimeout());
        assertThat(properties.handoffTimeout()).isEqualTo(Settings.DEFAULT.handoffTimeout());
        assertThat(properties.drainTimeout()).isEqualTo(Settings.DEFAULT.drainTimeout());
        assertThat(properties.sweepInterval()).isEqualTo(Settings.DEFAULT.sweepInterval());
        assertThat(Quorum.parse(properties.minNodes())).isEqualTo(Quorum.majority());
        assertThat(properties.lease()).isEqualTo(Settings.DEFAULT.lease());
        assertThat(properties.rebalance().stableAfter()).isEqualTo(Settings.DEFAULT.stableAfter());
        assertThat(properties.rebalance().maxConcurrentMoves()).isEqualTo(Settings.DEFAULT.maxConcurrentMoves());
        assertThat(properties.rebalance().minResidency()).isEqualTo(Settings.DEFAULT.minResidency());
        assertThat(properties.mailbox().capacity()).isEqualTo(Settings.DEFAULT.mailboxCapacity());
        assertThat(properties.mailbox().maxInFlight()).isEqualTo(Settings.DEFAULT.maxInFlight());
        assertThat(properties.maxMessageSize().toBytes())
                .isEqualTo(Settings.DEFAULT.sizeLimits().message());
        assertThat(properties.maxStateSize().toBytes())
                .isEqualTo(Settings.DEFAULT.sizeLimits().state());
        assertThat(properties.childThreads()).isEqualTo(Settings.DEFAULT.childThreads());
        assertThat(properties.nodeMonitoring()).isEqualTo(NodeMonitoring.EVERY_NODE);
        assertThat(properties.backupCount()).isEqualTo(Settings.DEFAULT.backupCount());
        assertThat(properties.historySize()).isEqualTo(Settings.DEFAULT.historySize());
        assertThat(properties.restart().intensity()).isEqualTo(RestartIntensity.DEFAULT);
        assertThat(properties.restart().backoff().toBackOff()).isEqualTo(RestartBackOff.DEFAULT);
    }

    @Test
    void theClusterIsOnLoopbackByDefault() {
        SupervisorProperties.Cluster cluster = bind(Map.of()).cluster();

        assertThat(cluster.name()).isNull();
        assertThat(cluster.port()).isEqualTo(5701);
        assertThat(cluster.members()).containsExactly("127.0.0.1");
        assertThat(cluster.networkInterface()).isNull();
        assertThat(cluster.heartbeatTimeout()).isEqualTo(Duration.ofSeconds(15));
        assertThat(cluster.kubernetes().serviceDns()).isNull();
    }

    @Test
    void isEnabledWithoutExtraPackagesByDefault() {
        assertThat(bind(Map.of()).enabled()).isTrue();
        assertThat(bind(Map.of()).messagePackages()).isEmpty();
        assertThat(bind(Map.of()).nodeName()).isNull();
    }

    @Test
    void declaredChildHasDefaultsOfChildSpec() {
        SupervisorProperties.DeclaredChild child = bind(Map.of(
                        "distributed-supervisor.children[0].name", "a", "distributed-supervisor.children[0].type", "b"))
                .children()
                .get(0);
        ChildSpec defaults = ChildSpec.of("b").name("a");

        assertThat(child.restart()).isEqualTo(defaults.restart());
        assertThat(child.shutdownTimeout()).isNull();
        assertThat(child.args()).isEmpty();
    }

    @Test
    void bindsRestarts() {
        SupervisorProperties.Restarts restart = bind(Map.of(
                        "distributed-supervisor.restart.max-restarts", "3",
                        "distributed-supervisor.restart.within", "5s",
                        "distributed-supervisor.restart.backoff.initial", "200ms",
                        "distributed-supervisor.restart.backoff.multiplier", "1.5",
                        "distributed-supervisor.restart.backoff.max", "10s",
                        "distributed-supervisor.restart.backoff.jitter", "0.2",
                        "distributed-supervisor.restart.backoff.reset-after", "30s"))
                .restart();

        assertThat(restart.intensity()).isEqualTo(new RestartIntensity(3, Duration.ofSeconds(5)));
        assertThat(restart.backoff().toBackOff())
                .isEqualTo(new RestartBackOff(
                        Duration.ofMillis(200), 1.5, Duration.ofSeconds(10), 0.2, Duration.ofSeconds(30)));
    }

    @Test
    void refusesInvalidPortsQuorumsAndTimeouts() {
        for (String port : List.of("0", "65536", "-1")) {
            assertThatThrownBy(() -> bind(Map.of("distributed-supervisor.cluster.port", port)))
                    .rootCause()
                    .hasMessageContaining("65535");
        }
        assertThatThrownBy(() -> bind(Map.of("distributed-supervisor.min-nodes", "most")))
                .rootCause()
                .hasMessageContaining("majority");
        assertThatThrownBy(() -> bind(Map.of("distributed-supervisor.cluster.heartbeat-timeout", "0s")))
                .rootCause()
                .hasMessageContaining("heartbeat-timeout");
    }

    @Test
    void bindsNestedValuesAndTheInterface() {
        SupervisorProperties properties = bind(Map.of(
                "distributed-supervisor.rebalance.stable-after", "3s",
                "distributed-supervisor.mailbox.max-in-flight", "7",
                "distributed-supervisor.mailbox.max-memory", "64MB",
                "distributed-supervisor.message-packages", "a.b,c.d",
                "distributed-supervisor.cluster.interface", "10.0.*.*"));

        assertThat(properties.rebalance().stableAfter()).isEqualTo(Duration.ofSeconds(3));
        assertThat(properties.mailbox().maxInFlight()).isEqualTo(7);
        assertThat(properties.mailbox().maxMemory()).isEqualTo(DataSize.ofMegabytes(64));
        assertThat(properties.messagePackages()).containsExactly("a.b", "c.d");
        assertThat(properties.cluster().networkInterface()).isEqualTo("10.0.*.*");
    }

    @Test
    void createsSchemasInTheModesOfSpringBoot() {
        assertThat(SupervisorProperties.InitializeSchema.values())
                .extracting(Enum::name)
                .containsExactlyInAnyOrderElementsOf(Stream.of(DatabaseInitializationMode.values())
                        .map(Enum::name)
                        .toList());
    }
}
