package io.github.distributedsupervisor.internal.simulation;

import static io.github.distributedsupervisor.internal.simulation.RowScript.LEASE;
import static io.github.distributedsupervisor.internal.simulation.RowScript.NAME;
import static io.github.distributedsupervisor.internal.simulation.RowScript.TOLERANCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What users see when the rows own the children. */
class RowRecordsTest {

    private final RowScript script = new RowScript();
    private final Simulation simulation = script.simulation;

    @Test
    void successorOfTheOnlyNodeStartsAllButItsRunningChildrenEarly() {
        SimulatedNode first = script.add();
        script.startAsleep(first);
        script.start(first, RowScript.spec(SimulatedClients.ANNOUNCING, first, 0));
        script.start(first, RowScript.spec(SimulatedClients.DURABLE, first, 0));
        simulation.end(first, 0);
        script.begun.clear();

        SimulatedNode next = script.add();
        script.run(2 * LEASE);
        script.wake(next);
        script.run(LEASE);
        assertThat(script.begun)
                .extracting(SimulatedProcess::name)
                .containsExactlyInAnyOrder(NAME, SimulatedClients.ANNOUNCING);

        script.run(TOLERANCE);
        assertThat(script.last().name()).isEqualTo(SimulatedClients.DURABLE);
        assertThat(script.database.row().waitMillis()).isZero();
    }

    @Test
    void clusterOnAnEmptyDatabaseBeginsWithRows() {
        SimulatedNode node = simulation.newNode(0);
        simulation.grid.join(node);

        Group first = firstList();
        script.run(2 * LEASE);

        assertThat(first.marked()).isTrue();
        assertThat(node.isActive()).isTrue();
        assertThat(script.database.row().term()).isEqualTo(first.term());
        script.startAsleep(node);
        assertThat(node.store().all()).isEmpty();
    }

    private Group firstList() {
        for (long passed = 0; passed < TOLERANCE && script.database.row().equals(Group.NONE); passed++) {
            script.run(1);
        }
        assertThat(script.database.row()).isNotEqualTo(Group.NONE);
        return script.database.row();
    }

    @Test
    void droppedNodeHandsOverTheStateThatItHadNotSaved() {
        List<SimulatedNode> nodes = List.of(script.add(), script.add(), script.add());
        script.startAwake(nodes.get(0));
        List<Long> states = new ArrayList<>();
        simulation.referee.onBegin(next -> states.add(next.handled()));

        script.isolate(nodes.get(0));
        script.run(LEASE);

        assertThat(states).containsExactly(script.last().handled());
    }

    @Test
    void childStaysAwakeDuringAnOutage() {
        SimulatedNode node = script.add();
        script.startAsleep(node);
        script.wake(node);
        script.run(500);

        simulation.database.failing = true;
        script.run(TOLERANCE - LEASE);

        assertThat(script.last().mayAct()).isTrue();
    }

    @Test
    void dueChildWithoutANodeWaitsInItsRow() {
        SimulatedNode node = script.add();
        script.startAsleep(node);
        StoredSpec spec = script.row()
                .spec()
                .pinned(new NodePin("b", true))
                .withRun(StoredSpec.PlannedRun.reminder("soon", node.time().epochMillis() + 30_000, null));
        script.await(node.records().compareAndSet(script.row(), script.row().withSpec(spec)));

        script.run(60_000);
        assertThat(node.store().all()).isEmpty();

        SimulatedNode required = script.add();
        script.run(45_000);
        assertThat(script.last().node()).isSameAs(required);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void runningChildOutlastsARestore(boolean ofANamesake) {
        SimulatedNode node = script.add();
        if (ofANamesake) {
            script.startAsleep(node);
            script.wake(node);
            script.run(TOLERANCE);
        }
        List<StoredChild> backup = List.copyOf(simulation.database.children.values());
        if (ofANamesake) {
            script.terminate(node);
            script.run(Duration.ofMinutes(62).toMillis());
        }
        script.startAwake(node);
        SimulatedProcess running = script.last();

        script.database.overwrite(backup);
        script.run(TOLERANCE);

        assertThat(running.mayAct()).isTrue();
        assertThat(script.row().startId()).isEqualTo(running.madeBy());
        assertThat(node.records().storeReport().problem()).contains("went back", "asleep or terminated");
    }

    @Test
    void earlySleepDoesNotShortenTheTimeUntilTheExpiry() {
        long day = Duration.ofDays(1).toMillis();
        StoredSpec spec = StoredSpec.of(
                ChildSpec.of("cart").passivateAfter(Duration.ofDays(1)).expireAfter(Duration.ofDays(1)),
                NAME,
                new byte[0],
                SimulatedClients.OFTEN);
        ChildRecord running =
                ChildRecord.create(spec, null, "host", UUID.randomUUID(), day).running(day);

        assertThat(running.passive(null, 500, day + 500).expiresAt()).isEqualTo(2 * day);
    }
}
