package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;

/** A new cluster is not stable for a second, so its nodes repeat their passes. */
class RepeatedPassTest {

    @Test
    void earlierEventsCauseNoMoreRepeatedPasses() {
        assertThat(readsAfterEvents(12)).isPositive().isEqualTo(readsAfterEvents(1));
    }

    private static int readsAfterEvents(int events) {
        Simulation simulation = new Simulation(5, Set.of(), false);
        assertThat(simulation.eventsSuppressed).isFalse();
        SimulatedNode node = LeaseRequestTest.startNodes(simulation, 3).get(0);
        simulation.runUntil(simulation.now() + 100);
        for (int i = 0; i < events; i++) {
            node.onEvent();
            simulation.runUntil(simulation.now() + 20);
        }
        simulation.runUntil(simulation.now() + 50);
        int before = node.threads().reads();
        simulation.runUntil(simulation.now() + Simulation.STABLE_AFTER / 2);
        return node.threads().reads() - before;
    }
}
