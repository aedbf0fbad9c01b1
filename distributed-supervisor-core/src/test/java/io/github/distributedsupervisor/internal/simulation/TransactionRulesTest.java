package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.simulation.SimulatedTransactions.Fate;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Plays the faults of a child that follows its row step by step, with and without the rule that each needs. */
class TransactionRulesTest {

    /** Only decides that the account is transactional, and varies the delays. */
    private static final long SEED = 10;

    /** With this one, the account is only durable. */
    private static final long DURABLE_SEED = 0;

    /** So many receipts do not stay in the record. */
    private static final int MANY_KEYS = 30;

    /** A reminder that keeps the account awake. */
    private static final long SOON = 9_000;

    private static void needs(Mitigation rule, String failure, Consumer<Play> script) {
        script.accept(new Play());
        assertThatThrownBy(() -> script.accept(new Play(rule))).hasMessageContaining(failure);
    }

    @ParameterizedTest
    @EnumSource
    void keyedCallTakesEffectOnce(Fate fate) {
        Play play = new Play();
        play.callWith(fate);
        assertThat(play.simulation.table.size()).isEqualTo(2);

        play.simulation.nextCommits.add(fate);
        play.simulation.callers.close();
        play.awaitAnswers();
        play.simulation.runFor(5 * Simulation.SWEEP);
        assertThat(play.simulation.table.size()).isEqualTo(3);
        assertThat(play.simulation.database.hasTombstone(Account.NAME)).isTrue();
    }

    @Test
    void anInstanceRecognizesItsOwnKeysWhenTheyHaveLeftTheRecord() {
        Play play = new Play();
        for (int i = 0; i < MANY_KEYS; i++) {
            play.callWith(Fate.COMMITTED);
        }
        int effects = play.simulation.table.size();

        play.simulation.callers.repeat(MANY_KEYS / 2);
        play.awaitAnswers();

        assertThat(play.simulation.table.size()).isEqualTo(effects);
    }

    @ParameterizedTest
    @EnumSource(names = {"ANSWER_LOST", "LATE"})
    void hostWritesNothingAfterAnUnknownCommit(Fate fate) {
        needs(Mitigation.UNKNOWN_ENDS_WRITES, "the row and the table disagree", play -> play.callWith(fate));
    }

    @Test
    void hostThatWasPausedInItsMethodCommitsNothing() {
        needs(Mitigation.COMMIT_OWNS_ROW, "a key is in the table twice", play -> {
            SimulatedProcess first = play.instance();
            play.simulation.callers.add(SOON);
            play.simulation.await(((AccountProcess) first)::isInMethod);
            first.node().pause();
            play.simulation.faults.separate(List.of(first.node()), play.simulation.nodes(), 2);
            play.simulation.grid.checkAfter(10);
            play.awaitAnswers();
            int committed = play.simulation.table.size();

            first.node().resume(false);
            play.simulation.runFor(100);

            assertThat(play.instance().node()).isNotSameAs(first.node());
            assertThat(play.simulation.table.size()).isEqualTo(committed);
        });
    }

    @Test
    void stopDoesNotSaveAStateWhoseSqlIsLost() {
        needs(Mitigation.SAVE_FOLLOWS_ROW, "the row and the table disagree", play -> {
            SimulatedProcess first = play.restoreAfterACall();

            first.node().transport().asked(new ChildRequest.Restart(Account.NAME, first.incarnation()), reply -> {});
            play.simulation.runFor(Simulation.SWEEP);

            play.callWith(Fate.COMMITTED);
            assertThat(play.instance()).isNotSameAs(first);
        });
    }

    @Test
    void turnDoesNotContinueAStateWhoseSqlIsLost() {
        needs(Mitigation.COMMIT_OWNS_ROW, "a turn has committed on an outdated state", play -> {
            SimulatedProcess first = play.restoreAfterACall();

            play.callWith(Fate.COMMITTED);

            assertThat(play.instance()).isNotSameAs(first);
        });
    }

