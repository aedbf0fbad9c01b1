package io.github.distributedsupervisor.internal.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.exception.NodeUnavailableException;
import io.github.distributedsupervisor.internal.bridge.StoredChild;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Group;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.Electorate;
import io.github.distributedsupervisor.internal.transport.Standing;
import io.github.distributedsupervisor.operations.NodeRole;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the database mode does in situations that random faults are too short or too rare for. */
class DatabaseModeTest {

    private static final String NAME = "child-0";
    /** Unlike that child, this one is not durable, so the map keeps its changes during an outage. */
    private static final String PLAIN = "child-9";

    private static final long LEASE = Simulation.LEASE.toMillis();
    private static final long TOLERANCE = RowScript.TOLERANCE;

    private final Simulation simulation = new Simulation(Mode.ROWS, 1, Set.of(), false);
    private final SimulatedDatabase database = simulation.database;
    private final List<SimulatedProcess> begun = new ArrayList<>();

    @BeforeEach
    void calm() {
        assertThat(simulation.forever).isFalse();
        simulation.calmDown();
        simulation.leases = List.of(Simulation.LEASE);
        simulation.databaseFaults.hideLockFiles();
        simulation.referee.onBegin(begun::add);
    }

    private SimulatedNode add() {
        SimulatedNode node = simulation.newNode(0);
        simulation.grid.join(node);
        simulation.runFor(LEASE);
        return node;
    }

    private SimulatedNode addIsolated() {
        SimulatedNode node = simulation.newNode(0);
        simulation.faults.separate(List.of(node), simulation.nodes(), 2);
        simulation.grid.join(node);
        simulation.runFor(LEASE);
        return node;
    }

    private void startChild() {
        startChild(NAME);
    }

    private void startChild(String name) {
        new SimulatedClients(simulation).start(name, Restart.PERMANENT);
        simulation.runFor(3 * LEASE);
        assertThat(begun).hasSize(1);
    }

    private static NodeRole roleOf(SimulatedNode node) {
        return node.authority().role().orElseThrow();
    }

    private SimulatedProcess last() {
        return begun.get(begun.size() - 1);
    }

    @Test
    void shortOutageStopsNoChild() {
        add();
        add();
        startChild();

        simulation.database.failing = true;
        simulation.runFor(TOLERANCE - LEASE);
        simulation.database.failing = false;
        simulation.runFor(TOLERANCE);

        assertThat(begun).singleElement().matches(SimulatedProcess::mayAct);
    }

    @Test
    void longOutageStopsChildrenWhichContinueWithTheirStates() {
        SimulatedNode node = add();
        add();
        startChild();

        simulation.database.failing = true;
        simulation.runFor(TOLERANCE + 2 * LEASE);
        assertThat(last().mayAct()).isFalse();
        assertThat(roleOf(node).kind()).isEqualTo(NodeRole.Kind.CUT_OFF);
        long state = last().handled();
        simulation.database.failing = false;
        simulation.runFor(2 * LEASE);

        assertThat(begun).hasSize(2);
        assertThat(last().handled()).isGreaterThanOrEqualTo(state).isPositive();
    }

    @Test
    void isolatedProcessIsAStandbyAndSaysWhy() {
        SimulatedNode active = add();
        startChild();

        SimulatedNode standby = addIsolated();
        simulation.runFor(3 * TOLERANCE);

        assertThat(begun).hasSize(1);
        assertThat(roleOf(standby).activeNodes()).containsExactly(active.process());
        assertThatThrownBy(standby.directory()::requireAccess)
                .isInstanceOf(NodeUnavailableException.class)
                .hasMessageContainingAll("(b) is a standby", "lists [a] as active");
    }

    @Test
    void standbyTakesOverSoonAfterANormalStop() {
        SimulatedNode active = add();
        startChild();
        SimulatedNode standby = addIsolated();

        active.drain();
        simulation.runFor(LEASE);

        assertThat(last().node()).isSameAs(standby);
        assertThat(last().handled()).isGreaterThanOrEqualTo(begun.get(0).handled());
    }

