package io.github.distributedsupervisor.internal.simulation;

import static io.github.distributedsupervisor.internal.simulation.SimulatedBuilds.BLUE;
import static io.github.distributedsupervisor.internal.simulation.SimulatedBuilds.GREEN;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

/**
 * Plays deployments with two builds. Where a child runs is checked with known faults, because it may go to any build
 * while the nodes of its own are out of reach. With random faults, the usual promises are checked.
 */
class BuildSimulationTest {

    private static final int SEEDS = Integer.getInteger("simulation.seeds", 120);
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.github.distributedsupervisor.internal");

    private static final List<String> CALLED = namesOf("called-", 24);
    private static final List<String> REMINDED = namesOf("reminded-", 6);
    private static final List<String> WORKERS = namesOf("worker-", 6);
    private static final List<String> ALL =
            Stream.of(CALLED, REMINDED, WORKERS).flatMap(List::stream).toList();

    /** Until the other build has been idle for long enough, and has said so, and each child has had a call. */
    private static final long SWITCH_MILLIS = Traffic.WINDOW_MILLIS + 2 * Simulation.SWEEP + 5_000;

    @BeforeAll
    static void keepQuiet() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void speakAgain() {
        LOG.setLevel(null);
    }

    private static List<String> namesOf(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
    }

    static LongStream fewSeeds() {
        return LongStream.range(0, Math.max(1, SEEDS / 60));
    }

    static LongStream seeds() {
        return LongStream.range(0, SEEDS / 20);
    }

    /** Blue nodes that have all children and all requests. */
    private static final class Deployment {
        final Simulation simulation;
        final SimulatedBuilds builds;
        final List<SimulatedNode> blue = new ArrayList<>();

        Deployment(long seed, int nodes) {
            simulation = new Simulation(Mode.ROWS, seed % 200, Set.of(), false);
            builds = simulation.builds;
            simulation.names.addAll(ALL);
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LEASE);
            IntStream.range(0, nodes).forEach(i -> blue.add(add(BLUE)));
            PlannedRun reminder = new PlannedRun(
                    "beat", Duration.ofMillis(SimulatedClients.RARELY).toString(), Missed.ONCE, 0, null);
            CALLED.forEach(name -> builds.start(blue.get(0), spec(name, 0, List.of())));
            WORKERS.forEach(name -> builds.start(blue.get(0), spec(name, 0, List.of())));
            REMINDED.forEach(name -> builds.start(blue.get(0), spec(name, 200, List.of(reminder))));
            builds.route(CALLED, Long.MAX_VALUE);
            simulation.runFor(Traffic.WINDOW_MILLIS);
            assertThat(ALL).allSatisfy(name -> assertThat(builds.buildsOf(name)).containsExactly(BLUE));
        }

        SimulatedNode add(String build) {
            builds.ofNode = number -> build;
            SimulatedNode node = simulation.newNode();
            simulation.grid.join(node);
            simulation.await(node::isActive);
            simulation.runFor(2 * Simulation.LEASE.toMillis());
            return node;
        }

        void remove(SimulatedNode node) {
            node.drain();
            simulation.await(node::ended);
        }

        void assertRuns(List<String> names, String... onBuilds) {
            for (String name : names) {
                assertThat(builds.buildsOf(name)).as(name).containsExactly(onBuilds);
            }
        }

        /** How often the called children have changed their node. */
        int moves() {
            return CALLED.stream()
                    .mapToInt(name -> builds.hostsOf(name).size() - 1)
                    .sum();
        }

        void assertAwake(List<String> names) {
            assertThat(names)
                    .allMatch(name -> simulation.nodes().stream()
                            .anyMatch(node -> node.running() && node.host().hosts(name)));
        }

        private static StoredSpec spec(String name, long sleepMillis, List<PlannedRun> runs) {
            return new StoredSpec(
                    SimulatedClients.TYPE,
                    name,
                    new byte[0],
                    Restart.PERMANENT,
                    Shutdown.infinity(),
                    SimulatedClients.OFTEN,
                    null,
                    sleepMillis,
                    Set.of(),
                    runs,
                    false);
        }
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void anIdleBuildHostsNothingWhileNodesComeAndGo(long seed) {
        Deployment cluster = new Deployment(seed, 3);
        Simulation simulation = cluster.simulation;
        cluster.builds.idle = GREEN;

        cluster.add(GREEN);
        cluster.add(GREEN);
        simulation.runFor(SimulatedClients.RARELY);
        cluster.remove(cluster.blue.get(0));
        SimulatedNode added = cluster.add(BLUE);
        simulation.faults.crash(cluster.blue.get(1));
        simulation.runFor(2 * SimulatedClients.RARELY);

        cluster.assertRuns(ALL, BLUE);
        cluster.assertAwake(CALLED);
        cluster.assertAwake(WORKERS);
        assertThat(added.host().count()).as("blue still balances").isPositive();
    }

