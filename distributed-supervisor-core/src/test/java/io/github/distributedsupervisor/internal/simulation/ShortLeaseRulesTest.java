package io.github.distributedsupervisor.internal.simulation;

import static io.github.distributedsupervisor.internal.simulation.RowRulesTest.needs;
import static io.github.distributedsupervisor.internal.simulation.RowScript.LEASE;
import static io.github.distributedsupervisor.internal.simulation.RowScript.TOLERANCE;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.exception.ChildUnavailableException;
import io.github.distributedsupervisor.internal.cluster.database.ShortLeaseTimes;
import io.github.distributedsupervisor.internal.placement.decisions.DirectRules;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.records.LeaseRow;
import io.github.distributedsupervisor.internal.simulation.CallReferee.Call;
import io.github.distributedsupervisor.internal.simulation.CallReferee.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plays the failovers of children with short leases step by step, with and without their rules. */
class ShortLeaseRulesTest {

    private static final String BUSY_ENTITY = SimulatedClients.POISON;
    private static final String LISTENER = SimulatedClients.FRAGILE;
    private static final String FAST = SimulatedClients.FAST_TYPE + ":1";
    private static final ShortLeaseTimes TIMES = ShortLeaseTimes.of(Simulation.LEASE);

    /** The end of a lease, the renewals that show it, and the start of the successor. */
    private static final long FAILOVER = 2_200;

    private static Call send(RowScript script, SimulatedNode node, Kind kind) {
        return script.simulation.counter.call(node, kind, 0);
    }

    /** Returns how long the answer has taken. */
    private static long answer(RowScript script, SimulatedNode node, Kind kind) {
        long began = script.simulation.now();
        Call call = send(script, node, kind);
        script.simulation.await(() -> call.result != null);
        assertThat(call.isAnswered())
                .as("whether %s was answered: %s", call, call.result)
                .isTrue();
        return script.simulation.now() - began;
    }

    /** Two members, of which the first hosts the counter. It has run for long enough not to be suspected. */
    private static List<SimulatedNode> hostAndOther(RowScript script) {
        List<SimulatedNode> nodes = new ArrayList<>(List.of(script.add(), script.add()));
        for (int i = 0; i < 6; i++) {
            answer(script, nodes.get(i % 2), Kind.PLAIN);
            script.run(500);
        }
        nodes.sort(Comparator.comparing(node -> node != script.last().node()));
        return nodes;
    }

    private static SimulatedNode addStandby(RowScript script) {
        SimulatedNode standby = script.simulation.newNode(0);
        script.isolate(standby);
        return script.add(standby);
    }

    /** It has just answered a call, and does not get the time to put the counter to sleep. */
    private static SimulatedProcess instanceOnPausedStandby(RowScript script) {
        SimulatedNode standby = addStandby(script);
        answer(script, standby, Kind.PLAIN);
        assertThat(script.last().node()).isSameAs(standby);
        standby.pause();
        return script.last();
    }

    enum Fault {
        KILLED,
        FROZEN,
        CUT_OFF,
        WITHOUT_DATABASE
    }

    /** Hazelcast removes no member meanwhile. */
    private static void hit(RowScript script, SimulatedNode node, Fault fault) {
        switch (fault) {
            case KILLED -> script.simulation.end(node, 10 * TOLERANCE);
            case FROZEN -> node.pause();
            case CUT_OFF -> script.simulation.faults.separate(List.of(node), script.simulation.nodes(), 2);
            case WITHOUT_DATABASE -> script.database.cutOff(node);
        }
    }

    // ---- entities