    /** The rows may lack their due times, and other nodes may run the children. The start of a node repairs that. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void childrenWithoutAMarkedListDoNotStart(boolean hasList) {
        SimulatedNode earlier = add();
        startChild();
        simulation.end(earlier, 0);
        long term = database.row().term() + 1;
        Group foreign = hasList ? unmarked(term) : Group.NONE;
        database.overwrite(foreign);

        SimulatedNode node = add();
        node.authority().acceptLosses();
        simulation.runFor(3 * TOLERANCE);

        assertThat(roleOf(node).reason()).contains("is a standby", "Stop all nodes");
        assertThat(database.row()).isEqualTo(foreign);
        assertThat(begun).hasSize(1);

        database.overwrite(Group.of(term + 1, 0, Group.MARK, 0, LEASE, TOLERANCE));
        simulation.runFor(3 * LEASE);
        assertThat(last().node()).isSameAs(node);
    }

    private static Group unmarked(long term, String... nodes) {
        return new Group(term, 0, Set.of(nodes), 0, LEASE, TOLERANCE, false);
    }

    @Test
    void nodeAsksOnlyForAPlaceInAMarkedList() {
        SimulatedNode node = simulation.newNode(0);
        database.cutOff(node);
        simulation.grid.join(node);
        simulation.runFor(LEASE);
        assertThat(node.authority().standing().asks()).isFalse();

        Group first = unmarked(1, "founder@elsewhere");
        database.overwrite(first);
        database.reconnect();
        simulation.runFor(TOLERANCE - LEASE);
        assertThat(node.authority().standing().asks()).isFalse();
        assertThat(database.row()).isEqualTo(first);

        database.overwrite(Group.of(2, 0, Group.MARK + first.list(), 0, LEASE, TOLERANCE));
        simulation.runFor(LEASE);
        assertThat(node.authority().standing().asks()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({"11, false", "12, true"})
    void nodeAsksForAPlaceOnlyBesideReleasesThatItCanWorkWith(int format, boolean asks) {
        database.overwrite(Group.of(1, 0, Group.MARK + "founder@elsewhere", 0, LEASE, TOLERANCE));
        SimulatedNode node = simulation.newNode(0);
        simulation.grid.join(node);
        simulation.await(() -> node.authority().standing().asks());

        node.authority().learn(askingPeer(format), true);

        assertThat(node.authority().standing().asks()).isEqualTo(asks);
    }

    @ParameterizedTest
    @CsvSource({"11, false", "12, true"})
    void nodeListsOnlyReleasesThatItCanWorkWith(int format, boolean listed) {
        SimulatedNode node = add();
        boolean seen = false;

        for (int millis = 0; millis < LEASE; millis++) {
            node.authority().learn(askingPeer(format), true);
            simulation.runFor(1);
            seen |= database.row().lists("peer@elsewhere");
        }

        assertThat(seen).isEqualTo(listed);
    }

    private Announcement askingPeer(int format) {
        Standing asking = new Standing(
                "peer@elsewhere", database.row(), null, true, true, false, LEASE, TOLERANCE, Group.FOREVER);
        return new Announcement(
                "peer", "peer", NodeState.ABSENT, 0, "", 1, Electorate.NONE, null, 0, format, asking, "", false);
    }

    @Test
    void firstListThatItsAuthorHasLeftWithoutTheMarkIsReplaced() {
        database.overwrite(unmarked(1, "founder@elsewhere"));

        SimulatedNode node = add();
        simulation.runFor(TOLERANCE + 2 * LEASE);

        assertThat(database.row().list()).isEqualTo(Group.MARK + node.groupId());
        startChild();
    }

    @Test
    void operatorCannotReplaceNodesThatStillBeat() {
        SimulatedNode active = add();
        startChild();
        SimulatedNode standby = addIsolated();

        standby.authority().acceptLosses();
        simulation.runFor(LEASE);
        database.cutOff(active);
        simulation.runFor(2 * LEASE); // after three leases of silence, any standby takes the list

        assertThat(roleOf(standby).kind()).isEqualTo(NodeRole.Kind.STANDBY);
    }

    @Test
    void listThatTheDatabaseHasLostIsWrittenAgain() {
        SimulatedNode first = add();
        Group early = database.row();
        SimulatedNode second = add();
        startChild();

        for (Group lost : List.of(early, Group.NONE)) {
            long term = database.row().term();
            database.overwrite(lost);
            simulation.runFor(LEASE);

            assertThat(database.row().nodes()).containsExactly(first.groupId(), second.groupId());
            assertThat(database.row().term()).isGreaterThan(term);
        }
        assertThat(begun).singleElement().matches(SimulatedProcess::mayAct);
    }

    @Test
    void nodeThatCannotCompareItsRecordsLetsAnotherOneDecide() {
        add();
        add();
        add();
        startChild();
        List<SimulatedNode> others = new ArrayList<>(simulation.nodes());
        others.remove(last().node());

        simulation.grid.demote(others.get(1), () -> {}); // so the other survivor gets all partitions
        database.cutOff(others.get(0));
        simulation.end(last().node(), 0);
        simulation.runFor(5 * LEASE);

        assertThat(last().node()).isSameAs(others.get(1));
        assertThat(roleOf(others.get(0)).reason()).contains("stored records");
    }

    @Test
    void nodeWhoseProposalToLeaveWasOvertakenIsAdmittedAgain() {
        add();
        SimulatedNode undecided = add();
        simulation.databaseFaults.proposeToLeaveInVain(undecided);
        simulation.await(() -> !undecided.authority().isAdmitted());

        add();
        assertThat(database.row().nodes()).hasSize(3);
        database.reconnect();
        simulation.runFor(TOLERANCE);

        assertThat(simulation.nodes()).allMatch(SimulatedNode::isActive);
    }

    @Test
    void termEndsAfterSomeMinutesWithoutAStop() {
        add();
        startChild();
        long term = database.row().term();

        simulation.runFor(Duration.ofMinutes(6).toMillis());

        assertThat(database.row().term()).isGreaterThan(term);
        assertThat(begun).singleElement().matches(SimulatedProcess::mayAct);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void outageOfAnHourWithALostNodeDiscardsNoState(boolean hostIsLost) {
        add();
        add();
        startChild(PLAIN);
        SimulatedNode host = last().node();
        SimulatedNode other = simulation.nodes().get(1 - host.number());
        simulation.database.failing = true;
        checkpoint(host, 1_000_000);
        simulation.end(hostIsLost ? host : other, 0);
        simulation.runFor(Duration.ofHours(1).toMillis());
        long expected = hostIsLost ? 1_000_000 : last().handled();

        simulation.database.failing = false;
        List<Long> statesAtStart = new ArrayList<>();
        simulation.referee.onBegin(process -> statesAtStart.add(process.handled()));
        simulation.runFor(6 * LEASE);

        assertThat(statesAtStart).containsExactly(expected);
    }

    /** Ends as soon as the backups have the checkpoint, so that the child writes no other one. */
    private void checkpoint(SimulatedNode host, long state) {
        simulation.runFor(LEASE);
        var unused = host.host()
                .changeIfRunning(
                        PLAIN,
                        own -> own.checkpointed(
                                ByteBuffer.allocate(Long.BYTES).putLong(state).array()));
        for (int i = 0;
                i < LEASE
                        && simulation.nodes().stream()
                                .anyMatch(node -> stateOf(node.store().read(PLAIN)) != state);
                i++) {
            simulation.runFor(1);
        }
    }