    /** A pass of the coordinator may see a new record before its node has claimed it. */
    @ParameterizedTest
    @MethodSource("fewSeeds")
    void newChildrenRunOnTheBuildThatAsksForThem(long seed) {
        Deployment cluster = new Deployment(seed, 2);
        SimulatedNode green = cluster.add(GREEN);
        List<String> names = namesOf("new-", 200);
        cluster.simulation.names.addAll(names);

        for (List<String> some : IntStream.range(0, 50)
                .mapToObj(i -> names.subList(4 * i, 4 * i + 4))
                .toList()) {
            some.forEach(name -> cluster.builds.start(green, Deployment.spec(name, 0, List.of())));
            green.pause(); // its claims wait
            cluster.simulation.runFor(150);
            green.resume(false);
            cluster.simulation.runFor(20);
        }
        cluster.simulation.runFor(Simulation.SWEEP);

        cluster.assertRuns(names, GREEN);
    }

    @ParameterizedTest
    @MethodSource("fewSeeds")
    void aSwitchMovesEachCalledChildOnceInEachDirection(long seed) {
        Deployment cluster = new Deployment(seed, 2);
        cluster.add(GREEN);
        cluster.add(GREEN);

        cluster.simulation.runFor(Traffic.WINDOW_MILLIS); // the new partitions can move children within blue
        int before = cluster.moves();

        cluster.builds.percentOfGreen = 100;
        cluster.simulation.runFor(SWITCH_MILLIS);
        cluster.assertRuns(CALLED, BLUE, GREEN);
        cluster.simulation.runFor(SimulatedClients.RARELY);
        cluster.assertRuns(REMINDED, BLUE, GREEN);

        cluster.builds.percentOfGreen = 0;
        cluster.simulation.runFor(SWITCH_MILLIS);
        cluster.assertRuns(CALLED, BLUE, GREEN, BLUE);
        cluster.assertRuns(WORKERS, BLUE);
        assertThat(cluster.moves() - before).isEqualTo(2 * CALLED.size());
    }

    @ParameterizedTest
    @ValueSource(ints = {10, 50, 90})
    void buildsThatBothGetRequestsPassNoChildBackAndForth(int percent) {
        Deployment cluster = new Deployment(percent, 2);
        cluster.add(GREEN);

        cluster.builds.percentOfGreen = percent;
        cluster.simulation.runFor(120_000);

        assertThat(CALLED)
                .allSatisfy(name -> assertThat(cluster.builds.buildsOf(name)).hasSizeLessThanOrEqualTo(2));
        cluster.assertRuns(percent == 10 ? ALL : WORKERS, BLUE);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 4})
    void aRollingUpdateMovesEachChildAboutOnce(int nodes) {
        Deployment cluster = new Deployment(nodes, nodes);
        cluster.builds.percentOfGreen = null;

        for (SimulatedNode old : cluster.blue) {
            cluster.add(GREEN);
            cluster.simulation.runFor(5_000);
            cluster.remove(old);
        }
        cluster.simulation.runFor(10_000);

        cluster.assertRuns(CALLED, BLUE, GREEN);
        cluster.assertAwake(CALLED);
        double moves = (double) cluster.moves() / CALLED.size();
        System.out.println("SIMULATION rolling update of " + nodes + " nodes: " + moves + " moves for each child");
        assertThat(moves).isLessThan(2);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void twoBuildsKeepThePromisesUnderRandomFaults(long seed) {
        for (Mode mode : Mode.values()) {
            Simulation simulation = new Simulation(mode, seed, Set.of(), true);
            simulation.builds.ofNode = number -> number % 2 == 0 ? BLUE : GREEN;
            simulation.builds.percentOfGreen = 100; // so that children which blue has started move
            simulation.after(
                    simulation.between(0, 15_000), () -> simulation.builds.percentOfGreen = (int) seed % 3 * 50);
            simulation.builds.route(List.of("child-0", "child-2", "child-3", Account.NAME), 20_000);
            try {
                simulation.run();
            } catch (Simulation.Violation e) {
                throw new AssertionError(
                        mode + ": " + e.getMessage() + "\n" + String.join("\n", simulation.trace()), e);
            }
        }
    }
}
