package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

/**
 * Shows that clusters with random faults keep the promises of the library. docs/design/simulation.md lists the options.
 *
 * <p>The nodes consist of the real classes, because a model of the rules would drift from them. Only Hazelcast, the
 * network, threads, clocks, the database and the process of a child are simulated. Each seed chooses a
 * {@link Scenario}, in which users start, move and terminate children. Negative seeds have a slow network. Those that
 * end in 850 to 999 behave like a large cluster: they check their records in small slices. In each third hundred of seeds,
 * nodes warm up for up to three seconds.
 *
 * <p>In the mode {@code ROWS}, nodes also propose random lists. Short leases hold the entities, a listener and, in every
 * other run of twenty seeds, a worker with {@code fastFailover}. Some runs of a job outlast them. In each thirteenth seed, no node
 * reaches another one until the faults end. {@link CallReferee} checks the calls that go through real channels.
 * A quarter of the seeds include nodes whose outage tolerance is three leases.
 *
 * <p>One child, the {@link Account}, takes real turns. {@link TurnReferee}, {@link SimulatedTable},
 * {@link MessageReferee} and {@link Unrest} describe their faults and checks. Only {@link MessageSimulationTest} sends
 * durable messages.
 *
 * <h2>What is left out</h2>
 *
 * <p>The checks are relaxed where all current copies of a partition were lost, but never for a {@code STORED}
 * checkpoint in the database mode.
 *
 * <p>With a majority, the simulation avoids the cases in which one instance is not promised:
 *
 * <ul>
 *   <li>New nodes during a network partition, except one in the scenario {@code REPLACEMENT}. Say {@code c} of
 *       {@code a b c} is cut off, and {@code d} joins {@code a b}. All still count three nodes, so after a cut between
 *       {@code a c} and {@code b d} both sides have a majority.
 *   <li>A fault while the first nodes join.
 *   <li>A cut while the nodes disagree on who belongs to a new cluster: one counts a node that is not yet its member,
 *       or a new node still counts only itself.
 *   <li>A map that is cleared just after the members have changed.
 * </ul>
 *
 * <p>{@code KnownLimitsTest} shows a new cluster that gets two majorities step by step. Clocks begin up to an hour apart.
 * With a majority, two thirds of the seeds put the processes on one or two machines, where they prove each other's death,
 * and half of them give the nodes a list of the first members. {@code MajorityRulesTest} has the scripts of these rules.
 *
 * <p>A simulated merge moves all records in one step; {@code SlowMergeTest} covers merges that take long. The
 * simulation does not reach batched starts and writes, or a full {@code HandOffQueue}, which have their own tests.
 * Neither does it reach the thread of a child ({@code ChildProcess}), reentrant children or streams.
 *
 * <h2>Each rule is needed</h2>
 *
 * <p>{@code findsFailureWithoutMitigation} switches off one rule at a time, from outside the real classes, and checks
 * that its seed then fails. The seeds stand beside the rules in the test code. A change of the protocol changes what
 * each seed plays; {@code .ci/seeds} then searches for new ones. Nine rules are needed in only one of many thousand
 * seeds, so {@code ScriptedFaultsTest} plays their faults step by step, with and without the rule.
 * {@code TurnRulesTest} does the same for the rules of a turn. For the same reason, a defect that a seed has found gets
 * a script, as in {@code ClearedMapTest}, and no fixed seed.
 *
 * <p>Two rules have neither a seed nor a script: a failed start on one side of a network partition does not remove the
 * child of the other, and a record is not removed while its instance exists. The groups of {@code PoisonCheck} and
 * {@code GroupRules.applicants} have no switch.
 */
class SimulationTest {

    private static final int SEEDS = Integer.getInteger("simulation.seeds", 120);
    private static final int SLOW_SEEDS = SEEDS / 6;
    private static final @Nullable Long ONE_SEED = Long.getLong("simulation.seed");
    private static final @Nullable String ONE_MODE = System.getProperty("simulation.mode");
    private static final int ENOUGH = 500_000;
    private static final boolean SEARCHES = Boolean.getBoolean("simulation.search");

    private static final Logger LOG = (Logger) LoggerFactory.getLogger("io.github.distributedsupervisor.internal");

    private static final class Totals {
        final LongAdder starts = new LongAdder();
        final LongAdder answers = new LongAdder();
        final LongAdder unknownCommits = new LongAdder();
        final LongAdder reads = new LongAdder();
        final LongAdder calls = new LongAdder();
    }

    /** The simulated faults would log too many warnings. */
    @BeforeAll
    static void keepQuiet() {
        LOG.setLevel(Level.OFF);
    }

    @AfterAll
    static void speakAgain() {
        LOG.setLevel(null);
    }