    private static long stateOf(ChildRecord record) {
        return record.state() == null ? 0 : ByteBuffer.wrap(record.state()).getLong();
    }

    @Test
    void nodeThatCannotKnowOfItsDropBringsNoTerminatedChildBack() {
        SimulatedNode dropped = add();
        SimulatedNode winner = add();
        startChild();
        database.cutOff(dropped);
        simulation.faults.separate(List.of(dropped), List.of(winner), 2);
        simulation.grid.checkAfter(0);
        simulation.runFor(2 * TOLERANCE);
        new SimulatedClients(simulation).terminateOn(winner, NAME);
        simulation.runFor(Duration.ofMinutes(80).toMillis());
        assertThat(simulation.database.children.values())
                .as("the tombstone has expired")
                .isEmpty();
        begun.clear();

        simulation.network.heal();
        simulation.grid.mergeAfter(0);
        simulation.runFor(TOLERANCE);
        database.reconnect();
        simulation.runFor(2 * TOLERANCE);

        assertThat(simulation.nodes()).allMatch(SimulatedNode::isActive);
        assertThat(begun).isEmpty();
        assertThat(simulation.grid.record(NAME)).isNull();
    }

    @Test
    void nodeThatWasDroppedConfirmsNothingOfThatTime() {
        List<SimulatedNode> dropped = List.of(add(), add());
        SimulatedNode winner = add();
        dropped.forEach(database::cutOff);
        simulation.faults.separate(dropped, List.of(winner), 2);
        simulation.grid.checkAfter(0);
        CompletableFuture<?> before = dropped.get(0).parts().keeper().confirmation();
        simulation.runFor(2 * TOLERANCE);
        CompletableFuture<?> during = dropped.get(0).parts().keeper().confirmation();
        String id = dropped.get(0).id();

        simulation.network.heal();
        database.reconnect();
        simulation.grid.mergeAfter(0);
        simulation.runFor(2 * TOLERANCE);

        assertThat(dropped.get(0).id()).as("the other side has merged").isEqualTo(id);
        assertThat(simulation.nodes()).allMatch(SimulatedNode::isActive);
        assertThat(List.of(before, during)).allMatch(CompletableFuture::isCompletedExceptionally);
    }

