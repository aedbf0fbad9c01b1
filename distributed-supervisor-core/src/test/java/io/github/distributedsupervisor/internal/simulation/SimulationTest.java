package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Shows that clusters with random faults keep the promises of the library. docs/simulation.md lists the options. */
class SimulationTest {

    private static final int SEEDS = Integer.getInteger("simulation.seeds", 100);
    private static final int SLOW_SEEDS = SEEDS / 5;
    private static final @Nullable Long ONE_SEED = Long.getLong("simulation.seed");
    private static final Path PAGE = Path.of("../docs/simulation.md");
    private static final int ENOUGH = 30_000;
    private static final int SEARCHED_AT_ONCE = 64;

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

    @Test
    void runsEachNameOnceAndWhereItBelongs() {
        if (ONE_SEED != null) {
            assertThat(failureOf(ONE_SEED, null)).isNull();
            return;
        }
        LongAdder starts = new LongAdder();
        List<Long> broken = LongStream.range(-SLOW_SEEDS, SEEDS)
                .parallel()
                .filter(seed -> isBroken(seed, null, starts))
                .boxed()
                .toList();
        assertThat(broken.isEmpty() ? null : failureOf(broken.get(0), null))
                .as("seeds that break: %s", broken)
                .isNull();
        System.out.println(
                "SIMULATION seeds=" + SEEDS + " slow=" + SLOW_SEEDS + " instances=" + starts.sum() + " broken=0");
        assertThat(starts.sum()).as("the simulation does something").isGreaterThan(10L * SEEDS);
    }

    @Test
    void sameSeedGivesSameTrace() {
        Simulation first = new Simulation(7, null, true);
        Simulation second = new Simulation(7, null, true);
        first.run();
        second.run();

        assertThat(first.trace()).isNotEmpty().isEqualTo(second.trace());
    }

    /** Tries the seed of the page first. A change of the library can make it pass; another one is then searched. */
    @Tag("slow")
    @Tag("mitigations")
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {
                "MEMBERS_ONLY",
                "MERGED_START",
                "SAME_INCARNATION",
                "ONCE_ON_A_NODE",
                "REMOVE_WHEN_GONE",
                "LAPSE",
                "BEFORE_IT_CAME",
                "LAST_QUORUM",
                "STILL_TOGETHER",
                "STOP_AT_MERGING",
                "PROMISE"
            })
    void findsFailureWithoutMitigation(Mitigation mitigation) throws IOException {
        long listed = listedSeed(mitigation);
        OptionalLong found = isBrokenWithout(mitigation, listed) ? OptionalLong.of(listed) : OptionalLong.empty();
        // in short ranges, because a parallel stream finishes the ranges that it has begun
        for (long from = 0; found.isEmpty() && from < ENOUGH; from += SEARCHED_AT_ONCE) {
            found = LongStream.range(from, from + SEARCHED_AT_ONCE)
                    .parallel()
                    .filter(seed -> isBrokenWithout(mitigation, seed))
                    .findFirst();
        }

        assertThat(found)
                .as("a seed that breaks without: " + mitigation.meaning())
                .isPresent();
        String failure = failureOf(found.getAsLong(), mitigation);
        System.out.println("SIMULATION without " + mitigation + ": "
                + Objects.requireNonNull(failure).lines().findFirst().orElseThrow());
    }

    private static long listedSeed(Mitigation mitigation) throws IOException {
        Matcher row = Pattern.compile(Pattern.quote("| " + mitigation.meaning() + " | ") + "(\\d+)")
                .matcher(Files.readString(PAGE));
        assertThat(row.find())
                .as("%s has a row for: %s", PAGE, mitigation.meaning())
                .isTrue();
        return Long.parseLong(row.group(1));
    }

    /** Whether the seed fails without this rule, but not when only {@link Mitigation#before} is switched off. */
    private static boolean isBrokenWithout(Mitigation mitigation, long seed) {
        Mitigation before = mitigation.before();
        return isBroken(seed, mitigation, new LongAdder())
                && (before == null || !isBroken(seed, before, new LongAdder()));
    }

    private static boolean isBroken(long seed, @Nullable Mitigation off, LongAdder starts) {
        Simulation simulation = new Simulation(seed, off, false);
        try {
            simulation.run();
            starts.add(simulation.referee.starts());
            return false;
        } catch (Simulation.Violation e) {
            return true;
        }
    }

    /** Returns the broken promise and the last steps before it; null when all promises were kept. */
    private static @Nullable String failureOf(long seed, @Nullable Mitigation off) {
        Simulation simulation = new Simulation(seed, off, true);
        try {
            simulation.run();
            return null;
        } catch (Simulation.Violation e) {
            return "seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", simulation.trace());
        }
    }
}