    @ParameterizedTest
    @EnumSource
    void runsEachNameOnceAndWhereItBelongs(Mode mode) {
        assumeTrue(ONE_MODE == null || mode.name().equals(ONE_MODE));
        if (ONE_SEED != null) {
            assertThat(failureOf(mode, ONE_SEED, Set.of())).isNull();
            return;
        }
        Totals totals = new Totals();
        List<Long> broken = search(-SLOW_SEEDS, SEEDS - SLOW_SEEDS, 10, seed -> isBroken(mode, seed, Set.of(), totals));
        assertThat(broken.isEmpty() ? null : failureOf(mode, broken.get(0), Set.of()))
                .as("seeds that break: %s", broken)
                .isNull();
        System.out.println("SIMULATION mode=" + mode + " seeds=" + SEEDS + " slow=" + SLOW_SEEDS + " instances="
                + totals.starts.sum() + " answers=" + totals.answers.sum() + " broken=0");
        assertThat(totals.starts.sum()).as("the simulation does something").isGreaterThan(10L * SEEDS);
        assertThat(totals.answers.sum()).as("the account answers calls").isGreaterThan(5L * SEEDS);
        if (mode == Mode.ROWS) {
            assertThat(totals.unknownCommits.sum())
                    .as("commits with an unknown outcome")
                    .isGreaterThan(SEEDS / 4);
            assertThat(totals.reads.sum()).as("reads").isGreaterThan(SEEDS);
            assertThat(totals.calls.sum()).as("answered calls through channels").isGreaterThan(20L * SEEDS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void slicesKeepThePromises(Mode mode) {
        assertThat(search(
                        Simulation.AS_IF_LARGE,
                        Simulation.AS_IF_LARGE + 20,
                        1,
                        seed -> isBroken(mode, seed, Set.of(), new Totals())))
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void sameSeedGivesSameTrace(Mode mode) {
        Simulation first = new Simulation(mode, 7, Set.of(), true);
        Simulation second = new Simulation(mode, 7, Set.of(), true);
        first.run();
        second.run();
        assertThat(first.trace()).isNotEmpty().isEqualTo(second.trace());
    }

    static Stream<Mitigation> rulesWithSeeds() {
        return Stream.of(Mitigation.values()).filter(rule -> rule.seed != null);
    }

    /** Tries the seed of the rule. A change of the library can make it pass; {@code .ci/seeds} then finds a similar one. */
    @Tag("slow")
    @Tag("mitigations")
    @ParameterizedTest
    @MethodSource("rulesWithSeeds")
    void findsFailureWithoutMitigation(Mitigation mitigation) {
        assumeTrue(ONE_MODE == null || mitigation.mode.name().equals(ONE_MODE));
        long listed = Objects.requireNonNull(mitigation.seed);
        long from = listed < 0 ? -ENOUGH : 0;
        List<Long> found = isBrokenWithout(mitigation, listed)
                ? List.of(listed)
                : search(
                        from,
                        from + (SEARCHES ? ENOUGH : 0),
                        1,
                        seed -> Scenario.of(seed) == Scenario.of(listed) && isBrokenWithout(mitigation, seed));
        assertThat(found)
                .as("a seed that breaks without: %s; .ci/seeds searches one", mitigation.meaning())
                .isNotEmpty();
        String failure = failureOf(mitigation.mode, found.get(0), mitigation.withTwins());
        System.out.println("SIMULATION without " + mitigation + ": "
                + Objects.requireNonNull(failure).lines().findFirst().orElseThrow());
    }

    /** Tests seeds in their order, on all processors, until enough of them match. */
    private static List<Long> search(long from, long to, int enough, LongPredicate matches) {
        AtomicLong next = new AtomicLong(from);
        Set<Long> found = new ConcurrentSkipListSet<>();
        IntStream.range(0, Runtime.getRuntime().availableProcessors())
                .parallel()
                .forEach(worker -> {
                    for (long seed = next.getAndIncrement();
                            seed < to && found.size() < enough;
                            seed = next.getAndIncrement()) {
                        if (matches.test(seed)) {
                            found.add(seed);
                        }
                    }
                });
        return List.copyOf(found);
    }

    /** Whether the seed fails without this rule, but not when only the other rule against this failure is off. */
    private static boolean isBrokenWithout(Mitigation mitigation, long seed) {
        return isBroken(mitigation.mode, seed, mitigation.withTwins(), new Totals())
                && !isBroken(mitigation.mode, seed, mitigation.twins(), new Totals());
    }

    private static boolean isBroken(Mode mode, long seed, Set<Mitigation> off, Totals totals) {
        Simulation simulation = new Simulation(mode, seed, off, false);
        try {
            simulation.run();
            totals.starts.add(simulation.referee.starts());
            totals.answers.add(simulation.referee.turns.answers());
            totals.unknownCommits.add(simulation.table.unknownCommits());
            totals.calls.add(simulation.counter.referee.answers());
            totals.reads.add(simulation.referee.turns.answeredReads());
            return false;
        } catch (Simulation.Violation e) {
            return true;
        }
    }

    /** Returns the broken promise and the last steps before it; null when all promises were kept. */
    private static @Nullable String failureOf(Mode mode, long seed, Set<Mitigation> off) {
        Simulation simulation = new Simulation(mode, seed, off, true);
        try {
            simulation.run();
            return null;
        } catch (Simulation.Violation e) {
            return "seed " + seed + ": " + e.getMessage() + "\n" + String.join("\n", simulation.trace());
        }
    }
}
