package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.exception.ChildAlreadyStartedException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Children keep their names and states when somebody clears the map of the records. */
@Tag("slow")
class ClearedRecordsTest {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final List<String> NAMES =
            IntStream.range(0, 20).mapToObj(i -> "ledger:" + i).toList();

    private TestCluster cluster = TestCluster.of(2);

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void startAndClear() {
        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(1L));
        await().until(cluster::settledWherePlaced);
        cluster.records().clear();
    }

    private Object call(String name) {
        return cluster.first().call(name, "add and keep", PATIENCE);
    }

    @Test
    void runningChildrenKeepTheirState() {
        startAndClear();

        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(2L));
        await().until(() -> cluster.children().size() == NAMES.size() && cluster.allRunning());
        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(3L));
    }

    @Test
    void idleChildrenComeBackFromTheStore() {
        cluster.close();
        cluster = SetUp.DATABASE.start(2);
        DistributedSupervisor first = cluster.first();
        ChildSpec spec = ChildSpec.of(LedgerChild.class);
        NAMES.forEach(name -> first.startChild(spec.name(name).passivateAfter(Duration.ofMillis(300))));
        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(1L));
        first.startChild(spec.name("broken").intensity(1, Duration.ofMinutes(1)));
        await().atMost(PATIENCE).until(() -> {
            first.callAsync("broken", "crash");
            return first.whereis("broken").orElseThrow().status() == ChildStatus.QUARANTINED;
        });
        await().atMost(PATIENCE)
                .until(() -> NAMES.stream()
                        .allMatch(name -> first.whereis(name).orElseThrow().status() == ChildStatus.PASSIVE));

        cluster.records().clear();

        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(2L));
        await().atMost(PATIENCE)
                .until(() -> first.whereis("broken").map(ChildInfo::status).orElse(null) == ChildStatus.QUARANTINED);
    }

    /** The coordinator does not run the child itself, and must still know that the name is taken. */
    @Test
    void namesOfChildrenOnOtherNodesStayTaken() {
        DistributedSupervisor first = cluster.first();
        SupervisorNode other = first.nodes().get(1);
        String name = TestCluster.nameWhere("pinned-", first::isMine);
        ChildSpec spec = ChildSpec.of(LedgerChild.class).name(name).preferredNode(other.name());
        first.startChild(spec);
        assertThat(call(name)).isEqualTo(1L);

        cluster.records().clear();

        assertThatThrownBy(() -> first.startChild(spec)).isInstanceOf(ChildAlreadyStartedException.class);
        assertThat(call(name)).isEqualTo(2L);
    }

    @Test
    void namesOfRunningChildrenStayTaken() {
        startAndClear();

        for (String name : NAMES) {
            assertThatThrownBy(() -> cluster.first()
                            .startChild(ChildSpec.of(LedgerChild.class).name(name)))
                    .isInstanceOf(ChildAlreadyStartedException.class);
        }
        NAMES.forEach(name -> assertThat(call(name)).isEqualTo(2L));
    }

    @Test
    void firstCallFindsChildOnAnotherNode() {
        String name = TestCluster.nameWhere("remote-", cluster.nodes.get(1).supervisor()::isMine);
        cluster.first().startChild(ChildSpec.of(CounterChild.class).name(name));

        cluster.records().clear();

        assertThat(cluster.first().<Long>call(name, "increment", PATIENCE)).isEqualTo(1L);
    }
}