    @ParameterizedTest
    @ValueSource(longs = {3_600_000, -3_600_000})
    void standbyTakesTheTimeOfTheActiveNodes(long skew) {
        SimulatedNode active = add();
        SimulatedNode standby = simulation.newNode(skew);
        simulation.faults.separate(List.of(standby), List.of(active), 2);
        simulation.grid.join(standby);
        simulation.runFor(TOLERANCE);
        long before = active.time().epochMillis();

        simulation.network.heal();
        simulation.grid.mergeAfter(0);
        simulation.runFor(2 * TOLERANCE);

        assertThat(simulation.nodes())
                .allMatch(SimulatedNode::isActive)
                .allSatisfy(node -> assertThat(node.time().epochMillis() - before)
                        .isBetween(2 * TOLERANCE - 1_000, 2 * TOLERANCE + 1_000));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true"})
    void databaseThatWentBackIsNoticed(boolean list, boolean children) {
        SimulatedNode node = add();
        add();
        startChild();
        Group row = database.row();
        List<StoredChild> backup = List.copyOf(simulation.database.children.values());
        new SimulatedClients(simulation).terminateOn(node, NAME);
        simulation.runFor(TOLERANCE);
        assertThat(simulation.nodes()).noneMatch(DatabaseModeTest::saysWentBack);

        if (list) {
            database.overwrite(row);
        }
        if (children) {
            database.overwrite(backup);
        }
        simulation.runFor(TOLERANCE);

        assertThat(database.hasTombstone(NAME))
                .as("a terminated child is as the database has it")
                .isEqualTo(!children);
        assertThat(simulation.nodes())
                .filteredOn(DatabaseModeTest::saysWentBack)
                .hasSizeGreaterThan(list ? 1 : 0);
        assertThat(begun).hasSize(children ? 2 : 1);
    }

    private static boolean saysWentBack(SimulatedNode node) {
        return String.valueOf(node.records().storeReport().problem()).contains("went back");
    }

    @Test
    void saveThatHasWaitedForAnHourBringsNoTerminatedChildBack() {
        add();
        add();
        startChild(PLAIN);
        SimulatedNode host = last().node();
        SimulatedNode other = simulation.nodes().get(1 - host.number());
        database.cutOff(host);
        simulation.runFor(TOLERANCE);
        host.host().stops().release(PLAIN, 0, other.id(), true, reply -> {});
        simulation.runFor(TOLERANCE);
        new SimulatedClients(simulation).terminateOn(other, PLAIN);
        simulation.runFor(Duration.ofMinutes(80).toMillis());
        assertThat(host.records().storeReport().unsaved()).isOne();
        assertThat(simulation.database.children.values())
                .as("the tombstone has expired")
                .isEmpty();

        database.reconnect();
        simulation.runFor(TOLERANCE);

        assertThat(host.records().storeReport().unsaved()).isZero();
        assertThat(simulation.database.children.values()).isEmpty();
    }

    @Test
    void standbyWithAFastClockKeepsTombstonesForAnHour() {
        SimulatedNode active = add();
        startChild();
        new SimulatedClients(simulation).terminateOn(active, NAME);
        simulation.runFor(LEASE);
        simulation.end(active, 0);
        simulation.grid.join(simulation.newNode(Duration.ofHours(2).toMillis()));

        simulation.runFor(Duration.ofMinutes(50).toMillis());
        assertThat(database.hasTombstone(NAME)).isTrue();
        simulation.runFor(Duration.ofMinutes(30).toMillis());
        assertThat(database.hasTombstone(NAME)).isFalse();
    }
}
