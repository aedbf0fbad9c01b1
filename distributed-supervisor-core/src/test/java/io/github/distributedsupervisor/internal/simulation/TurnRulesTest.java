package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Shows that the {@link TurnReferee} notices each broken rule of a turn. The seeds only vary the delays. */
class TurnRulesTest {

    private static final int MOST_SEEDS = 200;

    /** Keeps the account awake. */
    private static final long SOON = 6_000;

    static Stream<Arguments> scripts() {
        return Stream.of(
                script(Mitigation.REMINDERS_WITH_STATE, "the state and the reminders", Play::hostDiesInACall),
                script(Mitigation.RECEIPTS_WITH_STATE, "the state and the receipts", Play::hostDiesInACall),
                script(Mitigation.END_OF_RUN_WITH_STATE, "the state and the reminders", Play::hostDiesInARun),
                script(Mitigation.COMMIT_BEFORE_ANSWER, "an answered call was lost", Play::hostDiesInACall),
                script(Mitigation.END_BEFORE_ANSWER, "an answered termination was undone", Play::hostDiesInTheLastCall),
                script(Mitigation.RECEIPTS_IN_TOMBSTONE, "the receipt of an answered call", Play::repeatsTheLastCall),
                script(Mitigation.RECEIPTS_RESTORED, "a key takes effect twice", Play::repeatsTheLastCall),
                script(Mitigation.RECEIPTS_RESTORED, "a key takes effect twice", Play::repeatsAfterExpiry),
                Arguments.of(Mitigation.CRASH_TAKES_BACK, "a turn that crashed was saved", (Consumer<Simulation>)
                        Simulation::run));
    }

    private static Arguments script(Mitigation rule, String failure, Consumer<Play> script) {
        return Arguments.of(rule, failure, (Consumer<Simulation>) simulation -> script.accept(new Play(simulation)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    void failsOnlyWithoutItsRule(Mitigation rule, String failure, Consumer<Simulation> script) {
        List<Long> found = LongStream.range(0, MOST_SEEDS)
                .filter(seed -> Objects.requireNonNullElse(failureOf(Mode.MAJORITY, seed, Set.of(rule), script), "")
                        .startsWith(failure))
                .limit(1)
                .boxed()
                .toList();
        assertThat(found).as("a seed that fails without: %s", rule.meaning()).isNotEmpty();
        System.out.println("SIMULATION without " + rule + ": seed " + found.get(0));
        for (Mode mode : Mode.values()) {
            assertThat(failureOf(mode, found.get(0), Set.of(), script))
                    .as("with all rules, in the mode %s", mode)
                    .isNull();
        }
    }

    private static @Nullable String failureOf(Mode mode, long seed, Set<Mitigation> off, Consumer<Simulation> script) {
        try {
            script.accept(new Simulation(mode, seed, off, false));
            return null;
        } catch (Simulation.Violation e) {
            return e.getMessage();
        }
    }

    /** Three nodes, and an account that has answered its first call. */
    private static final class Play {

        private final Simulation simulation;
        private final AccountCallers callers;
        private final List<SimulatedProcess> begun = new ArrayList<>();

        Play(Simulation simulation) {
            this.simulation = simulation;
            this.callers = simulation.callers;
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LEASE);
            simulation.referee.onBegin(begun::add);
            for (int i = 0; i < 3; i++) {
                simulation.grid.join(simulation.newNode(0));
            }
            simulation.runFor(5_000);
            callers.add(SOON);
            awaitAnswers();
        }

        void hostDiesInACall() {
            callers.add(SOON);
            hostDiesWithin(20);
        }

        void hostDiesInARun() {
            callers.add(0);
            hostDiesWithin(30);
        }

        void hostDiesInTheLastCall() {
            callers.close();
            hostDiesWithin(20);
        }

        private void hostDiesWithin(long millis) {
            simulation.runFor(simulation.between(0, millis));
            simulation.end(begun.get(begun.size() - 1).node(), 100);
            callers.add(AccountCalls.KEEP);
            awaitAnswers();
        }

        void repeatsTheLastCall() {
            callers.close();
            awaitAnswers();
            repeatInNextLife(1);
        }

        void repeatsAfterExpiry() {
            callers.add(AccountCalls.CANCEL);
            awaitAnswers();
            repeatInNextLife(0);
        }

        private void repeatInNextLife(int key) {
            simulation.runFor(5 * Simulation.SWEEP);
            assertThat(simulation.referee.workOfAccount(simulation.grid.only()))
                    .as("the account is gone")
                    .isNull();
            callers.repeat(key);
            awaitAnswers();
        }

        private void awaitAnswers() {
            for (int i = 0; i < 600 && callers.unanswered() > 0; i++) {
                simulation.runFor(100);
            }
            assertThat(callers.unanswered()).isZero();
        }
    }
}
