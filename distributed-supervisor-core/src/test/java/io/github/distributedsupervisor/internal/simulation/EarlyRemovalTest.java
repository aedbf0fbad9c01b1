package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member without a connection whose row stands still is removed before Hazelcast's heartbeat timeout. */
class EarlyRemovalTest {

    private static final long HEARTBEAT_TIMEOUT = 15_000;
    private static final int SEEDS = Integer.getInteger("simulation.seeds", 120) / 3;

    private final RowScript script = new RowScript();

    private SimulatedNode hostBesideAnotherNode() {
        script.add();
        SimulatedNode host = script.add();
        script.startAwake(host);
        return host;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void childOfAKilledContainerIsBackEarlyOnlyWithTheRule(boolean withRule) {
        if (withRule) {
            var unused = new SimulatedMemberTable(script.simulation);
        }
        script.simulation.end(hostBesideAnotherNode(), HEARTBEAT_TIMEOUT);
        script.run(9_000);

        assertThat(script.begun).hasSize(withRule ? 2 : 1);
    }

    @Test
    void memberThatRenewsItsRowStaysWithoutAConnection() {
        SimulatedMemberTable table = new SimulatedMemberTable(script.simulation);
        SimulatedNode host = hostBesideAnotherNode();
        script.simulation.network.cut(host, script.simulation.nodes().get(0));
        script.run(8_000);
        assertThat(table.removedAlive).isEmpty();

        script.database.cutOff(host);
        script.run(9_000);

        assertThat(table.removedAlive).containsExactly(host);
        assertThat(script.begun).as("the referee would report an overlap").hasSize(2);
    }

    @Test
    void runsEachNameOnceUnderRandomFaults() {
        int dead = 0;
        int alive = 0;
        for (int seed = 0; seed < SEEDS; seed++) {
            Simulation simulation = new Simulation(Mode.ROWS, seed, Set.of(), false);
            SimulatedMemberTable table = new SimulatedMemberTable(simulation);
            assertThatCode(simulation::run).as("seed %d", seed).doesNotThrowAnyException();
            dead += table.removedDead.size();
            alive += table.removedAlive.size();
        }
        System.out.println("SIMULATION early removals: seeds=" + SEEDS + " dead=" + dead + " alive=" + alive);
        assertThat(dead + alive).as("the rule removes members").isPositive();
    }
}
