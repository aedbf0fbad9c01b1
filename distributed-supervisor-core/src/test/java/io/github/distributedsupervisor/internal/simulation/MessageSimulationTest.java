package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import io.github.distributedsupervisor.internal.simulation.SimulatedMessages.End;
import io.github.distributedsupervisor.internal.simulation.SimulatedMessages.Rule;
import io.github.distributedsupervisor.internal.simulation.SimulatedTransactions.Fate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.LoggerFactory;

/** Shows that durable messages take effect once and in order, although hints are lost and commits are late. */
class MessageSimulationTest {

    private static final int SEEDS = Integer.getInteger("simulation.seeds", 100);
    private static final @Nullable Long ONE_SEED = Long.getLong("simulation.seed");

    /** How long after the loss of its node a commit is still found. */
    private static final long LATE = 30_000;

    private static final String MISSING = "a committed message has not taken effect";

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

    // ---- random faults

    /** The seeds in which the account is transactional. Each sixth has a slow network. */
    private static LongStream seeds() {
        return LongStream.range(0, SEEDS).map(i -> (i / 10 * 20 + 10 + i % 10) * (i % 6 == 5 ? -1 : 1));
    }

    private static Simulation withMessages(long seed, boolean traced, Rule... off) {
        Simulation simulation = new Simulation(Mode.ROWS, seed, Set.of(), traced);
        assertThat(simulation.transactional).as("the tens digit is odd").isTrue();
        simulation.messages = new SimulatedMessages(simulation, Set.of(off));
        return simulation;
    }

    /** Returns the broken promise and the last steps before it; null when all promises were kept. */
    private static @Nullable String failureOf(Simulation simulation) {
        try {
            simulation.run();
            return null;
        } catch (Simulation.Violation e) {
            return e.getMessage() + "\n" + String.join("\n", simulation.trace());
        }
    }

    @Test
    void eachCommittedMessageTakesEffectOnceAndInOrder() {
        if (ONE_SEED != null) {
            assertThat(failureOf(withMessages(ONE_SEED, true))).isNull();
            return;
        }
        Totals totals = new Totals();
        List<Long> broken = seeds().parallel().filter(totals::isBroken).boxed().toList();
        assertThat(broken.isEmpty() ? null : failureOf(withMessages(broken.get(0), true)))
                .as("seeds that break: %s", broken)
                .isNull();
        System.out.println("SIMULATION of messages: seeds=" + SEEDS + " effects=" + totals.effects + " overtaken="
                + totals.overtaken + " lostHints=" + totals.lostHints + " commitsOfTheDead=" + totals.ofTheDead);
        assertThat(totals.effects.sum()).as("messages that took effect").isGreaterThan(5L * SEEDS);
        assertThat(totals.overtaken.sum()).as("ids that committed out of order").isGreaterThan(SEEDS / 4);
        assertThat(totals.lostHints.sum()).as("lost hints").isGreaterThan(SEEDS);
        assertThat(totals.ofTheDead.sum())
                .as("commits after the end of their node")
                .isGreaterThan(SEEDS / 20);
    }

    private static final class Totals {
        final LongAdder effects = new LongAdder();
        final LongAdder overtaken = new LongAdder();
        final LongAdder lostHints = new LongAdder();
        final LongAdder ofTheDead = new LongAdder();

        boolean isBroken(long seed) {
            Simulation simulation = withMessages(seed, false);
            String failure = failureOf(simulation);
            effects.add(simulation.messages.referee.effects());
            overtaken.add(simulation.messages.referee.overtaken());
            lostHints.add(simulation.messages.lostHints());
            ofTheDead.add(simulation.messages.commitsOfTheDead());
            return failure != null;
        }
    }

    @Test
    void sameSeedGivesSameTrace() {
        Simulation first = withMessages(17, true);
        Simulation second = withMessages(17, true);
        first.run();
        second.run();
        assertThat(first.trace()).isNotEmpty().isEqualTo(second.trace());
    }

