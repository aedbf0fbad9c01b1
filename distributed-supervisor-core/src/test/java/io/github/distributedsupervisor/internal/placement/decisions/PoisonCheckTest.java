package io.github.distributedsupervisor.internal.placement.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.NodePin;
import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.PoisonSuspicion;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Shows which children node "a" suspects of having killed the nodes "x" and "y". */
class PoisonCheckTest {

    private static final long NOW = 1_000_000;
    private static final ChildFailure FAILURE = new ChildFailure(Instant.EPOCH, 1, "node lost", "", "");

    private final List<ChildRecord> coordinated = new ArrayList<>();
    private final List<ChildRecord> elsewhere = new ArrayList<>();
    private int recentDeaths = 2;
    private Map<String, Long> lostAt = Map.of("x", NOW - 10, "y", NOW - 10);

    @Test
    void suspectsChildThatWasStartingAtCrash() {
        ChildRecord starting = starting("p", "x");
        coordinated.add(starting);

        assertThat(decide()).containsExactly(new Action.Suspect(starting, 0));
    }

    @Test
    void suspectsAChildThatHadJustStarted() {
        ChildRecord young = starting("p", "x").running(NOW - 10 - 700);
        coordinated.add(young);

        assertThat(decide()).containsExactly(new Action.Suspect(young, 700));
    }

    @Test
    void doesNotSuspectChildrenThatRanWell() {
        ChildRecord old = starting("old", "x").running(NOW - 10 - PoisonSuspicion.WELL_MILLIS);
        ChildRecord moved = starting("moved", "b")
                .running(0)
                .released("x", null, NOW - 50)
                .claimedBy("x", NOW - 40)
                .running(NOW - 30);
        coordinated.addAll(List.of(old, moved));

        assertThat(decide()).containsExactly(new Action.Assign(old, "a", true), new Action.Assign(moved, "a", true));
    }

    @Test
    void suspectsNobodyWithoutKnownCrashTime() {
        lostAt = Map.of();
        ChildRecord starting = starting("p", "x");
        coordinated.add(starting);

        assertThat(decide()).containsExactly(new Action.Assign(starting, "a", true));
    }

    @Test
    void waitsBeforeStartingFirstSuspect() {
        ChildRecord alone = suspect(starting("p", "x"), 0, NOW - PoisonCheck.SETTLE_MILLIS + 1);
        coordinated.add(alone);
        assertThat(decide()).isEmpty();

        coordinated.set(0, suspect(starting("p", "x"), 0, NOW - PoisonCheck.SETTLE_MILLIS));
        assertThat(decide()).hasSize(1).first().isInstanceOf(Action.Assign.class);
    }

    @Test
    void startsSuspectsOneByOneInNameOrder() {
        ChildRecord mine = suspect(starting("p", "x"), 0, NOW - 5_000);
        coordinated.add(mine);
        assertThat(decide()).containsExactly(new Action.Assign(mine, "a", true));

        elsewhere.add(suspect(starting("q", "y"), 0, NOW - 5_000));
        assertThat(decide()).containsExactly(new Action.Assign(mine, "a", true));

        elsewhere.add(suspect(starting("o", "y"), 0, NOW - 5_000));
        assertThat(decide()).isEmpty();
    }

    @Test
    void startsNoSuspectWhileAnotherOneIsWatched() {
        coordinated.add(suspect(starting("q", "x"), 0, NOW - 5_000));
        ChildRecord first = suspect(starting("p", "x"), 700, NOW - 6_000);
        ChildRecord starting = first.claimedBy("b", NOW - 4_000);
        elsewhere.add(starting);
        assertThat(decide()).isEmpty();

        long ranLongEnough = NOW - 700 - PoisonSuspicion.NOTICE_MILLIS;
        elsewhere.set(0, starting.running(ranLongEnough + 1));
        assertThat(decide()).isEmpty();

        elsewhere.set(0, starting.running(ranLongEnough));
        assertThat(decide()).hasSize(1).first().isInstanceOf(Action.Assign.class);
    }

    @Test
    void hangingSuspectDoesNotBlockNext() {
        coordinated.add(suspect(starting("q", "x"), 0, NOW - 50_000));
        elsewhere.add(suspect(starting("p", "x"), 0, NOW - 50_000).claimedBy("b", NOW - PoisonCheck.LONGEST_MILLIS));

        assertThat(decide()).hasSize(1);
    }

    @Test
    void suspectWithoutNodeDoesNotBlockOthers() {
        ChildRecord mine = suspect(starting("q", "x"), 0, NOW - 5_000);
        coordinated.add(mine);
        elsewhere.add(suspect(pinned("p", "x"), 0, NOW - 5_000));

        assertThat(decide()).containsExactly(new Action.Assign(mine, "a", true));
    }

    @Test
    void quarantinesOnlySuspectOfTwoCrashes() {
        ChildRecord killer = twice("p", "x", "y");
        coordinated.add(killer);
        elsewhere.add(suspect(starting("bystander", "y"), 0, NOW - 5_000));

        assertThat(decide()).containsExactly(new Action.Quarantine(killer));
    }

    @Test
    void waitsBeforeItQuarantines() {
        coordinated.add(suspect(
                suspect(starting("p", "x"), 0, NOW - 9_000).claimedBy("y", NOW - 8_000),
                0,
                NOW - PoisonCheck.QUARANTINE_DELAY_MILLIS + 1));

        assertThat(decide()).isEmpty();
    }

