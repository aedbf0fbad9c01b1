package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildInvocationException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.HistoryEvent.Kind;
import io.github.distributedsupervisor.operations.LossForecast;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a node crashed, the history shows the failover, and its children run where the forecast said. */
@Tag("slow")
class HistoryTest {

    private static final int CHILDREN = 400;

    private static TestCluster cluster;
    private static DistributedSupervisor supervisor;
    private static SupervisorOperations operations;
    private static SupervisorNode lost;
    private static LossForecast forecast;

    @BeforeAll
    static void loseOneOfFourNodes() {
        AtomicInteger size = new AtomicInteger(50_000); // all nodes use the size of the first one
        cluster = TestCluster.of(4, node -> node.historySize(size.incrementAndGet()));
        supervisor = cluster.first();
        operations = supervisor.operations();
        cluster.startCounters(CHILDREN);
        await().until(cluster::settledWherePlaced);
        cluster.letChildrenRunWell();
        await().until(() -> cluster.nodes.stream() // the clocks were set forward, which ended the leases
                .allMatch(node -> node.supervisor().operations().local().lease().held()));
        TestCluster.Node victim = cluster.nodes.get(3);
        lost = supervisor.nodes().stream()
                .filter(node -> node.id().equals(victim.id()))
                .findFirst()
                .orElseThrow();
        forecast = operations.ifLost(lost);
        String child = forecast.moves().get(0).child();
        await().until(() -> kindsOf(child).equals(List.of(Kind.STARTED)));

        victim.crash();
        cluster.nodes.remove(victim);
        victim.supervisor().close();
        await().until(cluster::allRunning);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static List<Kind> kindsOf(String child) {
        return operations.history(child).stream().map(HistoryEvent::kind).toList();
    }

    @Test
    void remembersFailoverOfLostNode() {
        String child = forecast.moves().get(0).child();
        await().untilAsserted(() -> assertThat(kindsOf(child)).endsWith(Kind.FAILED_OVER, Kind.STARTED));

        List<HistoryEvent> history = operations.history(child);
        HistoryEvent start = history.get(history.size() - 1);
        HistoryEvent failover = history.get(history.size() - 2);
        assertThat(start.node()).isEqualTo(lost.name());
        assertThat(failover.from()).isEqualTo(lost.name());
        assertThat(failover.downtime()).isGreaterThanOrEqualTo(Duration.ZERO);
        TimeLimits.check("downtime", failover.downtime(), Duration.ofMinutes(1));
    }

    @Test
    void clusterHistoryNamesLostNodeOnce() {
        await().untilAsserted(() -> assertThat(operations.history())
                .anyMatch(event -> event.kind() == Kind.FAILED_OVER)
                .filteredOn(event -> event.kind() == Kind.NODE_DOWN)
                .extracting(HistoryEvent::node)
                .containsExactly(lost.name()));
    }

    @Test
    void clusterHistoryNamesEachNodeThatLeaves() {
        try (TestCluster leaving = TestCluster.of(4)) {
            while (leaving.nodes.size() > 1) {
                leaving.nodes.remove(1).leave();
            }

            await().untilAsserted(() -> assertThat(leaving.first().operations().history())
                    .filteredOn(event -> event.kind() == Kind.NODE_LEAVING)
                    .extracting(HistoryEvent::node)
                    .hasSize(3)
                    .doesNotHaveDuplicates());
        }
    }

    @Test
    void childrenFailOverWhereForecast() {
        assertThat(forecast.lost()).isEqualTo(lost);
        assertThat(forecast.nowhere()).isZero();
        assertThat(forecast.moves()).hasSizeGreaterThan(CHILDREN / 10);
        assertThat(forecast.targets().values().stream()
                        .mapToLong(Long::longValue)
                        .sum())
                .isEqualTo(forecast.moves().size());

        long asForecast = forecast.moves().stream()
                .filter(move -> Objects.requireNonNull(move.to()).name().equals(nodeAfterFailover(move.child())))
                .count();

        assertThat(asForecast)
                .isGreaterThanOrEqualTo(Math.round(forecast.moves().size() * 0.99));
    }

    private static String nodeAfterFailover(String child) {
        return await().until(
                        () -> operations.history(child).stream()
                                .filter(event -> event.kind() == Kind.FAILED_OVER)
                                .reduce((later, first) -> first),
                        Optional::isPresent)
                .map(HistoryEvent::node)
                .orElse("");
    }

    @Test
    void remembersCrashRestartAndEndOfChild() {
        supervisor.startChild(ChildSpec.of(CounterChild.class).name("unlucky"));
        assertThatThrownBy(() -> supervisor.call("unlucky", "crash")).isInstanceOf(ChildInvocationException.class);
        supervisor.call("unlucky", "get"); // waits for the restart
        supervisor.terminateChild("unlucky");

        await().untilAsserted(() -> assertThat(kindsOf("unlucky"))
                .containsExactly(Kind.TERMINATED, Kind.RESTARTED, Kind.CRASHED, Kind.STARTED));
        assertThat(operations.history("unlucky").get(2).failure()).contains("as told");
        assertThat(operations.history("unlucky").get(1).downtime()).isNotNull();
        assertThat(operations.history("nobody")).isEmpty();
    }
}