    @ParameterizedTest
    @EnumSource
    void entityAnswersSoonWhateverHappensToItsHost(Fault fault) {
        for (Kind kind : Kind.values()) {
            RowScript script = new RowScript();
            List<SimulatedNode> nodes = hostAndOther(script);

            hit(script, nodes.get(0), fault);
            if (fault == Fault.WITHOUT_DATABASE) {
                script.run(TIMES.lengthMillis()); // a turn that begins before would wait for its commit
            }

            assertThat(answer(script, nodes.get(1), kind))
                    .as("the wait of a %s call", kind)
                    .isLessThan(FAILOVER);
            assertThat(script.last().node()).isSameAs(nodes.get(1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void bothSidesOfAPartitionAnswer(boolean noticed) {
        RowScript script = new RowScript();
        List<SimulatedNode> nodes = hostAndOther(script);

        hit(script, nodes.get(0), Fault.CUT_OFF);
        if (noticed) {
            script.simulation.grid.checkAfter(1_000);
        }

        for (int i = 0; i < 20; i++) {
            assertThat(answer(script, nodes.get(i % 2), Kind.PLAIN))
                    .as("call %d", i)
                    .isLessThan(FAILOVER);
            script.run(100);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatWarmsUpGetsAnEntityOnlyWhenTheOtherHasLostItsLease(boolean continues) {
        RowScript script = new RowScript();
        SimulatedNode serving = script.add();
        SimulatedNode cold = script.simulation.newNode(0);
        cold.directory().beginWarmUp();
        script.add(cold);

        serving.pause();
        Call call = send(script, cold, Kind.PLAIN);
        script.run(TIMES.lengthMillis() - 2 * TIMES.periodMillis() + 300);
        if (continues) {
            serving.resume(false);
        }
        script.simulation.await(() -> call.result != null);

        assertThat(call.isAnswered()).isTrue();
        assertThat(script.last().node()).isSameAs(continues ? serving : cold);
    }

    @Test
    void replicasThatNeverMeetTakeTurns() {
        needs(Mitigation.WISHES, "was answered", script -> {
            List<SimulatedNode> nodes = List.of(script.add(), addStandby(script), addStandby(script));
            answer(script, nodes.get(0), Kind.PLAIN);

            for (int round = 0; round < 10; round++) {
                long began = script.simulation.now();
                List<Call> calls = nodes.stream()
                        .map(node -> send(script, node, Kind.PLAIN))
                        .toList();
                script.simulation.await(() -> calls.stream().allMatch(call -> call.result != null));
                assertThat(calls).as("whether each was answered").allMatch(Call::isAnswered);
                assertThat(script.simulation.now() - began).as("the wait").isLessThan(1_500);
            }
        });
    }

    @ParameterizedTest
    @EnumSource(names = {"SHORT_LEASE_CHECK", "END_AFTER_LEASE"})
    void hostWithoutTheDatabaseBeginsNoTurnAfterTheEndOfItsLease(Mitigation rule) {
        needs(rule, "under a lease that has ended", script -> {
            SimulatedNode host = script.add();
            script.add();
            script.start(host, RowScript.spec(BUSY_ENTITY, host, 0));
            SimulatedProcess first = script.last();

            script.database.cutOff(host);
            script.run(2 * FAILOVER);

            assertThat(first.hasLostLease()).isTrue();
        });
    }

    @Test
    void renewalJustBeforeTheDeletionKeepsTheLease() {
        needs(Mitigation.END_AS_SEEN, "the lease", script -> {
            SimulatedNode host = hostAndOther(script).get(0);
            SimulatedProcess first = script.last();
            AtomicBoolean tried = new AtomicBoolean();
            script.database.beforeEnd = row -> {
                host.resume(false);
                tried.set(true);
                script.database.leases.put(row.id(), SimulatedLeases.renewed(row));
            };

            host.pause();
            script.simulation.await(tried::get);

            assertThat(first.hasLostLease()).as("whether the lease is lost").isFalse();
            answer(script, host, Kind.READ);
            assertThat(script.last()).isSameAs(first);
        });
    }

    @Test
    void hostThatContinuesAfterAPauseAnswersNothingFromItsMemory() {
        needs(Mitigation.RENEWAL_NEVER_INSERTS, "the old instance", script -> {
            List<SimulatedNode> nodes = hostAndOther(script);
            SimulatedProcess first = script.last();
            nodes.get(0).pause();
            hit(script, nodes.get(0), Fault.CUT_OFF);
            answer(script, nodes.get(1), Kind.PLAIN);

            nodes.get(0).resume(false);
            script.run(TIMES.periodMillis());

            assertThat(first.mayRun()).as("whether the old instance may run").isFalse();
            answer(script, nodes.get(0), Kind.READ);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outageOrPauseOfAllEndsNoLease(boolean pause) {
        RowScript script = new RowScript();
        List<SimulatedNode> nodes = hostAndOther(script);
        Set<String> leases = Set.copyOf(script.database.leases.keySet());

        script.database.failing = !pause;
        nodes.stream().filter(node -> pause).forEach(SimulatedNode::pause);
        script.run(TIMES.endMillis() + 3 * TIMES.periodMillis());
        script.database.failing = false;
        for (SimulatedNode node : List.of(nodes.get(1), nodes.get(0))) {
            node.resume(false);
            script.run(TIMES.periodMillis());
        }

        answer(script, nodes.get(1), Kind.PLAIN);
        assertThat(script.database.leases.keySet()).isEqualTo(leases);
    }

    @Test
    void entityAnswersAtOnceAfterALongOutage() {
        RowScript script = new RowScript();
        List<SimulatedNode> nodes = hostAndOther(script);

        script.database.failing = true;
        script.run(TIMES.stopMillis() + LEASE);
        script.database.failing = false;

        assertThat(answer(script, nodes.get(1), Kind.PLAIN)).isLessThan(TIMES.endMillis());
    }

    @Test
    void callGetsTheCauseWhenNoNodeHasTheDatabase() {
        RowScript script = new RowScript();
        List<SimulatedNode> nodes = hostAndOther(script);
        script.database.failing = true;
        script.run(TIMES.lengthMillis());

        List<Call> calls =
                nodes.stream().map(node -> send(script, node, Kind.PLAIN)).toList();
        script.simulation.await(() -> calls.stream().allMatch(call -> call.result != null));

        assertThat(calls)
                .allSatisfy(call -> assertThat(call.result)
                        .isInstanceOf(ChildUnavailableException.class)
                        .asString()
                        .contains("database"));
    }

    @Test
    void ofTwoProcessesThatFindAnEntityFreeOneTakesIt() {
        needs(Mitigation.TAKE_AS_READ, "two instances", script -> {
            script.add();
            List<SimulatedNode> standbys = List.of(addStandby(script), addStandby(script));

            for (int round = 0; round < 5; round++) {
                List<Call> calls = standbys.stream()
                        .map(node -> send(script, node, Kind.PLAIN))
                        .toList();
                script.simulation.await(() -> calls.stream().allMatch(Call::isAnswered));
                script.run(LEASE / 2); // it falls asleep
            }
        });
    }

    @Test
    void restoreDoesNotBringBackALeaseThatHasEnded() {
        needs(Mitigation.RESTORE_ENDS_LEASE, "the lease", script -> {
            script.add();
            SimulatedProcess first = instanceOnPausedStandby(script);
            Map<String, LeaseRow> leases = Map.copyOf(script.database.leases);
            Group earlier = script.database.row().withBeat(0);
            script.simulation.await(first::hasLostLease);

            script.database.overwrite(earlier);
            script.database.leases.putAll(leases);
            first.node().resume(false);
            script.run(2 * TIMES.periodMillis());

            assertThat(first.hasLostLease()).as("whether the lease is given up").isTrue();
            assertThat(first.mayRun()).isFalse();
        });
    }

    // ---- calls under way

    @Test
    void callWhoseAnswerIsHeldUpIsRepeatedOnlyIfItTakesEffectOnce() {
        needs(Mitigation.PLAIN_CALL_WAITS, "a plain call runs twice", script -> {
            List<SimulatedNode> nodes = hostAndOther(script);
            answer(script, nodes.get(1), Kind.READ);
            script.simulation.network.cut(nodes.get(0), nodes.get(1));
            Call plain = send(script, nodes.get(1), Kind.PLAIN);
            Call once = script.simulation.counter.call(nodes.get(1), Kind.ONCE, 1);

            script.run(FAILOVER);
            assertThat(once.isAnswered()).isTrue();
            assertThat(plain.result).as("the plain call").isNull();

            script.simulation.network.heal();
            script.run(LEASE / 2);
            assertThat(plain.isAnswered()).isTrue();
        });
    }

    @Test
    void delayedCallDoesNotEnterTheMailboxOfALaterClaim() {
        needs(Mitigation.MEANT_FOR_CLAIM, "after a later one of its thread", script -> {
            List<SimulatedNode> nodes = hostAndOther(script);
            SimulatedNode host = nodes.get(0);
            SimulatedNode caller = nodes.get(1);
            script.simulation.counter.forgetRoutes();
            CompletableFuture<Boolean> arrival = new CompletableFuture<>();
            script.simulation.counter.arrival = arrival;
            Call delayed = send(script, caller, Kind.PLAIN);
            script.run(100);
            script.simulation.counter.arrival = CompletableFuture.completedFuture(true);
            hit(script, host, Fault.CUT_OFF);
            script.simulation.await(() -> delayed.result != null);
            answer(script, caller, Kind.PLAIN);
            answer(script, host, Kind.PLAIN);

            script.simulation.network.heal();
            arrival.complete(true);
            script.run(LEASE);
        });
    }

    // ---- listeners and workers

    @ParameterizedTest
    @EnumSource(names = {"LISTENER_STOPS", "LISTENER_WAIT"})
    void successorOfAListenerStartsAfterItsStop(Mitigation rule) {
        needs(rule, "two instances", script -> {
            SimulatedNode host = script.add();
            SimulatedNode other = script.add();
            script.start(host, RowScript.spec(SimulatedClients.LISTENER_TYPE + ":1", host, 0));
            SimulatedProcess first = script.last();

            script.database.withoutRenewals.add(host); // it keeps the lease of its node
            script.simulation.await(first::hasLostLease);
            long ended = script.simulation.now();
            while (script.last().equals(first) && script.simulation.now() - ended < 2 * LEASE) {
                var unused = other.parts().direct().wake(first.name(), null, true);
                script.run(50);
            }

            assertThat(script.last().node()).isSameAs(other);
            assertThat(first.isToldToStop()).isTrue();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {LISTENER, FAST})
    void standbyTakesNeitherListenersNorWorkers(String name) {
        RowScript script = new RowScript();
        SimulatedNode host = script.add();
        SimulatedNode beside = script.add();
        script.start(host, RowScript.spec(name, host, 0));
        SimulatedNode standby = addStandby(script);

        beside.pause();
        script.simulation.end(host, 10 * TOLERANCE);
        script.run(FAILOVER);
        for (int i = 0; i < 10; i++) {
            var unused = standby.parts().direct().wake(name, null, true);
            script.run(100);
        }

        assertThat(script.begun).hasSize(1);
    }

    @Test
    void workerWithFastFailoverWaitsOnlyForTheShortLease() {
        RowScript script = new RowScript();
        script.simulation.leases = List.of(Simulation.LONGEST_LEASE);
        SimulatedNode host = script.add();
        SimulatedNode other = script.add();
        script.startAwake(host);
        script.start(host, RowScript.spec(FAST, host, 0));
        long killed = script.simulation.now();

        script.simulation.end(host, 10);
        script.simulation.await(() -> script.last().node() == other);

        assertThat(script.last().name()).isEqualTo(FAST);
        assertThat(script.simulation.now() - killed).isLessThan(Simulation.LONGEST_LEASE.toMillis());
    }

    @Test
    void entityThatKillsTwoHostsIsNotTakenAtOnceByAThird() {
        RowScript script = new RowScript();
        List<SimulatedNode> nodes = List.of(script.add(), addStandby(script), addStandby(script), addStandby(script));
        answer(script, nodes.get(1), Kind.PLAIN);
        hit(script, nodes.get(1), Fault.KILLED);
        answer(script, nodes.get(2), Kind.PLAIN);
        hit(script, nodes.get(2), Fault.KILLED);

        send(script, nodes.get(3), Kind.PLAIN);
        script.run(FAILOVER);

        assertThat(script.database.recordOf(CounterProcess.NAME)).matches(DirectRules::isSuspect);
        assertThat(script.begun).noneMatch(each -> each.node() == nodes.get(3));
    }

    // ---- beside a node of 0.7.0, which takes any entity outside the list when the wait of the list is over

    @ParameterizedTest
    @EnumSource(names = {"BESIDE_NEW_NODES", "WAIT_FOR_STANDBYS"})
    void standbyHasNoLeaseWhenAnOldNodeMayTakeItsEntities(Mitigation rule) {
        needs(rule, "the standby", script -> {
            script.simulation.oldNode = 2;
            script.add();
            SimulatedNode standby = addStandby(script);
            SimulatedNode old = script.simulation.newNode(0);
            script.simulation.faults.separate(List.of(old), List.of(standby), 2);
            assertThat(standby.authority().shortLeases().holds()).isTrue();

            script.simulation.grid.join(old);
            script.simulation.await(() -> script.database.row().lists(old.groupId()));
            script.run(script.database.row().waitMillis());

            assertThat(standby.authority().shortLeases().holds())
                    .as("whether the standby has a lease")
                    .isFalse();
        });
    }

    @Test
    void standbyGivesUpItsLeaseIfAnOldNodeMayHaveComeAndGone() {
        needs(Mitigation.MISSED_TERM, "the lease", script -> {
            SimulatedNode active = script.add();
            SimulatedProcess first = instanceOnPausedStandby(script);
            active.pause(); // nobody deletes the lease, as beside an old node
            script.run(2 * LEASE);
            Group list = script.database.row();
            script.database.overwrite(Group.of(list.term() + 2, 0, list.list(), 0, LEASE, TOLERANCE));

            first.node().resume(false);
            script.run(2 * TIMES.periodMillis());

            assertThat(first.hasLostLease()).as("whether the lease is given up").isTrue();
        });
    }
}
