package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.records.RestartHistory;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Shows what node "a" decides in one pass. The cluster consists of "a" and "b", and "a" owns the partition. */
class ReconcilerTest {

    private static final String NAME = "room";
    private static final long NOW = 1_000_000;

    private final Set<String> members = new HashSet<>(Set.of("a", "b"));
    private final Map<String, NodeState> states = new HashMap<>(Map.of("a", NodeState.READY, "b", NodeState.READY));
    private final List<ChildRecord> coordinated = new ArrayList<>();
    private final List<ChildRecord> hosted = new ArrayList<>();
    private final List<LocalChild> children = new ArrayList<>();
    private final Set<String> moving = new HashSet<>();
    private final Set<String> overdue = new HashSet<>();
    private final Map<String, NodeFacts> facts = new HashMap<>();
    private long minResidencyMillis;
    private String owner = "a";
    private long stableMillis = 10_000;

    // ---- as the host

    @Test
    void doesNothingWhenRecordAndChildMatch() {
        ChildRecord record = record(Phase.RUNNING, "a", 5);
        hosted.add(record);
        children.add(child(5, true));

        assertThat(decide()).isEmpty();
    }

    @Test
    void restartsMissingChildThatBelongsHere() {
        ChildRecord record = record(Phase.RUNNING, "a", 5);
        hosted.add(record);

        assertThat(decide()).containsExactly(new Action.StartAnew(record));
    }

