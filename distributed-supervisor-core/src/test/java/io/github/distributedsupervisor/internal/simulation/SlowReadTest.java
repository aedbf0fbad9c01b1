package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.internal.placement.ReconcileLoop;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/** The cluster may change while a pass reads records. After the death of a node, that takes about a second. */
class SlowReadTest {

    private static final String NAME = "child-0";

    private final Simulation simulation = new Simulation(5, Set.of(), false);

    @BeforeEach
    void startNodes() {
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LONGEST_LEASE);
        for (int i = 0; i < 3; i++) {
            simulation.grid.join(simulation.newNode());
        }
        simulation.runFor(5_000);
    }

    @Test
    void newChildIsSuspectedDespiteSlowReads() {
        new SimulatedClients(simulation).start(NAME, Restart.PERMANENT);
        simulation.runFor(PoisonSuspicion.WELL_MILLIS - 200);

        simulation.grid.only().members().forEach(node -> node.threads().slowDownReads(1_000));
        simulation.end(simulation.nodeOf(simulation.grid.record(NAME).host()), 0);
        simulation.runFor(10_000);

        assertThat(simulation.grid.record(NAME).history().lastFailures())
                .extracting(ChildFailure::type)
                .containsExactly("node lost");
    }

    @Test
    void slowPassIsNotOverlappedByAnother() {
        SimulatedThreads threads = beginSlowRead();
        int before = threads.reads();

        simulation.nodes().get(0).parts().checks().all(); // work for another pass
        threads.reconcile().stall(20_000);
        simulation.runFor(20_100);

        assertThat(threads.reads() - before).as("reads under way").isOne();
    }

    @Test
    void abortedPassIsFollowedByAnother() {
        SimulatedThreads threads = beginSlowRead();
        int before = threads.reads();

        threads.reconcile().refuseNextTask();
        simulation.runFor(3 * Simulation.SWEEP);
        assertThat(threads.reads()).isEqualTo(before);

        simulation.runFor(3 * Simulation.SWEEP);
        assertThat(threads.reads()).isGreaterThan(before);
    }

    @Test
    void warningAboutALateReadNamesItsCause() {
        Logger logger = (Logger) LoggerFactory.getLogger(ReconcileLoop.class);
        ListAppender<ILoggingEvent> log = new ListAppender<>();
        log.start();
        logger.addAppender(log);
        try {
            SimulatedNode node = simulation.nodes().get(0);
            node.threads().slowDownReads(10_000);
            node.parts().checks().all();
            simulation.runFor(5_000);
        } finally {
            logger.detachAppender(log);
        }

        assertThat(log.list)
                .extracting(ILoggingEvent::getFormattedMessage)
                .anyMatch(line -> line.contains("Hazelcast did not answer within"));
    }

    /** The answer comes after the next sweep is due. */
    private SimulatedThreads beginSlowRead() {
        SimulatedNode node = simulation.nodes().get(0);
        node.threads().slowDownReads(Simulation.SWEEP - 100);
        node.parts().checks().all();
        simulation.runFor(50);
        return node.threads();
    }

    @Test
    void formerCoordinatorMovesNoChild() {
        SimulatedNode owner = simulation.grid.only().owner(Simulation.partitionOf(NAME));
        new SimulatedClients(simulation).start(NAME, Restart.PERMANENT);
        owner.parts().drain().rest(Duration.ofSeconds(20));
        simulation.runFor(5_000);
        String host = simulation.grid.record(NAME).host();
        assertThat(host).isNotEqualTo(owner.id());

        for (SimulatedNode node : simulation.nodes()) {
            node.threads().slowDownReads(node == owner ? 1_000 : 100);
            node.parts().checks().all();
        }
        simulation.runFor(50);
        owner.parts().drain().takeAgain();

        simulation.runFor(900);
        assertThat(simulation.grid.record(NAME).host())
                .as("while the owner reads")
                .isEqualTo(host);
        simulation.runFor(5_000);
        assertThat(simulation.grid.record(NAME).host()).isEqualTo(owner.id());
    }
}
