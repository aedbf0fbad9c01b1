package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** After the death of a node, reads of records wait until its partitions have new owners. */
class SlowReadTest {

    private static final String NAME = "child-0";

    private final Simulation simulation = new Simulation(5, Set.of(), false);

    @Test
    void newChildIsSuspectedDespiteSlowReads() {
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LONGEST_LEASE);
        for (int i = 0; i < 3; i++) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.runFor(5_000);
        new SimulatedClients(simulation).start(NAME, Restart.PERMANENT);
        simulation.runFor(PoisonSuspicion.WELL_MILLIS - 200);

        simulation.grid.only().members().forEach(node -> node.threads().slowDownReads(1_000));
        simulation.end(simulation.nodeOf(simulation.grid.record(NAME).host()), 0);
        simulation.runFor(10_000);

        assertThat(simulation.grid.record(NAME).history().lastFailures())
                .extracting(ChildFailure::type)
                .containsExactly("node lost");
    }
}