    @ParameterizedTest
    @EnumSource
    void randomFaultsFindAFailureWithout(Rule rule) {
        String expected = switch (rule) {
            case DELETION -> "a message takes effect twice";
            case NO_CURSOR, LOWEST_FIRST -> "a message overtakes an earlier one";
            case SWEEP -> MISSING;
        };
        assertThat(seeds().mapToObj(seed -> failureOf(withMessages(seed, false, rule)))
                        .anyMatch(failure -> failure != null && failure.contains(expected)))
                .as("a seed in which %s", expected)
                .isTrue();
    }

    // ---- scripts

    private static void needs(Rule rule, String failure, Consumer<Play> script) {
        script.accept(new Play());
        assertThatThrownBy(() -> script.accept(new Play(rule))).hasMessageContaining(failure);
    }

    @Test
    void sweepMakesUpForALostHint() {
        needs(Rule.SWEEP, MISSING, play -> {
            play.messages.send(play.sender, 1, 0, End.ANSWER_LOST);
            play.endsAfter(2 * Simulation.SWEEP, 1);
        });
    }

    @Test
    void lowerIdThatCommitsLaterStillArrives() {
        needs(Rule.NO_CURSOR, MISSING, play -> {
            play.messages.send(play.sender, 1, 1_000, End.COMMIT);
            play.messages.send(play.sender, 1, 500, End.ROLLBACK);
            play.messages.send(play.sender, 1, 0, End.COMMIT);
            play.endsAfter(2 * Simulation.SWEEP, 2);
            assertThat(play.messages.referee.overtaken()).isEqualTo(1);
        });
    }

    @Test
    void firstMessageArrivesAlthoughItCommitsLongAfterTheEndOfItsNode() {
        needs(Rule.SWEEP, MISSING, play -> {
            play.simulation.runFor(LATE);
            play.messages.send(play.sender, 1, LATE - 5_000, End.COMMIT);
            play.simulation.end(play.sender, 10);
            play.endsAfter(LATE + 4 * Simulation.SWEEP, 1);
        });
    }

    /** The new node has not seen the loss of any member. */
    @Test
    void messageArrivesThatCommitsAfterAllNodesWereReplaced() {
        Play play = new Play();
        play.messages.send(play.sender, 1, LATE - 5_000, End.COMMIT);
        play.simulation.nodes().forEach(node -> play.simulation.end(node, 10));
        play.simulation.runFor(1_000);
        play.simulation.grid.join(play.simulation.newNode(0));
        play.endsAfter(2 * LATE, 1);
    }

    @ParameterizedTest
    @EnumSource
    void messagesTakeEffectOnceWhateverBecomesOfTheReceiversCommit(Fate fate) {
        needs(Rule.DELETION, "a message takes effect twice", play -> {
            play.simulation.nextCommits.add(fate);
            play.messages.send(play.sender, 2, 0, End.COMMIT);
            play.simulation.runFor(5 * Simulation.SWEEP);
            play.messages.send(play.sender, 1, 0, End.COMMIT);
            play.endsAfter(2 * Simulation.SWEEP, 3);
        });
    }

    /** Three calm nodes, none of which has seen a message. */
    private static final class Play {

        final Simulation simulation;
        final SimulatedMessages messages;
        final SimulatedNode sender;

        Play(Rule... off) {
            simulation = withMessages(10, false, off);
            messages = simulation.messages;
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LEASE);
            for (int i = 0; i < 3; i++) {
                simulation.grid.join(simulation.newNode(0));
            }
            simulation.runFor(5_000);
            sender = simulation.nodes().get(2);
        }

        void endsAfter(long millis, int effects) {
            simulation.runFor(millis);
            assertThat(messages.work()).isNull();
            assertThat(messages.referee.effects()).isEqualTo(effects);
            assertThat(messages.rows).isEmpty();
        }
    }
}
