package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A seed fails if it never comes to rest, even if each child runs where it belongs. */
class UnrestTest {

    private static final String CHILD = "child-0";

    @Test
    void requestAtEachSweep() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, Simulation.SWEEP, node -> {
            var unused = node.transport().control(node.id(), new ChildRequest.Claim("none", 1, null));
        });
        assertFails(simulation, "CLAIM of none");
    }

    @Test
    void leaseRoundsWithoutPause() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, 20, node -> {
            var unused = node.host().confirmation();
        });
        assertFails(simulation, "LEASE of");
    }

    @ParameterizedTest
    @EnumSource
    void writeAtEachSweep(Mode mode) {
        Simulation simulation = new Simulation(mode, 0, Set.of(), false);
        repeat(
                simulation,
                Simulation.SWEEP,
                any -> simulation.nodes().forEach(node -> {
                    var unused = node.host().changeIfRunning(CHILD, record -> record.withSpec(record.spec()));
                }));
        assertFails(simulation, "_WRITE of " + CHILD);
    }

    @Test
    void membersThatAreLostAgainAndAgain() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, Simulation.SWEEP, node -> simulation.referee.lost());
        assertFails(simulation, "the members never came to rest");
    }

    @Test
    void taskThatSubmitsItself() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, Simulation.SWEEP, node -> loop(node.threads().control()));
        assertFails(simulation, "time stands still");
    }

    @Test
    void messagesThatTakeNoTime() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, Simulation.SWEEP, node -> loop(task -> node.after(0, task)));
        assertFails(simulation, "time stands still");
    }

    @Test
    void accountThatNeverGetsIdle() {
        Simulation simulation = new Simulation(0, Set.of(), false);
        repeat(simulation, 100, node -> simulation.callers.repeat(0));
        assertFails(simulation, "the account never came to rest");
    }

    private static void loop(Executor executor) {
        executor.execute(() -> loop(executor));
    }

    /** Runs an action for ever, on the newest node, when the faults have ended. */
    private static void repeat(Simulation simulation, long period, Consumer<SimulatedNode> action) {
        simulation.after(period, () -> {
            if (simulation.calm()) {
                simulation.nodes().stream()
                        .filter(SimulatedNode::isReady)
                        .reduce((older, newer) -> newer)
                        .ifPresent(action);
            }
            repeat(simulation, period, action);
        });
    }

    private static void assertFails(Simulation simulation, String message) {
        assertThatThrownBy(simulation::run)
                .isInstanceOf(Simulation.Violation.class)
                .hasMessageContaining("never came to rest")
                .hasMessageContaining(message);
    }
}
