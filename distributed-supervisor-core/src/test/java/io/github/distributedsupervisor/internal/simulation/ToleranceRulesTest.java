package io.github.distributedsupervisor.internal.simulation;

import static io.github.distributedsupervisor.internal.simulation.RowRulesTest.needs;
import static io.github.distributedsupervisor.internal.simulation.RowScript.LEASE;
import static io.github.distributedsupervisor.internal.simulation.RowScript.TOLERANCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Schedule.Missed;
import io.github.distributedsupervisor.internal.records.BetweenRuns;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.transport.NodeRequest.ChildRequest;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Entities stop early in an outage, while workers and runs have the outage tolerance. The referee checks that none runs twice. */
class ToleranceRulesTest {

    private static final String ENTITY = SimulatedClients.POISON;
    private static final String LISTENER = SimulatedClients.FRAGILE;
    private static final String WORKER = RowScript.NAME;
    private static final String JOB = SimulatedClients.ANNOUNCING;

    /** Three leases of silence, the wait for a lease, and the time to notice both. */
    private static final long SHORT_WAIT = 5 * LEASE;

    private static final long BETWEEN_TOLERANCES = TOLERANCE - LEASE;

    private static SimulatedNode hostOfEntityAndWorker(RowScript script) {
        SimulatedNode host = script.add();
        script.start(host, RowScript.spec(ENTITY, host, 0));
        script.startAwake(host);
        return host;
    }

    private static List<SimulatedProcess> instances(RowScript script, String name) {
        return script.begun.stream().filter(each -> each.name().equals(name)).toList();
    }

    private static SimulatedNode nodeOf(RowScript script, String name) {
        List<SimulatedProcess> all = instances(script, name);
        return all.get(all.size() - 1).node();
    }

    /** It reaches the database, and none of the nodes that exist so far. */
    private static SimulatedNode addStandby(RowScript script) {
        SimulatedNode standby = script.simulation.newNode(0);
        script.isolate(standby);
        return script.add(standby);
    }

    private static ChildRecord rowOfJob(RowScript script) {
        return Objects.requireNonNull(script.database.recordOf(JOB));
    }

    /** Its first run is due after a minute, and it returns a moment before. */
    private static void startJob(RowScript script, SimulatedNode host, long runMillis) {
        script.simulation.scriptedRunMillis = runMillis;
        PlannedRun run = new PlannedRun("mail", Duration.ofMinutes(1).toString(), Missed.ONCE, 0, null);
        script.start(host, RowScript.spec(JOB, host, 0).withRuns(List.of(run)));
        script.run(rowOfJob(script).spec().runs().get(0).next() - host.time().epochMillis() - LEASE / 2);
    }

