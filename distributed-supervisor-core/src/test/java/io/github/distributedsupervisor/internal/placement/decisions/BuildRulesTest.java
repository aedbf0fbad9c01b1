package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.exception.ChildStateUnreadableException;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.operations.PlacementExplanation.Reason;
import io.github.distributedsupervisor.spi.PlacementStrategy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which build gets a child. The name of each node begins with its build. */
class BuildRulesTest {

    private static final long NOW = 1_000_000;
    private static final long LONG = Traffic.WINDOW_MILLIS;
    private static final StoredSpec SPEC =
            new StoredSpec("cart", "cart:1", new byte[0], Restart.PERMANENT, Shutdown.infinity());

    private final List<String> members = new ArrayList<>();
    private final Map<String, NodeState> states = new HashMap<>();
    private final Map<String, NodeFacts> facts = new HashMap<>();
    private final Map<String, String> builds = new HashMap<>();
    private final Map<String, Traffic> traffic = new HashMap<>();
    private long stableMillis = 60_000;
    private boolean recovers;
    private String owner = "green-1";
    private PlacementStrategy strategy = PlacementStrategy.partitionOwner();

    @BeforeEach
    void blueAndAnIdleGreen() {
        List.of("blue-1", "blue-2", "green-1").forEach(this::join);
    }

    private void join(String node) {
        members.add(node);
        states.put(node, NodeState.READY);
        builds.put(node, node.substring(0, node.indexOf('-')));
    }

    private void calls(String node, long recent) {
        traffic.put(node, new Traffic(recent, NOW, recent < Traffic.FEW ? 0 : NOW));
    }

    private void warmsUp(String... nodes) {
        List.of(nodes).forEach(node -> facts.put(node, new NodeFacts(node, "", 0, null, true)));
    }

    private ClusterView view() {
        return new ClusterView(
                "blue-1",
                Set.copyOf(members),
                states,
                name -> owner,
                stableMillis,
                facts,
                strategy,
                new Builds(builds, traffic, members, recovers));
    }

    private Asker asker(String node) {
        return new Asker(node, node.substring(0, node.indexOf('-')));
    }

    private static ChildRecord on(String host) {
        return ChildRecord.create(SPEC, null, host, UUID.randomUUID(), 0).running(0);
    }

    /** Where the coordinator sends a child of this node; the node itself if it stays. */
    private String nextOf(String host) {
        ReconcileInput.Limits limits = new ReconcileInput.Limits(0, 10, 0, 0, 0, 2_000);
        for (Action action : Reconciler.decide(ReconcileInput.about(on(host), view(), NOW, limits))) {
            return action instanceof Action.Assign assign ? assign.node() : ((Action.RequestRelease) action).target();
        }
        return host;
    }

    private String callerGets(long quietMillis) {
        return view().nodeOfCaller(on("blue-1"), "green-1", quietMillis, NOW);
    }

    @Test
    void aChildStartsOnTheBuildOfItsAsker() {
        calls("blue-1", 1_000);

        assertThat(view().placementOf(SPEC, asker("green-1"))).isEqualTo("green-1");
        assertThat(view().placementOf(SPEC, asker("blue-1"))).startsWith("blue");
        assertThat(view().placementOf(SPEC, asker("green-client"))).isEqualTo("green-1");
        assertThat(view().placementOf(SPEC, asker("other-client"))).startsWith("blue");
        owner = "blue-2";
        assertThat(view().placementOf(SPEC, asker("blue-1"))).isEqualTo("blue-2");
    }

    @Test
    void aWorkerBelongsToTheBuildThatRunsItOrWouldRunIt() {
        calls("blue-1", 1_000);
        assertThat(view().isOfOtherBuild(on("blue-2"))).isFalse();
        assertThat(view().isOfOtherBuild(on("green-1"))).isTrue();
        assertThat(view().isOfOtherBuild(on("lost"))).isFalse();

        List.of("blue-1", "blue-2").forEach(node -> facts.put(node, new NodeFacts("", "", 0, Set.of("other"), false)));
        assertThat(view().isOfOtherBuild(on("lost"))).isTrue();
    }

    @Test
    void anotherBuildServesWhileThatOfTheAskerCannot() {
        warmsUp("green-1");
        assertThat(view().placementOf(SPEC, asker("green-1"))).startsWith("blue");

        facts.put("green-1", new NodeFacts("", "", 0, Set.of("another type"), false));
        assertThat(view().placementOf(SPEC, asker("green-1"))).startsWith("blue");
    }