    @Test
    void leavesNewClaimAlone() {
        hosted.add(record(Phase.STARTING, "a", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void startsClaimedChildAfterTimeout() {
        ChildRecord record = record(Phase.STARTING, "a", 5);
        hosted.add(record);
        overdue.add(NAME);

        assertThat(decide()).containsExactly(new Action.StartAnew(record));
    }

    @Test
    void removesMissingChildThatWasStopping() {
        ChildRecord record = record(Phase.STOPPING, "a", 5);
        hosted.add(record);

        assertThat(decide()).containsExactly(new Action.Remove(record));
    }

    @ParameterizedTest
    @EnumSource(value = NodeState.class, names = "READY", mode = EnumSource.Mode.EXCLUDE)
    void releasesMissingChildWhenNodeTakesNone(NodeState state) {
        states.put("a", state);
        ChildRecord record = record(Phase.RUNNING, "a", 5);
        hosted.add(record);

        assertThat(decide()).containsExactly(new Action.HandOff(record));
    }

    @Test
    void keepsRecordWhenNoNodeTakesChildren() {
        states.put("a", NodeState.EVICTING);
        states.put("b", NodeState.DRAINING);
        hosted.add(record(Phase.RUNNING, "a", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void rewritesLostRecord() {
        children.add(child(5, true));

        assertThat(decide()).containsExactly(new Action.RewriteRecord(NAME, 5));
    }

    @Test
    void rewritesRecordThatMissedAnUpdate() {
        hosted.add(record(Phase.STARTING, "a", 5));
        children.add(new LocalChild(NAME, 5, hosted.get(0).revision() + 1, true));
        assertThat(decide()).containsExactly(new Action.RewriteRecord(NAME, 5));

        children.set(0, new LocalChild(NAME, 5, hosted.get(0).revision(), true));
        assertThat(decide()).isEmpty();
    }

    @Test
    void ignoresChildDuringItsOwnChange() {
        children.add(child(5, false));
        assertThat(decide()).isEmpty();

        hosted.add(record(Phase.RUNNING, "b", 6));
        assertThat(decide()).isEmpty();
    }

    @Test
    void rewritesRecordOlderThanItsChild() {
        hosted.add(record(Phase.RUNNING, "b", 4));
        children.add(child(5, true));

        assertThat(decide()).containsExactly(new Action.RewriteRecord(NAME, 5));
    }

    @Test
    void stopsChildWithNewerInstanceElsewhere() {
        hosted.add(record(Phase.RUNNING, "b", 6));
        children.add(child(5, true));

        assertThat(decide()).containsExactly(new Action.StopObsolete(NAME, 5));
    }

    @Test
    void stopsChildWithNewerInstanceHere() {
        hosted.add(record(Phase.STARTING, "a", 6));
        children.add(child(5, true));

        assertThat(decide()).containsExactly(new Action.StopObsolete(NAME, 5));
    }

    @Test
    void stopsAChildThatWasRemoved() {
        hosted.add(withRevision(record(Phase.REMOVED, null, 5), 8));
        children.add(child(5, true));

        assertThat(decide()).containsExactly(new Action.StopObsolete(NAME, 5));
    }

    @Test
    void staleReadDoesNotStopChild() {
        hosted.add(withRevision(record(Phase.RELEASED, null, 5), 6));
        children.add(child(5, true));

        assertThat(decide()).isEmpty();
    }

    // ---- as the coordinator

    @ParameterizedTest
    @EnumSource(
            value = Phase.class,
            names = {"STARTING", "RUNNING", "RESTARTING"})
    void assignsTheChildOfADeadNode(Phase phase) {
        ChildRecord record = record(phase, "dead", 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Assign(record, "a", true));
    }

    @Test
    void removesStoppingChildOfDeadNode() {
        ChildRecord record = record(Phase.STOPPING, "dead", 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Remove(record));
    }

    @Test
    void removesTemporaryChildOfDeadNode() {
        ChildRecord record = record(Restart.TEMPORARY, Phase.RUNNING, "dead", null, 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Remove(record));
    }

    @Test
    void assignsTransientChildOfDeadNode() {
        ChildRecord record = record(Restart.TRANSIENT, Phase.RUNNING, "dead", null, 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Assign(record, "a", true));
    }

    @Test
    void leavesChildAloneWhileItsMemberLives() {
        states.remove("b");
        coordinated.add(record(Phase.RUNNING, "b", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void assignsAReleasedChildToItsTarget() {
        ChildRecord record = released("b");
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Assign(record, "b", false));
    }

    @Test
    void assignsReleasedChildElsewhereWhenTargetIsLate() {
        ChildRecord record = released("b");
        coordinated.add(record);
        overdue.add(NAME);

        assertThat(decide()).containsExactly(new Action.Assign(record, "a", false));
    }

    @Test
    void assignsReleasedChildElsewhereWhenTargetDrains() {
        states.put("b", NodeState.DRAINING);
        ChildRecord record = released("b");
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Assign(record, "a", false));
    }

    @Test
    void assignsAReleasedChildWithoutTarget() {
        ChildRecord record = released(null);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.Assign(record, "a", false));
    }

    @Test
    void doesNothingWhenNoNodeTakesChildren() {
        states.put("a", NodeState.EVICTING);
        states.put("b", NodeState.EVICTING);
        coordinated.add(released(null));
        coordinated.add(record(Phase.RUNNING, "dead", 5));
        coordinated.add(record(Phase.RUNNING, "b", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void requestsReleaseOfChildThatBelongsElsewhere() {
        ChildRecord record = record(Phase.RUNNING, "b", 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.RequestRelease(record, "b", "a"));
    }

    @Test
    void movesNothingForBalanceWhileTheClusterChanges() {
        stableMillis = 999;
        coordinated.add(record(Phase.RUNNING, "b", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void doesNotRebalanceRecentlyMovedChild() {
        minResidencyMillis = 500;
        coordinated.add(movedAt(NOW - 499));
        assertThat(decide()).isEmpty();

        coordinated.set(0, movedAt(NOW - 500));
        assertThat(decide()).hasSize(1).first().isInstanceOf(Action.RequestRelease.class);
    }

    /** When each name is to be checked again. */
    private Map<String, Long> later(long now) {
        Map<String, Long> later = new HashMap<>();
        Reconciler.decide(input(now), (name, millis) -> later.merge(name, millis, Math::min));
        return later;
    }

    @Test
    void misplacedChildIsCheckedWhenItMayMove() {
        minResidencyMillis = 500;
        coordinated.add(movedAt(NOW));
        assertThat(later(NOW + 100).values()).containsExactly(400L);

        stableMillis = 300;
        assertThat(later(NOW + 100).values()).containsExactly(700L);
    }

    @Test
    void childThatMovedToItsPlaceIsNotCheckedAgain() {
        minResidencyMillis = 500;
        coordinated.add(record(Phase.RELEASED, null, 5).claimedBy("a", NOW).running(NOW));
        assertThat(later(NOW)).isEmpty();
    }

    @Test
    void startingChildIsCheckedWhenItWouldBeOverdue() {
        coordinated.add(named("room-0", Phase.STARTING, "b"));
        assertThat(later(NOW)).isEqualTo(Map.of("room-0", Reconciler.OVERDUE_MILLIS));
    }

    @Test
    void leavingNodeReleasesRecentlyMovedChild() {
        minResidencyMillis = 500;
        states.put("b", NodeState.EVICTING);
        coordinated.add(movedAt(NOW - 1));

        assertThat(decide()).hasSize(1).first().isInstanceOf(Action.RequestRelease.class);
    }

    @ParameterizedTest
    @EnumSource(
            value = NodeState.class,
            names = {"DRAINING", "EVICTING"})
    void movesNothingForBalanceWhileANodeLeaves(NodeState state) {
        coordinated.add(record(Phase.RUNNING, "b", 5));
        members.add("c");
        states.put("c", state);
        assertThat(decide()).isEmpty();

        members.remove("c");
        assertThat(decide()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource({
        "start, RUNNING, true",
        "start crash, RUNNING, true",
        "start crash, RESTARTING, true",
        "start start, RESTARTING, false",
        "crash, RUNNING, false",
        "crash, RESTARTING, false"
    })
    void onlyAChildThatHasFoundANodeThatWorksStaysUntilTheNodesChange(String failures, Phase phase, boolean stays) {
        ChildRecord moved = movedAt(NOW - 5_000);
        ChildFailure crash = new ChildFailure(Instant.ofEpochMilli(NOW - 6_000), moved.incarnation(), "Down", "", "");
        RestartHistory history = moved.history();
        for (String kind : failures.split(" ", -1)) {
            history = history.failed(kind.equals("start") ? FailedStarts.marked(crash) : crash);
        }
        coordinated.add(phase == Phase.RUNNING ? moved.running(history, NOW) : moved.restarting(history, NOW));
        assertThat(decide()).hasSize(stays ? 0 : 1);

        stableMillis = 1_500;
        assertThat(decide()).singleElement().isInstanceOf(Action.RequestRelease.class);
    }

    @Test
    void aRollbackOnTheNodeThatWorksIsNoFailedStart() {
        ChildRecord moved = movedAt(NOW - 5_000);
        ChildFailure elsewhere =
                new ChildFailure(Instant.ofEpochMilli(NOW - 6_000), moved.incarnation() - 1, "Down", "", "");
        coordinated.add(moved.restarting(moved.history().failed(FailedStarts.marked(elsewhere)), NOW));

        assertThat(decide()).isEmpty();
    }

    private static ChildRecord movedAt(long time) {
        return record(Phase.RELEASED, null, 5).claimedBy("b", time).running(time);
    }

    @ParameterizedTest
    @CsvSource({"STARTING", "STOPPING"})
    void movesNoChildThatIsStartingOrStopping(Phase phase) {
        coordinated.add(record(phase, "b", 5));

        assertThat(decide()).isEmpty();
    }

    @Test
    void requestsEachReleaseOnlyOnce() {
        coordinated.add(record(Phase.RUNNING, "b", 5));
        moving.add(NAME);

        assertThat(decide()).isEmpty();
    }

    @Test
    void limitsConcurrentMoves() {
        for (int i = 0; i < 5; i++) {
            coordinated.add(named("room-" + i, Phase.RUNNING, "b"));
        }
        assertThat(decide()).hasSize(2);

        moving.add("another");
        assertThat(decide()).hasSize(1);

        moving.add("one more");
        assertThat(decide()).isEmpty();
    }

    @Test
    void childrenBeyondLimitAreCheckedAgain() {
        for (int i = 0; i < 4; i++) {
            coordinated.add(named("room-" + i, Phase.RUNNING, "b"));
        }
        coordinated.add(named("in-place", Phase.RUNNING, "a"));

        assertThat(later(NOW)).containsOnlyKeys("room-0", "room-1", "room-2", "room-3");
    }

    @Test
    void countsReleasedChildrenAsMoving() {
        coordinated.add(named("room-0", Phase.RELEASED, null));
        coordinated.add(named("room-1", Phase.RUNNING, "b"));
        coordinated.add(named("room-2", Phase.RUNNING, "b"));

        assertThat(decide())
                .extracting(Action::name, Object::getClass)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("room-0", Action.Assign.class),
                        org.assertj.core.groups.Tuple.tuple("room-1", Action.RequestRelease.class));
    }

    @Test
    void drainedChildWaitsForAllPartitions() {
        states.put("b", NodeState.DRAINING);
        owner = "b";
        coordinated.add(record(Phase.RUNNING, "b", 5));
        assertThat(decide()).isEmpty();

        owner = "a";
        assertThat(decide()).isEmpty();

        states.put("b", NodeState.EVICTING);
        assertThat(decide()).hasSize(1).first().isInstanceOf(Action.RequestRelease.class);
    }

    @Test
    void drainRequestsAllChildrenAtOnce() {
        states.put("b", NodeState.EVICTING);
        stableMillis = 0;
        for (int i = 0; i < 5; i++) {
            coordinated.add(named("room-" + i, Phase.RUNNING, "b"));
        }

        assertThat(decide()).hasSize(5).allMatch(action -> action instanceof Action.RequestRelease);
    }

    @Test
    void evictingNodeReleasesChildrenToAnyNode() {
        states.put("b", NodeState.EVICTING);
        owner = "b";
        stableMillis = 0;
        ChildRecord record = record(Phase.RESTARTING, "b", 5);
        coordinated.add(record);

        assertThat(decide()).containsExactly(new Action.RequestRelease(record, "b", "a"));
    }

    @Test
    void forgetsATombstoneOnlyWhenItHasExpired() {
        ChildRecord tombstone = record(Phase.REMOVED, null, 5);
        coordinated.add(tombstone);
        assertThat(decideAt(tombstone.changedAt() + 60_000)).isEmpty();

        assertThat(decideAt(tombstone.changedAt() + 60_001)).containsExactly(new Action.Forget(tombstone));
    }

    @Test
    void keepsATombstoneWhileItsReceiptsAreNeeded() {
        ChildRecord removed = record(Phase.REMOVED, null, 5);
        long until = removed.changedAt() + 90_000;
        ChildRecord tombstone = removed.checkpointed(
                ReceiptFrame.around(new byte[0], Integer.BYTES, until).putInt(0).array());
        coordinated.add(tombstone);
        assertThat(decideAt(until - 1)).isEmpty();

        assertThat(decideAt(until + 1)).containsExactly(new Action.Forget(tombstone));
    }

    // ---- sleeping children

    @Test
    void wakesSleepingChildShortlyBeforeItsRun() {
        ChildRecord asleep = record(Phase.PASSIVE, null, 5);
        coordinated.add(asleep.withSpec(RunPlanner.remind(asleep.spec(), "bill", NOW + 10_000)));

        assertThat(decideAt(NOW)).isEmpty();
        assertThat(decideAt(NOW + 6_000)).containsExactly(new Action.Wake(coordinated.get(0)));
    }

    @Test
    void sleepingChildWithoutRunsIsLeftAlone() {
        coordinated.add(record(Phase.PASSIVE, null, 5));

        assertThat(decide()).isEmpty();
    }

    // ---- choice of the coordinator

    @Test
    void readyOwnerCoordinatesOtherwiseAnotherNode() {
        assertThat(view().coordinatorOf("7", "b")).isEqualTo("b");
        states.put("b", NodeState.DRAINING);
        assertThat(view().coordinatorOf("7", "b")).isEqualTo("a");
    }

    @Test
    void aLeavingNodeCoordinatesWhenNobodyIsReady() {
        states.put("a", NodeState.EVICTING);
        states.put("b", NodeState.ABSENT);
        assertThat(view().coordinatorOf("7", "b")).isEqualTo("a");
        assertThat(view().placementOfName(NAME)).isNull();

        states.put("a", NodeState.ABSENT);
        assertThat(view().coordinatorOf("7", "b")).isNull();
    }

    @Test
    void nodeOutsideClusterIsNeverReady() {
        members.remove("b");
        assertThat(view().readyNodes()).containsExactly("a");
        assertThat(view().stateOf("b")).isEqualTo(NodeState.ABSENT);
        assertThat(view().coordinatorOf("7", "b")).isEqualTo("a");
    }

    private List<Action> decide() {
        return decideAt(NOW);
    }

    private List<Action> decideAt(long now) {
        return Reconciler.decide(input(now));
    }

    private ReconcileInput input(long now) {
        return new ReconcileInput(
                view(),
                coordinated,
                hosted,
                children,
                moving,
                overdue,
                now,
                new ReconcileInput.Limits(1_000, 2, 60_000, minResidencyMillis, 4_000, 2_000),
                PoisonSuspects.NONE);
    }

    @Test
    void aNodeThatWarmsUpGetsNoChildWhileAnotherServes() {
        facts.put("a", new NodeFacts("a", "", 0, null, true));
        ChildRecord lost = record(Phase.RUNNING, "gone", 5);
        coordinated.addAll(List.of(lost, record(Phase.RUNNING, "b", 5)));

        assertThat(decide()).containsExactly(new Action.Assign(lost, "b", true));
    }

    @Test
    void aChildStaysWhileItsOwnerWarmsUp() {
        members.add("c");
        states.put("c", NodeState.READY);
        facts.put("a", new NodeFacts("a", "", 0, null, true));
        coordinated.addAll(List.of(record(Phase.RUNNING, "b", 5), record(Phase.RUNNING, "c", 5)));

        assertThat(decide()).isEmpty();
    }

    @Test
    void aStateThatOnlyAWarmingNodeReadsGoesThereAndStays() {
        facts.put("b", new NodeFacts("b", "", 0, null, true));
        ChildFailure unreadable = new ChildFailure(
                Instant.ofEpochMilli(NOW - 1), 4, ChildStateUnreadableException.class.getName(), "", "");
        ChildRecord failed = record(Phase.RUNNING, "a", 5).movedAfter(unreadable, NOW - 1);
        assertThat(FailedStarts.nextNode(failed, view(), List.of("a", "b"))).isEqualTo("b");

        coordinated.add(record(Phase.RUNNING, "b", 5).movedAfter(unreadable, NOW - 1));
        assertThat(decide()).isEmpty();
    }

    @Test
    void aNodeThatWarmsUpSucceedsOnlyAnotherThatDoes() {
        facts.put("b", new NodeFacts("b", "", 0, null, true));
        assertThat(view().successors()).isEmpty();

        facts.put("a", new NodeFacts("a", "", 0, null, true));
        assertThat(view().successors()).containsExactly("b");
    }

    @Test
    void aNodeThatWarmsUpHasChildrenOnlyUntilAnotherServes() {
        stableMillis = 0;
        minResidencyMillis = 2 * NOW;
        ChildRecord record = record(Phase.RUNNING, "a", 5);
        coordinated.add(record);
        facts.put("a", new NodeFacts("a", "", 0, null, true));

        facts.put("b", new NodeFacts("b", "", 0, null, true));
        assertThat(decide()).isEmpty();

        facts.put("b", new NodeFacts("b", "", 0, Set.of("another type"), false));
        assertThat(decide()).isEmpty();

        facts.put("b", new NodeFacts("b", "", 0, null, false));
        assertThat(decide()).containsExactly(new Action.RequestRelease(record, "a", "b"));
    }

    private ClusterView view() {
        return new ClusterView(
                "a", members, states, name -> owner, stableMillis, facts, PartitionOwnerPlacement.INSTANCE);
    }

    private static LocalChild child(long incarnation, boolean settled) {
        return new LocalChild(NAME, incarnation, 7, settled);
    }

    private static ChildRecord record(Phase phase, String host, long incarnation) {
        return record(Restart.PERMANENT, phase, host, null, incarnation);
    }

    private static ChildRecord released(String target) {
        return record(Restart.PERMANENT, Phase.RELEASED, null, target, 5);
    }

    private static ChildRecord record(Restart restart, Phase phase, String host, String target, long incarnation) {
        return record(NAME, restart, phase, host, target, incarnation, 7);
    }

    private static ChildRecord named(String name, Phase phase, String host) {
        return record(name, Restart.PERMANENT, phase, host, null, 5, 7);
    }

    private static ChildRecord withRevision(ChildRecord r, long revision) {
        return record(r.name(), r.spec().restart(), r.phase(), r.host(), r.target(), r.incarnation(), revision);
    }

    private static ChildRecord record(
            String name, Restart restart, Phase phase, String host, String target, long incarnation, long revision) {
        StoredSpec spec = new StoredSpec("type", name, new byte[0], restart, Shutdown.infinity());
        UUID id = UUID.nameUUIDFromBytes(name.getBytes(java.nio.charset.StandardCharsets.UTF_8));
        return new ChildRecord(
                spec,
                revision,
                id,
                phase,
                host,
                target,
                incarnation,
                id,
                true,
                null,
                RestartHistory.NONE,
                NOW - 1_000,
                false);
    }
}