    @Test
    void extraCrashPreventsQuarantine() {
        recentDeaths = 3;
        ChildRecord twice = twice("p", "x", "y");
        coordinated.add(twice);

        assertThat(decide()).containsExactly(new Action.Assign(twice, "a", true));
    }

    @Test
    void childStartedAtSameTimePreventsQuarantine() {
        ChildRecord twice = twice("p", "x", "y");
        coordinated.add(twice);
        elsewhere.add(suspect(starting("q", "x"), 0, NOW - 9_000)
                .claimedBy("b", NOW - 8_100)
                .running(NOW - 8_000));

        assertThat(decide()).containsExactly(new Action.Assign(twice, "a", true));
    }

    @Test
    void startsManySuspectsInSmallGroups() {
        for (int i = 0; i < 60; i++) {
            coordinated.add(twice("p" + (10 + i), "x", "y"));
        }
        assertThat(decideAboutStarts()).extracting(Action::name).hasSize(7).contains("p10", "p16");

        // two have run for long enough, the others are still watched
        coordinated.replaceAll(record -> record.name().compareTo("p17") < 0
                ? record.claimedBy("b", NOW - 900).running(record.name().compareTo("p12") < 0 ? NOW - 2_000 : NOW - 800)
                : record);
        assertThat(decideAboutStarts()).isEmpty();

        coordinated.replaceAll(record -> record.phase() == Phase.RUNNING ? record.running(NOW - 2_000) : record);
        assertThat(decideAboutStarts()).extracting(Action::name).hasSize(7).contains("p17", "p23");
    }

    @Test
    void twoSuspectsOfBothCrashesPreventQuarantine() {
        ChildRecord one = twice("p", "x", "y");
        coordinated.add(one);
        coordinated.add(twice("q", "x", "y"));
        assertThat(decide()).containsExactly(new Action.Assign(one, "a", true));
    }

    @Test
    void oneCrashQuarantinesNobody() {
        coordinated.add(suspect(starting("p", "x"), 0, NOW - 5_000));

        assertThat(decide()).noneMatch(action -> action instanceof Action.Quarantine);
    }

    @Test
    void manySuspectsWaitOnlyAfterSecondCrash() {
        for (int i = 0; i <= PoisonCheck.FEW; i++) {
            coordinated.add(suspect(starting("p" + i, "x"), 0, NOW - 5_000));
        }
        assertThat(decide()).hasSize(PoisonCheck.FEW + 1).allMatch(action -> action instanceof Action.Assign);

        coordinated.clear();
        for (int i = 0; i <= PoisonCheck.FEW; i++) {
            coordinated.add(twice("p" + i, "x", "y"));
        }
        assertThat(decide()).hasSize(1);
    }

    @Test
    void childStillStartingAtCrashIsStartedLast() {
        ChildRecord killer = suspect(starting("killer", "x"), 0, NOW - 5_000);
        coordinated.add(killer);
        for (int i = 0; i <= PoisonCheck.FEW; i++) {
            coordinated.add(suspect(starting("p" + i, "x").running(0), 700, NOW - 5_000));
        }
        assertThat(decide())
                .extracting(Action::name)
                .hasSize(PoisonCheck.FEW + 1)
                .doesNotContain("killer");

        coordinated.replaceAll(record ->
                record == killer ? killer : record.claimedBy("a", NOW - 600).running(NOW - 500));
        assertThat(decide()).isEmpty();
        coordinated.replaceAll(
                record -> record == killer ? killer : record.running(NOW - 700 - PoisonSuspicion.NOTICE_MILLIS));
        assertThat(decide()).containsExactly(new Action.Assign(killer, "a", true));
    }

    private List<Action> decideAboutStarts() {
        return decide().stream()
                .filter(action -> action instanceof Action.Assign)
                .toList();
    }

    private List<Action> decide() {
        List<ChildRecord> known = new ArrayList<>(elsewhere);
        coordinated.stream()
                .filter(record -> record.history().suspicion().deaths() > 0)
                .forEach(known::add);
        ClusterView view = new ClusterView(
                "a",
                Set.of("a", "b"),
                Map.of("a", NodeState.READY, "b", NodeState.READY),
                name -> "a",
                10_000,
                Map.of(),
                PartitionOwnerPlacement.INSTANCE);
        return Reconciler.decide(new ReconcileInput(
                view,
                coordinated,
                List.of(),
                List.of(),
                Set.of(),
                Set.of(),
                NOW,
                new ReconcileInput.Limits(1_000, 2, 60_000, 0, 0, 2_000),
                new PoisonSuspects(lostAt, recentDeaths, known)));
    }

    private static ChildRecord suspect(ChildRecord record, long ranMillis, long at) {
        return record.suspected(ranMillis, FAILURE, at);
    }

    private static ChildRecord twice(String name, String first, String second) {
        return suspect(suspect(starting(name, first), 0, NOW - 9_000).claimedBy(second, NOW - 8_000), 0, NOW - 5_000);
    }

    private static ChildRecord starting(String name, String host) {
        StoredSpec spec = new StoredSpec("type", name, new byte[0], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, host, UUID.randomUUID(), NOW - 20_000);
    }

    /** The child requires a node that is not a member. */
    private static ChildRecord pinned(String name, String host) {
        return starting(name, host).pinned(new NodePin("away", true));
    }
}
