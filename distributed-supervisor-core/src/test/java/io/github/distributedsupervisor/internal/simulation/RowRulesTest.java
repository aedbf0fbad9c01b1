package io.github.distributedsupervisor.internal.simulation;

import static io.github.distributedsupervisor.internal.simulation.RowScript.LEASE;
import static io.github.distributedsupervisor.internal.simulation.RowScript.NAME;
import static io.github.distributedsupervisor.internal.simulation.RowScript.TOLERANCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.Outcome;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** For each rule of the rows that random faults rarely need, a script that holds with it and fails without. */
class RowRulesTest {

    static void needs(Mitigation rule, String failure, Consumer<RowScript> script) {
        script.accept(new RowScript());
        assertThatThrownBy(() -> script.accept(new RowScript(rule))).hasMessageContaining(failure);
    }

    @ParameterizedTest
    @EnumSource(names = {"REST_OF_TOLERANCE", "TOLERANCE_ENDS", "STANDBY_WAITS", "SUCCESSOR_OF_DEAD"})
    void standbyLeavesRunningChildrenAloneForTheTolerance(Mitigation rule) {
        needs(rule, "two instances", script -> {
            SimulatedNode standby = standbyBesideAHostWithoutDatabase(script);
            script.run(2 * TOLERANCE);
            assertThat(script.last().node()).isSameAs(standby);
        });
    }

    private static SimulatedNode standbyBesideAHostWithoutDatabase(RowScript script) {
        SimulatedNode first = script.add();
        script.startAwake(first);
        script.simulation.databaseFaults.showLockFiles();
        SimulatedNode standby = script.simulation.newNode(0);
        script.isolate(standby);
        script.add(standby);
        script.database.cutOff(first);
        return standby;
    }

