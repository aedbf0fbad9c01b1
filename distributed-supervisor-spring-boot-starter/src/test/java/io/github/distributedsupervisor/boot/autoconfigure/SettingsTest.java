package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.jayway.jsonpath.JsonPath;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.boot.internal.setup.ClusterType;
import io.github.distributedsupervisor.boot.internal.setup.SupervisorProperties;
import io.github.distributedsupervisor.boot.internal.setup.member.HazelcastConfigs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.bind.BindHandler;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.util.unit.DataSize;

/** A setting has an effect in each spelling, or the start says that it has none. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class SettingsTest {

    private static final String PREFIX = "distributed-supervisor.";

    @RegisterExtension
    final Applications applications = new Applications();

    private static List<String> warnings(CapturedOutput output) {
        return output.getOut()
                .lines()
                .filter(line -> line.contains("WARN") && line.contains(" i.g.d.b."))
                .toList();
    }

    @Test
    void variablesApplyInEachSpelling(CapturedOutput output) {
        ApplicationContext context = applications
                .variable("DISTRIBUTED_SUPERVISOR_MINNODES", "majority")
                .variable("DISTRIBUTEDSUPERVISOR_CALL_TIMEOUT", "7s")
                .variable("DISTRIBUTED_SUPERVISOR_START_TIMEOUT", "31s")
                .variable("DISTRIBUTEDSUPERVISOR_DRAINTIMEOUT", "21s")
                .variable("distributed_supervisor_nodename", "a")
                .variable("DISTRIBUTED_SUPERVISOR_RESTART_BACKOFF_RESETAFTER", "2m")
                .variable("DISTRIBUTED_SUPERVISOR_MESSAGEPACKAGES_0", "a.b")
                .variable("DISTRIBUTEDSUPERVISOR_MESSAGEPACKAGES_1", "c.d")
                .variable("DISTRIBUTED_SUPERVISOR_SUPERVISORS_ROOMS_CHILDTHREADS", "9")
                .start(PREFIX + "min-nodes=1");

        SupervisorProperties properties = context.getBean(SupervisorProperties.class);
        assertThat(properties.minNodes()).isEqualTo("majority");
        assertThat(properties.callTimeout()).isEqualTo(Duration.ofSeconds(7));
        assertThat(properties.startTimeout()).isEqualTo(Duration.ofSeconds(31));
        assertThat(properties.drainTimeout()).isEqualTo(Duration.ofSeconds(21));
        assertThat(properties.nodeName()).isEqualTo("a");
        assertThat(properties.restart().backoff().resetAfter()).isEqualTo(Duration.ofMinutes(2));
        assertThat(properties.messagePackages()).containsExactly("a.b", "c.d");
        assertThat(FurtherSupervisors.propertiesOf("rooms", context.getEnvironment())
                        .childThreads())
                .isEqualTo(9);
        assertThat(context.getBean("rooms")).isInstanceOf(DistributedSupervisor.class);
        assertThat(warnings(output)).isEmpty();
    }

    @Test
    void settingWithoutEffectIsNamed(CapturedOutput output) {
        applications
                .variable("DISTRIBUTED_SUPERVISOR_MIN_NODS", "majority")
                .variable("DISTRIBUTED_SUPERVISOR_CLUSTER_MEMBER", "127.0.0.1")
                .variable("DISTRIBUTED_SUPERVISOR_CALLTIMEOUT", "6s")
                .variable("DISTRIBUTED_SUPERVISOR_CALL_TIMEOUT", "7s")
                .variable("DISTRIBUTED_CACHE", "other")
                .start(PREFIX + "supervisors.rooms.cluster.port=5801");

        assertThat(warnings(output))
                .hasSize(4)
                .anyMatch(line -> line.matches(".*MIN_NODS.*no effect.*'distributed-supervisor.min-nodes'.*"))
                .anyMatch(line -> line.matches(".*CLUSTER_MEMBER'.*'distributed-supervisor.cluster.members'.*"))
                .anyMatch(line -> line.matches(".*SUPERVISOR_CALLTIMEOUT.*no effect.*"))
                .anyMatch(line -> line.matches(".*supervisors.rooms.cluster.port.*no effect.*"));
    }

    @Test
    void clusterPropertiesBesideAnOwnConfigurationAreNamed(CapturedOutput output) {
        applications.start(OwnConfig.class, PREFIX + "cluster.members=127.0.0.2");

        assertThat(warnings(output)).anyMatch(line -> line.matches(".*cluster.members.*no effect.*Hazelcast.*"));
    }

    static class OwnConfig {
        @Bean
        Config config(SupervisorProperties properties) {
            return HazelcastConfigs.ownConfig(ClusterType.NETWORK, properties.cluster(), null, null);
        }
    }

    @Test
    void emptyMeansNotSet(CapturedOutput output) throws IOException {
        List<String> names = JsonPath.read(
                Files.readString(Path.of("target/classes/META-INF/spring-configuration-metadata.json")),
                "$.properties[*].name");
        Map<String, String> kept = Map.of(
                PREFIX + "cluster.name",
                "empty-" + applications.port(),
                PREFIX + "cluster.port",
                "" + applications.port());
        String[] empty = names.stream()
                .filter(name -> name.startsWith(PREFIX))
                .map(name -> name + "=" + kept.getOrDefault(name, "${NOT_THERE:}"))
                .toArray(String[]::new);

        ApplicationContext context = applications.start(empty);

        assertThat(context.getBean(SupervisorProperties.class))
                .isEqualTo(new Binder(new MapConfigurationPropertySource(kept))
                        .bindOrCreate("distributed-supervisor", SupervisorProperties.class));
        assertThat(context.getBeanNamesForType(DistributedSupervisor.class)).hasSize(1);
        assertThat(warnings(output)).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"members=${PEERS:}", "members=127.0.0.1,", "members= , ", "members[0]=${PEERS:}"})
    void nodesWithEmptyMembersFindEachOther(String members) {
        applications.start(PREFIX + "cluster." + members);

        DistributedSupervisor second =
                applications.start(PREFIX + "cluster." + members).getBean(DistributedSupervisor.class);

        await().until(() -> second.nodes().size() == 2);
    }

    @Test
    void listsIgnoreEmptyAndRepeatedEntries() {
        ApplicationContext context = applications.start(
                PREFIX + "nodes=a,,b,a,",
                PREFIX + "message-packages[0]=",
                PREFIX + "message-packages[1]=a.b, c.d",
                PREFIX + "endpoint.hosts=,",
                PREFIX + "supervisors.rooms.nodes=c,",
                PREFIX + "supervisors.rooms.backup-count=");

        SupervisorProperties properties = context.getBean(SupervisorProperties.class);
        assertThat(properties.nodes()).containsExactly("a", "b");
        assertThat(properties.messagePackages()).containsExactly("a.b", "c.d");
        assertThat(properties.endpoint().hosts()).isEmpty();
        assertThat(FurtherSupervisors.propertiesOf("rooms", context.getEnvironment())
                        .nodes())
                .containsExactly("c");
    }

    @ParameterizedTest
    @CsvSource({"yes, 1", "1, 1", "'true ', 1", "off, 0"})
    void enabledIsReadLikeEachBoolean(String value, int supervisors) {
        assertThat(applications.start(PREFIX + "enabled=" + value).getBeanNamesForType(DistributedSupervisor.class))
                .hasSize(supervisors);
    }

    @Test
    void declaredChildMayHaveEmptyValues() {
        ApplicationContext context = applications.start(
                PropertyRangesTest.Echoes.class,
                PREFIX + "children[0].name=echo",
                PREFIX + "children[0].type=" + PropertyRangesTest.Echo.class.getName(),
                PREFIX + "children[0].restart=${NOT_THERE:}",
                PREFIX + "children[0].passivate-after=");

        await().ignoreExceptions()
                .until(() -> context.getBean(DistributedSupervisor.class)
                        .call("echo", "one")
                        .equals("one"));
    }

    @Test
    void enabledThatIsNoBooleanIsRefused() {
        assertThatThrownBy(() -> applications.start(PREFIX + "enabled=ture"))
                .hasStackTraceContaining("distributed-supervisor.enabled");
    }

    @Test
    void numberWithoutUnitMeansMillisecondsOrBytes() {
        MockEnvironment environment = new MockEnvironment()
                .withProperty(PREFIX + "drain-timeout", "30")
                .withProperty(PREFIX + "max-state-size", "4");

        SupervisorProperties properties = SupervisorProperties.bind(environment, BindHandler.DEFAULT);

        assertThat(properties.drainTimeout()).isEqualTo(Duration.ofMillis(30));
        assertThat(properties.maxStateSize()).isEqualTo(DataSize.ofBytes(4));
    }

    @Test
    void kubernetesServiceIsAskedOnTheConfiguredPort() {
        String[] properties = {
            PREFIX + "min-nodes=2",
            PREFIX + "cluster.kubernetes.service-dns=127.0.0.1",
            PREFIX + "cluster.interface=127.0.0.1"
        };
        applications.start(properties);

        DistributedSupervisor second = applications.start(properties).getBean(DistributedSupervisor.class);

        await().until(() -> second.nodes().size() == 2);
    }
}