    private static void awaitRun(RowScript script) {
        script.simulation.await(() -> !script.last().isBetweenRuns());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void outageStopsEntitiesAndNoWorker(int nodes) {
        RowScript script = new RowScript();
        hostOfEntityAndWorker(script);
        if (nodes > 1) {
            script.add();
        }

        script.database.failing = true;
        script.run(2 * LEASE + LEASE / 2);
        assertThat(script.begun).noneMatch(SimulatedProcess::isToldToStop);
        script.run(BETWEEN_TOLERANCES - 2 * LEASE - LEASE / 2);
        assertThat(instances(script, ENTITY)).singleElement().matches(SimulatedProcess::isToldToStop);
        long state = instances(script, ENTITY).get(0).handled();
        script.database.failing = false;
        script.run(2 * LEASE);

        assertThat(instances(script, WORKER)).singleElement().matches(SimulatedProcess::mayAct);
        assertThat(instances(script, ENTITY))
                .hasSize(2)
                .last()
                .matches(each -> each.mayAct() && each.handled() >= state);
    }

    @ParameterizedTest
    @CsvSource({"1, 5000", "2, 5000", "1, 15000", "2, 15000"})
    void runOutlastsAnOutageAndIsNotRepeated(int nodes, long runMillis) {
        RowScript script = new RowScript();
        SimulatedNode host = script.add();
        if (nodes > 1) {
            script.add();
        }
        startJob(script, host, runMillis);
        long due = rowOfJob(script).spec().runs().get(0).next();
        awaitRun(script);

        script.database.failing = true;
        script.run(BETWEEN_TOLERANCES);
        script.database.failing = false;
        script.run(TOLERANCE);

        assertThat(script.begun).singleElement().matches(each -> each.mayAct() && each.isBetweenRuns());
        assertThat(rowOfJob(script)).matches(BetweenRuns::is);
        assertThat(rowOfJob(script).spec().runs().get(0).next()).isGreaterThan(due);
    }

    /** After a pause, the end of the run and the stop are both overdue. The rounds bring them in either order. */
    @Test
    void runThatEndsInAPauseIsNotRepeatedAfterAHandOff() {
        int rounds = 8;
        RowScript script = new RowScript();
        script.simulation.scriptedRunMillis = 200;
        script.simulation.stopsAtOnce = true;
        SimulatedNode host = script.add();
        PlannedRun run =
                new PlannedRun("mail", Duration.ofMillis(Referee.PERIOD).toString(), Missed.ONCE, 0, null);
        script.start(host, RowScript.spec(JOB, host, 0).withRuns(List.of(run)));

        for (int round = 0; round < rounds; round++) {
            script.simulation.await(() -> script.last().isBetweenRuns());
            awaitRun(script);
            host.transport().asked(new ChildRequest.Release(JOB, script.last().incarnation(), host.id()), reply -> {});
            script.run(100);
            host.pause();
            script.run(200);
            host.resume(false);
            script.run(LEASE);
        }

        assertThat(script.begun).hasSize(rounds + 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void allIsBackAfterALongOutageAndNoRunIsRepeated(int nodes) {
        RowScript script = new RowScript();
        SimulatedNode host = hostOfEntityAndWorker(script);
        if (nodes > 1) {
            script.add();
        }
        startJob(script, host, LEASE);
        long due = rowOfJob(script).spec().runs().get(0).next();
        awaitRun(script);

        script.database.failing = true;
        script.run(2 * TOLERANCE);
        assertThat(script.begun).allMatch(SimulatedProcess::isToldToStop);
        script.database.failing = false;
        script.run(3 * LEASE);

        assertThat(List.of(ENTITY, WORKER, JOB))
                .allSatisfy(name ->
                        assertThat(instances(script, name)).hasSize(2).last().matches(SimulatedProcess::mayAct));
        assertThat(rowOfJob(script)).matches(BetweenRuns::is);
        assertThat(rowOfJob(script).spec().runs().get(0).next()).isGreaterThan(due);
    }

    @Test
    void runThatIsDueInAnOutageBeginsAfterIt() {
        RowScript script = new RowScript();
        startJob(script, script.add(), TOLERANCE);

        script.database.failing = true;
        script.run(BETWEEN_TOLERANCES);
        assertThat(script.last().isBetweenRuns()).isTrue();
        script.database.failing = false;
        script.run(2 * LEASE);

        assertThat(script.begun).singleElement().matches(each -> !each.isBetweenRuns());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void successorWaitsForAJobOnlyInItsRun(boolean inRun) {
        RowScript script = new RowScript();
        SimulatedNode host = script.add();
        SimulatedNode standby = addStandby(script);
        startJob(script, host, 3 * TOLERANCE);
        if (inRun) {
            awaitRun(script);
        }

        script.database.cutOff(host);
        script.run(SHORT_WAIT);
        assertThat(nodeOf(script, JOB)).isSameAs(inRun ? host : standby);
        script.run(TOLERANCE);
        assertThat(nodeOf(script, JOB)).isSameAs(standby);
    }

    @Test
    void rowShowsARunBeforeItBegins() {
        needs(Mitigation.RUN_ANNOUNCED, "two instances", script -> {
            SimulatedNode host = script.add();
            addStandby(script);
            startJob(script, host, 3 * TOLERANCE);
            awaitRun(script);

            script.database.cutOff(host);
            script.run(SHORT_WAIT);
        });
    }

    @Test
    void jobLeavesANodeThatAloneHasLostTheDatabase() {
        RowScript script = new RowScript();
        SimulatedNode host = script.add();
        SimulatedNode other = script.add();
        startJob(script, host, 1);

        script.database.cutOff(host);
        script.run(TOLERANCE);

        assertThat(nodeOf(script, JOB)).isSameAs(other);
    }

    @Test
    void standbyTakesEntitiesEarlyAndWorkersLate() {
        needs(Mitigation.EARLY_IF_PROMISED, "two instances", script -> {
            SimulatedNode host = hostOfEntityAndWorker(script);
            SimulatedNode beside = script.add();
            SimulatedNode standby = addStandby(script);

            script.database.cutOff(host);
            script.database.cutOff(beside);
            script.run(TOLERANCE);
            assertThat(nodeOf(script, ENTITY)).isSameAs(standby);
            assertThat(instances(script, WORKER)).singleElement().matches(SimulatedProcess::mayAct);
            script.run(TOLERANCE);
            assertThat(nodeOf(script, WORKER)).isSameAs(standby);
        });
    }

    @Test
    void entitiesAreBackSoonAfterACrashOfAllNodes() {
        RowScript script = new RowScript();
        SimulatedNode host = hostOfEntityAndWorker(script);
        script.simulation.end(host, 0);

        SimulatedNode successor = script.simulation.newNode(0);
        script.simulation.grid.join(successor);
        script.run(SHORT_WAIT);

        assertThat(nodeOf(script, ENTITY)).isSameAs(successor);
        assertThat(nodeOf(script, WORKER)).isSameAs(host);
        assertThat(successor.authority().role().orElseThrow().reason()).contains("is active", "acceptLostNodes");
        assertThat(successor.authority().awaitsLostNodes()).isTrue();
    }

    @Test
    void aStandbyOffersNoLossWhileTheActiveNodeLives() {
        RowScript script = new RowScript();
        SimulatedNode host = hostOfEntityAndWorker(script);
        SimulatedNode standby = addStandby(script);
        script.run(3 * LEASE);

        assertThat(standby.authority().role().orElseThrow().reason()).contains("is a standby");
        assertThat(List.of(host, standby))
                .noneMatch(node -> node.authority().awaitsLostNodes())
                .noneMatch(node -> node.authority().missesListedPeer());
    }

    /** Some of the requests come after the short wait, and before the standby has asked whether it may remove children. */
    @ParameterizedTest
    @ValueSource(strings = {ENTITY, LISTENER, JOB, WORKER})
    void terminationWaitsOnlyAsLongAsASuccessor(String name) {
        RowScript script = new RowScript();
        SimulatedNode host = hostOfEntityAndWorker(script);
        SimulatedNode standby = addStandby(script);
        script.start(host, RowScript.spec(LISTENER, host, 0));
        startJob(script, host, 1);
        script.run(LEASE);
        ChildRecord before = Objects.requireNonNull(script.database.recordOf(name));

        script.database.cutOff(host);
        script.simulation.await(() -> script.database.row().lists(standby.groupId()));
        script.simulation.referee.terminating(name);
        for (long waited = 0; waited < 2 * LEASE; waited += 5) {
            standby.transport().asked(ChildRequest.Terminate.of(name, before, 0), reply -> {});
            script.run(5);
        }

        assertThat(script.database.recordOf(name)).matches(row -> row.live() == name.equals(WORKER));
    }

    enum Change {
        JOINED,
        CRASHES,
        STOPS
    }

    /** The old host has a tolerance of six long leases, so it outlasts each wait that is not passed on. */
    @ParameterizedTest
    @EnumSource
    void waitForWorkersOutlastsTheNodeThatWaits(Change change) {
        RowScript script = new RowScript();
        script.simulation.leases = List.of(Simulation.LONGEST_LEASE);
        SimulatedNode host = hostOfEntityAndWorker(script);
        script.simulation.leases = List.of(Simulation.LEASE.dividedBy(2));
        SimulatedNode standby = addStandby(script);
        script.database.cutOff(host);
        script.simulation.await(() -> script.database.row().lists(standby.groupId()));

        script.simulation.databaseFaults.showLockFiles();
        if (change == Change.CRASHES) {
            script.simulation.end(standby, 0);
        } else if (change == Change.STOPS) {
            standby.drain();
        }
        SimulatedNode next = script.simulation.newNode(0);
        script.simulation.faults.separate(List.of(next), List.of(host), 2);
        script.add(next);
        script.run(3 * LEASE);

        assertThat(nodeOf(script, ENTITY)).isNotSameAs(host);
        assertThat(nodeOf(script, WORKER)).isSameAs(host);
        script.run(2 * TOLERANCE);
        assertThat(nodeOf(script, WORKER)).isNotSameAs(host);
    }

    @Test
    void listenerWaitsForTheLeaseOfItsHostAlsoInALaterTerm() {
        needs(Mitigation.HOLD_OF_HOST, "two instances", script -> {
            script.simulation.leases = List.of(Simulation.LONGEST_LEASE);
            SimulatedNode host = script.add();
            script.start(host, RowScript.spec(LISTENER, host, 0));
            script.simulation.leases = List.of(Simulation.LEASE.dividedBy(4));
            script.add();
            script.database.cutOff(host);
            script.isolate(host);
            script.simulation.await(() -> !script.database.row().lists(host.groupId()));

            SimulatedNode added = script.simulation.newNode(0);
            script.simulation.faults.separate(List.of(added), List.of(host), 2);
            script.add(added);
            script.run(TOLERANCE);

            assertThat(nodeOf(script, LISTENER)).isNotSameAs(host);
        });
    }
}