    @Test
    void whileAllNodesWarmUpEachKeepsWhatItsRunnersAskFor() {
        warmsUp("blue-1", "blue-2", "green-1");
        owner = "blue-2";

        assertThat(view().placementOf(SPEC, asker("blue-1"))).isEqualTo("blue-1");
        assertThat(nextOf("blue-1")).isEqualTo("blue-1");
    }

    @Test
    void aStrategyChoosesWithinOneBuild() {
        strategy = request ->
                request.candidates().get(request.candidates().size() - 1).id();

        assertThat(view().placementOf(SPEC, asker("blue-1"))).isEqualTo("blue-2");
        assertThat(nextOf("blue-1")).isEqualTo("blue-2");
        assertThat(view().mayTake("blue-1", SPEC, asker("blue-1"))).isFalse();
    }

    @Test
    void aNodeMayTakeAChildOnlyForItsOwnBuildAndAgainstNoPin() {
        assertThat(members)
                .filteredOn(node -> view().mayTake(node, SPEC, asker("blue-1")))
                .containsExactly("blue-1", "blue-2");

        facts.put("green-1", new NodeFacts("green-1", "", 0, null, false));
        StoredSpec pinned = SPEC.pinned(new NodePin("green-1", false));
        assertThat(members)
                .filteredOn(node -> view().mayTake(node, pinned, asker("blue-1")))
                .containsExactly("green-1");
    }

    @Test
    void whatNobodyAsksForGoesToTheTraffic() {
        assertThat(view().placementOf(SPEC)).as("the oldest build").startsWith("blue");

        calls("blue-1", 100);
        calls("green-1", 900);
        assertThat(view().placementOf(SPEC)).isEqualTo("green-1");

        traffic.put("blue-1", new Traffic(0, 1_000, 1_000));
        traffic.put("green-1", new Traffic(0, 2_000, 2_000));
        assertThat(view().placementOf(SPEC)).as("in the night after a switch").isEqualTo("green-1");

        traffic.put("blue-1", new Traffic(3, NOW, 1_000));
        assertThat(view().placementOf(SPEC)).as("after a smoke test").isEqualTo("green-1");
    }

    @Test
    void balanceStaysWithinABuild() {
        calls("green-1", 1_000);
        assertThat(nextOf("blue-1")).isEqualTo("blue-1");
        assertThat(nextOf("blue-2")).isEqualTo("blue-2");
        assertThat(WhatIf.of(SPEC, "blue-1", view(), List.of()).reason()).isEqualTo(Reason.BUILD_ELSEWHERE);

        owner = "blue-2";
        assertThat(nextOf("blue-1")).isEqualTo("blue-2");
    }

    @Test
    void balanceWaitsForTheEndOfARollingUpdate() {
        owner = "blue-2";
        calls("blue-1", 100);
        calls("green-1", 100);
        assertThat(nextOf("blue-1")).isEqualTo("blue-1");

        stableMillis = 120_000; // green is a canary that stays
        assertThat(nextOf("blue-1")).isEqualTo("blue-2");
    }

    @Test
    void theChildrenOfALostNodeStayInItsBuildUnlessThatHasLostTheTraffic() {
        members.remove("blue-2");
        assertThat(nextOf("blue-2")).isEqualTo("blue-1");

        calls("blue-1", 100);
        calls("green-1", 200);
        assertThat(nextOf("blue-2")).isEqualTo("blue-1");

        calls("blue-1", 0);
        assertThat(nextOf("blue-2")).isEqualTo("green-1");
    }

    @Test
    void afterACommonOutageTheLeadingBuildGetsAMomentToComeBack() {
        members.remove("blue-2");
        states.put("blue-1", NodeState.HANGING);
        recovers = true;
        assertThat(nextOf("blue-2")).isEqualTo("blue-2");
        assertThat(view().mayTake("green-1", SPEC, asker("blue-1"))).isFalse();

        recovers = false;
        assertThat(nextOf("blue-2")).isEqualTo("green-1");
    }

    @Test
    void soDoesTheBuildOfAnAskerAfterAMemberHasLeft() {
        states.put("green-1", NodeState.HANGING);
        stableMillis = 1_000;
        assertThat(view().awaitsBuildOf(asker("green-1"))).isTrue();
        assertThat(view().awaitsBuildOf(asker("blue-1"))).isFalse();

        stableMillis = Builds.RECOVERY_MILLIS;
        assertThat(view().awaitsBuildOf(asker("green-1"))).isFalse();
    }