    @ParameterizedTest
    @EnumSource(names = {"WAIT_PASSED_ON", "REMAINDER_PASSED_ON"})
    void nodeThatJoinsAWaitingOneDoesNotEndItsWait(Mitigation rule) {
        needs(rule, "two instances", script -> {
            SimulatedNode standby = standbyBesideAHostWithoutDatabase(script);
            SimulatedNode host = script.last().node();
            script.simulation.await(() -> script.database.row().lists(standby.groupId()));
            SimulatedNode added = script.simulation.newNode(0);
            script.simulation.faults.separate(List.of(added), List.of(host), 2);
            script.add(added);
            script.run(2 * TOLERANCE);
            assertThat(script.last().node()).isNotSameAs(host);
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"WAIT_AFTER_DROP", "WAIT_FOR_HOST"})
    void workerOfADroppedNodeStartsOnlyAfterItsLease(Mitigation rule) {
        needs(rule, "two instances", script -> {
            script.simulation.leases = List.of(Simulation.LONGEST_LEASE);
            SimulatedNode host = script.add();
            SimulatedNode other = script.add();
            script.startAwake(host);

            script.database.cutOff(host);
            script.isolate(host);
            script.run(TOLERANCE);

            assertThat(script.last().node()).isSameAs(other);
        });
    }

    @Test
    void successorContinuesFromACheckpointThatOnlyTheMapHas() {
        needs(Mitigation.ENTRY_AHEAD, "the state", script -> {
            SimulatedNode host = script.add();
            SimulatedNode other = script.add();
            script.startAwake(host);
            script.database.cutOff(host);
            byte[] state = ByteBuffer.allocate(Long.BYTES).putLong(1_000_000).array();
            var unused = host.host().changeIfRunning(NAME, own -> own.checkpointed(state));
            script.simulation.await(() -> Arrays.equals(other.store().read(NAME).state(), state));

            script.simulation.end(host, 0);
            script.run(TOLERANCE);

            assertThat(script.last().node()).isSameAs(other);
            assertThat(script.last().handled()).as("the state").isGreaterThanOrEqualTo(1_000_000);
        });
    }

    @Test
    void newClusterFindsTheChildrenThatWereAwake() {
        needs(Mitigation.REPAIR, "the host", script -> {
            SimulatedNode first = script.add();
            script.startAwake(first);
            script.simulation.end(first, 0);

            SimulatedNode next = script.add();
            script.run(2 * TOLERANCE);

            assertThat(script.last().node()).as("the host").isSameAs(next);
        });
    }

    @Test
    void beatOfAReplacedNodeFails() {
        needs(Mitigation.BEAT_IN_TERM, "two instances", script -> {
            SimulatedNode standby = standbyBesideAHostWithoutDatabase(script);
            script.database.withoutRenewals.add(script.last().node()); // a renewal would show it the list
            script.simulation.await(() -> script.database.row().lists(standby.groupId()));
            script.database.reconnect();
            script.run(2 * TOLERANCE);
            assertThat(script.last().node()).isSameAs(standby);
        });
    }

    @Test
    void nodeThatWasDroppedAMomentAgoCannotDropTheWinner() {
        needs(Mitigation.ONE_CHANGE, "the winner", script -> {
            SimulatedNode first = script.add();
            SimulatedNode second = script.add();
            Group both = script.database.row();
            Group ofWinner = Group.of(both.term() + 1, 0, Group.MARK + "winner@elsewhere", 0, LEASE, TOLERANCE);
            script.simulation.databaseFaults.atNextProposal(() -> script.database.overwrite(ofWinner));
            script.simulation.end(second, 0);
            script.run(2 * LEASE);
            assertThat(script.database.row().nodes()).as("the winner").doesNotContain(first.groupId());
        });
    }

    @Test
    void proposalWhoseAnswerIsLostEndsTheLeasesThatItDrops() {
        needs(Mitigation.NO_WHILE_DROPPING, "two instances", script -> {
            SimulatedNode host = script.add();
            SimulatedNode author = script.add();
            script.startAwake(host);
            SimulatedNode standby = script.simulation.newNode(0);
            script.isolate(standby);
            script.add(standby);
            script.database.cutOff(host);
            script.simulation.databaseFaults.proposeToLeaveInVain(author);
            script.simulation.await(() -> !author.authority().isAdmitted());
            Group old = script.database.row();
            script.database.overwrite(new Group(old.term() + 1, 0, Set.of(), old.holdMillis(), LEASE, TOLERANCE, true));
            script.run(TOLERANCE);
            assertThat(script.last().node()).isSameAs(standby);
        });
    }

    @Test
    void nodeThatMayHaveAddedAnotherOneNeedsItsAnswer() {
        needs(Mitigation.NEWCOMERS_NAMED, "two instances", script -> {
            SimulatedNode host = script.add();
            script.startAwake(host);
            script.simulation.databaseFaults.atNextChange(() -> {
                script.database.cutOff(host);
                script.isolate(host);
            });
            SimulatedNode newcomer = script.add();
            script.run(TOLERANCE);
            assertThat(script.last().node()).isSameAs(newcomer);
        });
    }

    @Test
    void namesakeOfAChildThatARestoreHasLostGetsAHigherIncarnation() {
        needs(Mitigation.INCARNATION_OF_TERM, "incarnation", script -> {
            SimulatedNode first = script.add();
            script.startAwake(first);
            script.simulation.end(first, 0);
            script.database.overwrite(List.of());
            SimulatedNode next = script.add();
            script.run(2 * TOLERANCE);
            script.startAwake(next);
            assertThat(script.begun.get(1).incarnation())
                    .as("the incarnation")
                    .isGreaterThan(script.begun.get(0).incarnation());
        });
    }

    /** Early in a network partition, both sides still beat. */
    @Test
    void beatConfirmsNoChangeThatOnlyTheMapHas() {
        needs(Mitigation.AGREED_CHECKPOINT, "confirmed", script -> {
            SimulatedNode host = script.add();
            script.simulation.faults.separate(List.of(script.add()), List.of(host), 2);
            CompletableFuture<?> confirmation = host.hostLinks.confirmation();
            script.run(LEASE / 2);
            assertThat(confirmation.isDone()).as("confirmed").isFalse();
        });
    }

    @Test
    void majorityWithoutTheDatabaseGetsNoLease() {
        needs(Mitigation.ALL_AGREE, "two instances", script -> {
            List<SimulatedNode> majority = List.of(script.add(), script.add());
            SimulatedNode winner = script.add();
            script.startAwake(majority.get(0));
            majority.forEach(script.database::cutOff);
            script.isolate(winner);
            script.run(TOLERANCE);
            assertThat(script.last().node()).isSameAs(winner);
        });
    }

    @Test
    void lateSaveBringsNoChildBackWhoseRowWasDeleted() {
        needs(Mitigation.SAVE_NEVER_INSERTS, "the row", script -> {
            SimulatedNode node = script.add();
            script.startAwake(node);
            ChildRecord running = script.row();
            script.terminate(node);
            script.run(Duration.ofMinutes(50).toMillis());
            assertThat(script.database.hasTombstone(NAME)).isTrue();
            script.run(Duration.ofMinutes(12).toMillis());

            script.await(node.records().whenStored(running));

            assertThat(script.row()).as("the row").isNull();
        });
    }

    @Test
    void terminationThatOnlyTheMapHasOutlivesItsHost() {
        needs(Mitigation.EVICT_SAVED, "terminated", script -> {
            SimulatedNode host = script.add();
            script.add();
            script.startAwake(host);
            script.database.cutOff(host);
            script.run(3 * LEASE);
            script.terminate(host);
            script.run(2 * LEASE);

            script.simulation.end(host, 0);
            script.run(TOLERANCE);

            assertThat(script.database.hasTombstone(NAME)).as("terminated").isTrue();
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"TAKE_LEAPS", "ROW_CONFIRMS", "SAVE_COVERS"})
    void changeOfAFormerHostFailsAfterATake(Mitigation rule) {
        needs(rule, "confirmed", script -> {
            SimulatedNode node = script.add();
            script.startAsleep(node);
            ChildRecord asleep = script.row();
            script.await(node.records().compareAndSet(asleep, asleep.pinned(null)));

            Outcome late = script.await(node.records().save(asleep, asleep.checkpointed(new byte[Long.BYTES])));

            assertThat(late.stored()).as("confirmed").isFalse();
            assertThat(script.row().spec().pin()).isNull();
        });
    }

    @Test
    void droppedNodeTakesNothing() {
        needs(Mitigation.TAKE_IN_TERM, "host", script -> {
            SimulatedNode dropped = script.add();
            script.add();
            script.startAsleep(dropped);
            script.database.cutOff(dropped);
            script.isolate(dropped);
            script.run(TOLERANCE);
            script.database.reconnect();
            script.run(LEASE);

            script.await(
                    dropped.records().compareAndSet(script.row(), script.row().claimedBy(dropped.id(), 0)));

            assertThat(script.row().host()).as("host").isNull();
        });
    }

    @Test
    void lateResultOfATakeStartsNothingOnANodeThatWasDropped() {
        needs(Mitigation.TAKE_STAYS_LISTED, "incarnation", script -> {
            SimulatedNode late = script.add();
            SimulatedNode beside = script.add(); // the larger side keeps its member ids in the merge
            SimulatedNode winner = script.add();
            script.startAsleep(late);
            late.takesAnswered = new CompletableFuture<>();
            script.wake(late);
            script.run(500);
            script.database.cutOff(late);
            script.database.cutOff(beside);
            script.isolate(winner);
            script.run(TOLERANCE);
            assertThat(script.last().node()).isSameAs(winner);

            script.database.reconnect();
            script.simulation.network.heal();
            script.simulation.grid.mergeAfter(0);
            script.run(TOLERANCE);
            late.takesAnswered.complete(true);
            script.run(LEASE);

            // the referee sees an instance only when it handles something, and it may be stopped before
            assertThat(script.begun)
                    .extracting(SimulatedProcess::incarnation)
                    .as("the incarnations that have begun")
                    .isSorted();
        });
    }

    @Test
    void entryOfATerminatedChildDoesNotCountInAnOutage() {
        RowScript script = new RowScript();
        SimulatedNode host = script.add();
        SimulatedNode other = script.add();
        script.startAwake(host);
        ChildRecord running = script.row();
        script.terminate(host);
        script.run(3 * LEASE);
        script.database.cutOff(host);
        script.database.cutOff(other);
        host.store().mergeHint(running);
        other.store().mergeHint(running);

        List<CompletableFuture<ChildRecord>> reads =
                List.of(host.records().read(NAME), other.records().read(NAME));
        script.run(3 * LEASE);

        assertThat(reads).allMatch(CompletableFuture::isCompletedExceptionally);
    }
}
