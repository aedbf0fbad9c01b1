package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Shows that each name has one registration, and each watcher the truth, after lost and reordered updates, lost nodes and merges. */
class PresenceSimulationTest {

    private static final int SEEDS = Integer.getInteger("simulation.seeds", 12);
    private static final @Nullable Long ONE_SEED = Long.getLong("simulation.seed");
    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.github.distributedsupervisor.internal");

    /** The simulated faults would log too many warnings. */
    @BeforeAll
    static void keepQuiet() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void speakAgain() {
        LOG.setLevel(null);
    }

    /** Each sixth has a slow network. */
    private static LongStream seeds() {
        return ONE_SEED != null
                ? LongStream.of(ONE_SEED)
                : LongStream.range(0, SEEDS).map(i -> i % 6 == 5 ? -i : i);
    }

    private static Simulation of(Mode mode, long seed, boolean traced) {
        return of(mode, seed, traced, true);
    }

    private static Simulation of(Mode mode, long seed, boolean traced, boolean ticks) {
        Simulation simulation = new Simulation(mode, seed, Set.of(), traced);
        simulation.presence = new SimulatedPresence(simulation, ticks);
        return simulation;
    }

    /** Returns the broken promise and the last steps before it; null when all promises were kept. */
    private static @Nullable String failureOf(Simulation simulation) {
        try {
            simulation.run();
            simulation.presence.judge();
            return null;
        } catch (Simulation.Violation e) {
            return e.getMessage() + "\n" + String.join("\n", simulation.trace());
        }
    }

    @ParameterizedTest
    @EnumSource
    void eachWatcherEndsAtTheTruth(Mode mode) {
        LongAdder replaced = new LongAdder();
        LongAdder lost = new LongAdder();
        List<Long> broken = seeds().filter(seed -> {
                    Simulation simulation = of(mode, seed, false);
                    String failure = failureOf(simulation);
                    replaced.add(simulation.presence.replaced);
                    lost.add(simulation.presence.lostWithNode);
                    return failure != null;
                })
                .boxed()
                .toList();

        assertThat(broken.isEmpty() ? null : failureOf(of(mode, broken.get(0), true)))
                .as("seeds that break: %s", broken)
                .isNull();
        if (ONE_SEED == null) {
            assertThat(replaced.sum()).as("replaced registrations").isGreaterThan(10L * SEEDS);
            assertThat(lost.sum()).as("names that have gone with their node").isGreaterThan(SEEDS);
        }
    }

    @Test
    void sameSeedGivesSameTrace() {
        Simulation first = of(Mode.ROWS, 17, true);
        Simulation second = of(Mode.ROWS, 17, true);

        assertThat(failureOf(first)).isEqualTo(failureOf(second));
        assertThat(first.trace()).isNotEmpty().isEqualTo(second.trace());
    }

    @Test
    void randomFaultsFindAFailureWithoutTicks() {
        assertThat(seeds().mapToObj(seed -> failureOf(of(Mode.ROWS, seed, false, false)))
                        .anyMatch(failure -> failure != null
                                && failure.matches("(?s).*(looks for|a watcher on|two registrations).*")))
                .isTrue();
    }
}