    @Test
    void theChildrenOfTheLastNodeOfABuildGoToTheTraffic() {
        join("checkout-1");
        calls("green-1", 100);
        members.removeAll(List.of("blue-1", "blue-2"));
        owner = "checkout-1";

        assertThat(nextOf("blue-2")).isEqualTo("green-1");
        assertThat(nextOf("unknown-1")).isEqualTo("green-1");
    }

    @Test
    void aNodeThatLeavesPassesItsChildrenToARollingUpdateButNotToACanary() {
        states.put("blue-2", NodeState.EVICTING);
        calls("blue-1", 450);
        calls("blue-2", 450);
        assertThat(nextOf("blue-2")).isEqualTo("blue-1");

        calls("green-1", 100);
        assertThat(nextOf("blue-2")).isEqualTo("blue-1");

        calls("green-1", 450);
        assertThat(nextOf("blue-2")).isEqualTo("green-1");

        join("blue-3"); // the update is being undone
        assertThat(nextOf("blue-2")).startsWith("blue");
    }

    @Test
    void aRunningChildFollowsItsCallerWhenItsOwnBuildIsIdle() {
        calls("green-1", 1);
        traffic.put("blue-2", new Traffic(0, NOW - LONG, NOW - LONG));
        assertThat(callerGets(0)).isEqualTo("green-1");

        traffic.put("green-1", new Traffic(0, NOW - 2 * LONG, 0));
        assertThat(callerGets(LONG))
                .as("a job of the build that lost the traffic")
                .isNull();
    }

    @Test
    void whileBothBuildsHaveTrafficItFollowsOnlyAMuchBusierOneAndNotFromItsCallers() {
        calls("blue-2", 100);
        calls("green-1", 300);
        assertThat(callerGets(10 * LONG)).isNull();

        calls("green-1", 900);
        assertThat(callerGets(LONG - 1)).isNull();
        assertThat(callerGets(LONG)).isEqualTo("green-1");
    }

    @Test
    void itDoesNotFollowWhereItCannotRun() {
        calls("green-1", 900);
        ChildFailure unreadable = new ChildFailure(
                Instant.ofEpochMilli(NOW - 1), 0, ChildStateUnreadableException.class.getName(), "", "");
        assertThat(view().nodeOfCaller(on("blue-1").movedAfter(unreadable, NOW), "green-1", LONG, NOW))
                .isNull();

        facts.put("blue-1", new NodeFacts("blue-1", "", 0, null, false));
        assertThat(view().nodeOfCaller(on("blue-1").pinned(new NodePin("blue-1", false)), "green-1", LONG, NOW))
                .isNull();

        warmsUp("green-1");
        assertThat(callerGets(LONG)).isNull();
    }

    @Test
    void aFailedStartIsRepeatedOnAnIdleBuildOnlyForAnUnreadableState() {
        members.remove("blue-2");
        Instant at = Instant.ofEpochMilli(NOW);
        ChildRecord failed = on("blue-1").movedAfter(FailedStarts.marked(new ChildFailure(at, 0, "x", "", "")), NOW);
        ChildRecord unreadable = on("blue-1")
                .movedAfter(new ChildFailure(at, 0, ChildStateUnreadableException.class.getName(), "", ""), NOW);
        calls("blue-1", 900);

        assertThat(FailedStarts.nextNode(failed, view(), members)).isNull();
        assertThat(FailedStarts.nextNode(unreadable, view(), members)).isEqualTo("green-1");
        calls("green-1", 100);
        assertThat(FailedStarts.nextNode(failed, view(), members)).isEqualTo("green-1");
    }

    @Test
    void theNodesOfTheLastReleaseAreABuildWhoseTrafficIsNotKnown() {
        builds.put("blue-1", Builds.UNNAMED);
        builds.put("blue-2", Builds.UNNAMED);
        calls("green-1", 900);

        assertThat(view().placementOf(SPEC, Asker.UNNAMED)).startsWith("blue");
        assertThat(view().placementOf(SPEC)).startsWith("blue");
        assertThat(nextOf("blue-1")).isEqualTo("blue-1");
        members.remove("blue-2");
        assertThat(nextOf("blue-2")).isEqualTo("blue-1");
    }

    @Test
    void aChildStaysIfACoordinatorOfTheLastReleaseWouldMoveItBack() {
        calls("green-1", 900);
        builds.put("blue-2", Builds.UNNAMED);
        owner = "blue-2";

        assertThat(callerGets(LONG)).isNull();
    }
}
