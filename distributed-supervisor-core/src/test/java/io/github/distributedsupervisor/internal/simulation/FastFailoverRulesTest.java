package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.FastFailover;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the failovers of an account with {@code fastFailover} step by step. */
class FastFailoverRulesTest {

    /** The seeds only choose the class of the account, and vary the delays. */
    private static final long DURABLE = 21;

    private static final long TRANSACTIONAL = 30;

    private static final long LEASE = Simulation.LEASE.toMillis();

    /** A reminder that keeps the account awake. */
    private static final long SOON = 9_000;

    /** The node whose class lacks {@code fastFailover}. */
    private static final int WITHOUT = 3;

    @ParameterizedTest
    @ValueSource(longs = {DURABLE, TRANSACTIONAL})
    void isTakenBeforeTheLeaseOfItsHostHasEnded(long seed) {
        Play play = new Play(seed, 3);

        assertThat(play.millisUntilAnswerAfterKill()).isLessThan(LEASE);
    }

    @ParameterizedTest
    @ValueSource(longs = {DURABLE, TRANSACTIONAL})
    void isTakenAsSoonAsTheSuccessorsOfAllNodesHaveTheList(long seed) {
        Play play = new Play(seed, 2);
        Simulation simulation = play.simulation;
        assertThat(simulation.forever)
                .as("whether the seed has a tolerance without an end")
                .isFalse();
        simulation.databaseFaults.hideLockFiles();
        List.copyOf(simulation.nodes()).forEach(node -> simulation.end(node, 10));
        long killed = simulation.now();
        simulation.grid.join(simulation.newNode(0));
        simulation.grid.join(simulation.newNode(0));

        simulation.await(() -> play.instance().node().running());

        assertThat(simulation.now() - killed).isLessThan(4 * LEASE);
        play.call();
    }

    @Test
    void followsTheClassOfEachHost() {
        Play play = new Play(DURABLE, 4);
        play.moveTo(0);
        assertThat(FastFailover.isPromised(play.row())).isTrue();
        play.moveTo(WITHOUT);
        assertThat(FastFailover.isPromised(play.row())).isFalse();

        assertThat(play.millisUntilAnswerAfterKill()).isGreaterThan(LEASE);
        assertThat(FastFailover.isPromised(play.row())).isTrue();
    }

    @Test
    void claimHasThePromiseIfTheClassIsKnown() {
        Play play = new Play(DURABLE, 2);
        play.simulation.end(play.instance().node(), 10);
        long lost = play.row().incarnation();

        play.simulation.await(() -> play.row().incarnation() > lost);

        assertThat(play.row().phase()).isEqualTo(Phase.STARTING);
        assertThat(FastFailover.isPromised(play.row())).isTrue();
    }

    @Test
    void childThatHadJustStartedIsStillSuspected() {
        Play play = new Play(DURABLE, 3);
        play.simulation.end(play.instance().node(), 10);
        long lost = play.row().incarnation();
        play.simulation.await(
                () -> play.row().incarnation() > lost && play.row().phase() == Phase.RUNNING);
        SimulatedNode second = play.instance().node();

        play.simulation.end(second, 10);

        play.simulation.await(() -> play.row().underSuspicion());
        assertThat(play.row().host()).isEqualTo(second.id());
        play.call();
    }

    @ParameterizedTest
    @ValueSource(longs = {DURABLE, TRANSACTIONAL})
    void replacedInstanceAnswersNoRead(long seed) {
        assertThat(new Play(seed, 3).readOfReplacedInstance()).isInstanceOf(Reply.Lost.class);
    }

    @Test
    void withoutTheWriteItsReadIsOutdated() {
        Play play = new Play(DURABLE, 3, Mitigation.READ_WRITES);

        assertThatThrownBy(play::readOfReplacedInstance).hasMessageContaining("a read is outdated");
    }

    /** An account that has answered a call, and has run for long enough not to be suspected. */
    private static final class Play {

        final Simulation simulation;
        private final List<SimulatedProcess> begun = new ArrayList<>();

        Play(long seed, int nodes, Mitigation... off) {
            simulation = new Simulation(Mode.ROWS, seed, Set.of(off), false);
            simulation.calmDown();
            simulation.leases = List.of(Simulation.LEASE);
            simulation.referee.onBegin(begun::add);
            for (int i = 0; i < nodes; i++) {
                simulation.grid.join(simulation.newNode(0));
            }
            simulation.runFor(5_000);
            callAndRunWell();
        }

        SimulatedProcess instance() {
            return begun.get(begun.size() - 1);
        }

        ChildRecord row() {
            return simulation.database.recordOf(Account.NAME);
        }

        void call() {
            simulation.callers.add(SOON);
            simulation.await(() -> simulation.callers.unanswered() == 0);
        }

        private void callAndRunWell() {
            for (int i = 0; i < 15; i++) {
                call();
                simulation.runFor(200);
            }
        }

        void moveTo(int number) {
            SimulatedNode target = simulation.nodes().get(number);
            instance().node().transport().asked(new ChildRequest.Move(Account.NAME, target.id()), reply -> {});
            callAndRunWell();
            assertThat(instance().node()).isSameAs(target);
        }

        long millisUntilAnswerAfterKill() {
            long killed = simulation.now();
            simulation.end(instance().node(), 10);
            call();
            return simulation.now() - killed;
        }

        /** The host reaches nobody, and does not know that it is replaced while it still has its lease. */
        Reply readOfReplacedInstance() {
            SimulatedProcess first = instance();
            simulation.database.cutOff(first.node());
            simulation.faults.separate(List.of(first.node()), simulation.nodes(), 2);
            simulation.grid.checkAfter(10);
            simulation.await(() -> !instance().equals(first) && row().phase() == Phase.RUNNING);
            simulation.callers.onlyAsker = instance().node();
            call();
            List<Reply> replies = new ArrayList<>();
            simulation.callers.read(first.node(), replies::add);
            simulation.await(() -> !replies.isEmpty());
            return replies.get(0);
        }
    }
}