    @Test
    void callReturnsToItsSenderWhileOnlyItsHostLacksTheDatabase() {
        Play play = new Play();
        SimulatedNode host = play.instance().node();

        play.simulation.database.cutOff(host);

        assertThat(play.replyOf(host)).isEqualTo(Reply.Refused.NOT_HERE);
        play.simulation.runFor(Simulation.LEASE.toMillis());
        assertThat(play.replyOf(host)).isEqualTo(Reply.Refused.NOT_HERE);
        play.callWith(Fate.COMMITTED);
        assertThat(play.instance().node()).isNotSameAs(host);
    }

    enum AfterRestore {
        NOTHING,
        CALL,
        RESTART,
        KILL
    }

    @ParameterizedTest
    @EnumSource
    void stateAndKeysOfADurableChildGoBackTogether(AfterRestore next) {
        restoreAfterManyCalls(new Play(DURABLE_SEED), next);
    }

    @Test
    void durableChildThatWroteItsStateBackWouldLoseItsKeys() {
        assertThatThrownBy(() -> restoreAfterManyCalls(
                        new Play(DURABLE_SEED, Mitigation.DURABLE_FOLLOWS_ROW), AfterRestore.RESTART))
                .hasMessageContaining("the state and the receipts are of different turns");
    }

    private static void restoreAfterManyCalls(Play play, AfterRestore next) {
        Runnable restore = play.simulation.table.backUp();
        for (int i = 0; i < MANY_KEYS; i++) {
            play.callWith(Fate.COMMITTED);
        }
        SimulatedProcess first = play.instance();
        restore.run();

        switch (next) {
            case NOTHING -> play.simulation.runFor(5 * Simulation.SWEEP);
            case CALL -> play.callWith(Fate.COMMITTED);
            case RESTART ->
                first.node()
                        .transport()
                        .asked(new ChildRequest.Restart(Account.NAME, first.incarnation()), reply -> {});
            case KILL -> play.simulation.end(first.node(), 0);
        }
        play.simulation.runFor(Simulation.SWEEP);

        play.callWith(Fate.COMMITTED);
        assertThat(play.instance()).isNotSameAs(first);
        play.simulation.referee.turns.endsWith(play.simulation.database.recordOf(Account.NAME));
    }

    /** Three nodes, and an account that has answered its first call. */
    private static final class Play {

        final Simulation simulation;
        private final List<SimulatedProcess> begun = new ArrayList<>();

        Play(Mitigation... off) {
            this(SEED, off);
        }

        Play(long seed, Mitigation... off) {
            simulation = new Simulation(Mode.ROWS, seed, Set.of(off), false);
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LEASE);
            simulation.referee.onBegin(begun::add);
            for (int i = 0; i < 3; i++) {
                simulation.grid.join(simulation.newNode(0));
            }
            simulation.runFor(5_000);
            callWith(Fate.COMMITTED);
        }

        SimulatedProcess instance() {
            return begun.get(begun.size() - 1);
        }

        void callWith(Fate fate) {
            simulation.nextCommits.add(fate);
            simulation.callers.add(SOON);
            awaitAnswers();
        }

        /** Makes one attempt at a new call, which must not run. */
        Reply replyOf(SimulatedNode host) {
            String key = "at " + simulation.elapsed();
            Payload call = Payload.ofCall(new Object[] {AccountCallers.ADD, key, SOON}, Account.CODEC);
            Envelope envelope =
                    new Envelope(Account.NAME, Envelope.Kind.INVOKE, call, 25_000, List.of(), key, 1, 0, Map.of());
            CompletableFuture<Reply> reply = new CompletableFuture<>();
            host.after(0, () -> host.host().deliver(envelope, reply::complete));
            simulation.await(reply::isDone);
            return reply.join();
        }

        /** Returns the instance that has the state of the lost call. */
        SimulatedProcess restoreAfterACall() {
            Runnable restore = simulation.table.backUp();
            callWith(Fate.COMMITTED);
            restore.run();
            return instance();
        }

        void awaitAnswers() {
            simulation.await(() -> simulation.callers.unanswered() == 0);
        }
    }
}
