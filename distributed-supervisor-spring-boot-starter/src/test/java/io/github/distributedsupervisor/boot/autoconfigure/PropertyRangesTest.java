package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;

/** At both ends of the range of each property the cluster works; beyond them, the start names the property. */
@Tag("slow")
@ExtendWith(OutputCaptureExtension.class)
class PropertyRangesTest {

    private static final String MOST = "2147483647";

    @RegisterExtension
    final Applications applications = new Applications();

    private static String[] properties(String settings) {
        return Stream.of(settings.split(" ", -1))
                .map(each -> "distributed-supervisor." + each)
                .toArray(String[]::new);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "history-size=1",
                "history-size=10000",
                "history-size=5000000",
                "backup-count=0 child-threads=1 mailbox.capacity=1 mailbox.max-in-flight=1"
                        + " rebalance.max-concurrent-moves=1 rebalance.stable-after=0 rebalance.min-residency=0",
                "backup-count=6 child-threads=" + MOST + " mailbox.capacity=" + MOST + " mailbox.max-in-flight=" + MOST
                        + " rebalance.max-concurrent-moves=" + MOST,
                "max-message-size=100TB max-state-size=100TB mailbox.max-memory=9223372036854775807",
                "call-timeout=365d start-timeout=365d handoff-timeout=365d drain-timeout=365d",
                "sweep-interval=365d lease=365d cluster.outage-tolerance=forever",
                "sweep-interval=1ms lease=300ms handoff-timeout=1ms",
                "rebalance.stable-after=9223372036854775807s rebalance.min-residency=9223372036854775807s",
                "cluster.heartbeat-timeout=9223372036854775807s",
                "cluster.port=65530",
                "restart.max-restarts=1000 restart.within=365d restart.backoff.initial=365d restart.backoff.max=365d"
                        + " restart.backoff.multiplier=100 restart.backoff.jitter=1 restart.backoff.reset-after=365d",
                "restart.max-restarts=1 restart.within=1ms restart.backoff.initial=1ms restart.backoff.max=1ms"
                        + " restart.backoff.multiplier=1 restart.backoff.jitter=0 restart.backoff.reset-after=1ms"
            })
    void childStartsRestartsAndMoves(String settings, CapturedOutput output) {
        ConfigurableApplicationContext leaving =
                applications.start(Echoes.class, properties(settings + " node-name=a"));
        DistributedSupervisor staying =
                applications.start(Echoes.class, properties(settings)).getBean(DistributedSupervisor.class);
        await().until(() -> staying.nodes().size() == 2);
        staying.startChild(ChildSpec.of(Echo.class).name("echo").preferredNode("a"));

        assertThatThrownBy(() -> staying.call("echo", "crash")).hasMessageContaining("as asked");
        assertThat(staying.<String>call("echo", "one")).isEqualTo("one");
        leaving.close();

        await().atMost(Duration.ofSeconds(30))
                .ignoreExceptions()
                .until(() -> staying.call("echo", "two").equals("two"));
        await().untilAsserted(() -> assertThat(staying.operations().history("echo"))
                .extracting(HistoryEvent::node)
                .isNotEmpty());
        assertThat(output).doesNotContain("ArithmeticException", "IllegalArgumentException", "OutOfMemoryError");
    }

    @ParameterizedTest
    @CsvSource({
        "history-size=" + MOST + ", historySize",
        "history-size=-1, historySize",
        "sweep-interval=1ns, sweepInterval",
        "drain-timeout=366d, drainTimeout",
        "backup-count=7, backupCount",
        "child-threads=0, childThreads",
        "max-message-size=0, maxMessageSize",
        "cluster.port=65536, port"
    })
    void valueBeyondItsRangeIsRefused(String setting, String named) {
        assertThatThrownBy(() -> applications.start(properties(setting)))
                .rootCause()
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(named);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster.port=65535", "history-size=0", "min-nodes=999999999", "mailbox.max-memory=1B"})
    void singleNodeStartsAndStops(String setting) {
        DistributedSupervisor supervisor =
                applications.start(properties(setting)).getBean(DistributedSupervisor.class);

        assertThat(supervisor.nodes()).hasSize(1);
    }

    static class Echoes {
        @Bean
        @Scope("prototype")
        Echo echo() {
            return new Echo();
        }
    }

    static class Echo implements Child {
        @Override
        public Object onCall(Object message) {
            if (message.equals("crash")) {
                throw new IllegalStateException("as asked");
            }
            return message;
        }
    }
}
