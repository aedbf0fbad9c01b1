package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.ChildFailure;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ChildRecordTest {

    @Test
    void abandonmentCountsAsNoDeathOnceTheHostHasLetTheChildGo() {
        ChildFailure why = new ChildFailure(Instant.EPOCH, 1, "type", "message", "");
        ChildRecord abandoned = ChildRecord.create(TestRecords.SPEC, null, "a", new UUID(1, 1), 1_000)
                .running(1_000)
                .abandoned(100, why);

        ChildRecord afterItsHost = abandoned.claimedBy("b", 1_500).suspected(0, why, 1_600);
        ChildRecord released =
                abandoned.released("b", null, 1_400).claimedBy("b", 1_500).suspected(0, why, 1_600);

        assertThat(afterItsHost.history().suspicion().deaths()).isEqualTo(2);
        assertThat(released.history().suspicion().deaths()).isOne();
    }

    @Test
    void firstIncarnationIsTheCurrentTime() {
        assertThat(TestRecords.created(5_000).incarnation()).isEqualTo(5_000);
    }

    @Test
    void incarnationGrowsWhenClockGoesBack() {
        ChildRecord first = TestRecords.created(5_000);

        assertThat(first.claimedBy("node-b", 5_000).incarnation()).isEqualTo(5_001);
        assertThat(first.claimedBy("node-b", 1).incarnation()).isEqualTo(5_001);
        assertThat(first.restarting(TestRecords.history(1, "crash"), 1).incarnation())
                .isEqualTo(5_001);
    }

    @Test
    void keepsTheIncarnationThroughARemoval() {
        ChildRecord removed = TestRecords.created(5_000).running(5_001).removed(null, 5_002);
        ChildRecord again = ChildRecord.create(TestRecords.SPEC, removed, "node-b", UUID.randomUUID(), 1);

        assertThat(removed.live()).isFalse();
        assertThat(removed.incarnation()).isEqualTo(5_000);
        assertThat(again.incarnation()).isEqualTo(5_001);
        assertThat(again.revision()).isEqualTo(removed.revision());
    }

    @Test
    void incarnationNeverDecreases() {
        Random random = new Random(1);
        ChildRecord record = TestRecords.created(1_000);
        for (int i = 0; i < 10_000; i++) {
            long now = random.nextInt(100_000);
            int how = random.nextInt(11);
            ChildRecord next = changed(record, how, now);
            assertThat(next.incarnation()).isGreaterThanOrEqualTo(record.incarnation());
            boolean started = how != 9 && (next.phase() == Phase.STARTING || next.phase() == Phase.RESTARTING);
            if (started) {
                assertThat(next.incarnation()).isGreaterThan(record.incarnation());
            }
            assertThat(next.changeId()).isNotEqualTo(record.changeId());
            record = next;
        }
    }

    private static ChildRecord changed(ChildRecord record, int how, long now) {
        return switch (how) {
            case 0 -> record.claimedBy("node-b", now);
            case 1 -> record.running(now);
            case 2 -> record.restarting(TestRecords.history(3, "crash"), now);
            case 3 -> record.stopping(now);
            case 4 -> record.released("node-c", null, now);
            case 5 -> record.removed(TestRecords.failure("gone"), now);
            case 6 -> record.quarantined(TestRecords.history(3, "crash"), now);
            case 7 -> record.passive(null, 0, now);
            case 8 -> record.resumed("node-c", now);
            case 9 -> record.checkpointed(new byte[0]);
            default -> ChildRecord.create(TestRecords.SPEC, record, "node-a", UUID.randomUUID(), now);
        };
    }

    @Test
    void keepsStateUntilThereIsNewOne() {
        byte[] state = {7};
        ChildRecord released = TestRecords.created(1).running(2).released("node-b", state, 3);

        assertThat(released.state()).isEqualTo(state);
        assertThat(released.claimedBy("node-b", 4)
                        .running(5)
                        .restarting(TestRecords.history(1, "crash"), 6)
                        .state())
                .isEqualTo(state);
        assertThat(released.claimedBy("node-b", 4).released(null, null, 7).state())
                .isEqualTo(state);
        assertThat(released.claimedBy("node-b", 4)
                        .released(null, new byte[] {8}, 7)
                        .state())
                .containsExactly(8);
        assertThat(released.removed(null, 8).state()).isNull();
    }

    @Test
    void hasNoHostWhenReleasedOrRemoved() {
        ChildRecord running = TestRecords.created(1).running(2);

        assertThat(running.hostedBy("node-a")).isTrue();
        assertThat(running.hostedBy("node-b")).isFalse();
        for (ChildRecord vacated : List.of(running.released("node-a", null, 3), running.removed(null, 3))) {
            assertThat(vacated.host()).isNull();
            assertThat(vacated.hostedBy("node-a")).isFalse();
        }
    }

    @Test
    void isEstablishedOnceItRan() {
        ChildRecord created = TestRecords.created(1);

        assertThat(created.established()).isFalse();
        assertThat(created.claimedBy("node-b", 2).established()).isFalse();
        assertThat(created.running(2).claimedBy("node-b", 3).established()).isTrue();
    }

    @Test
    void movesKeepHistoryAndRemovalClearsIt() {
        ChildRecord moved = TestRecords.created(1)
                .running(2)
                .restarting(TestRecords.history(1, "first"), 3)
                .released("node-b", null, 4)
                .claimedBy("node-b", 5)
                .running(6);

        assertThat(moved.history().restarts()).isEqualTo(1);
        ChildRecord removed = moved.removed(TestRecords.failure("last"), 7);
        assertThat(removed.history()).isEqualTo(RestartHistory.NONE);
        assertThat(removed.spec().arguments()).isEmpty();
    }

    @Test
    void longRunBeforeMoveForgetsEarlierCrashes() {
        ChildRecord crashed = TestRecords.created(1).running(2).restarting(TestRecords.history(8, "no database"), 3);
        ChildRecord running = crashed.running(4);

        assertThat(running.released("node-b", null, 5_000).history().failures()).isEqualTo(8);
        assertThat(running.released("node-b", null, 70_000).history().failures())
                .isZero();
        assertThat(running.claimedBy("node-b", 70_000).history().failures()).isZero();
    }

    @Test
    void removedRecordTellsWhyStartFailed() {
        ChildRecord failed = TestRecords.created(1).removed(TestRecords.failure("no port"), 2);

        assertThat(failed.failedToStart()).isTrue();
        assertThat(failed.history().lastFailures())
                .extracting(ChildFailure::message)
                .containsExactly("no port");
    }

    @Test
    void quarantineAndSleepKeepNameAndState() {
        ChildRecord running = TestRecords.created(1).running(2).checkpointed(new byte[] {7});
        for (ChildRecord resting :
                List.of(running.quarantined(TestRecords.history(1, "x"), 4), running.passive(null, 0, 4))) {
            assertThat(resting.live()).isTrue();
            assertThat(resting.host()).isNull();
            assertThat(resting.resumed("node-b", 5).claimedBy("node-b", 6).state())
                    .containsExactly(7);
        }
        assertThat(running.passive(new byte[] {8}, 0, 4).state()).containsExactly(8);
    }

    @Test
    void aChildThatCannotStartSleepsForAMinuteDespiteADueReminder() {
        ChildRecord created = TestRecords.created(1);
        ChildRecord due = created.withSpec(created.spec().withRun(StoredSpec.PlannedRun.reminder("pay", 2_000, null)));

        ChildRecord resting = due.resting(due.history(), 5_000);

        assertThat(resting.dueAt()).isEqualTo(65_000);
        assertThat(resting.spec().runs())
                .extracting(StoredSpec.PlannedRun::next)
                .containsExactly(2_000L);
        assertThat(due.resting(due.history(), 1_000).dueAt()).isEqualTo(2_000);
    }

    @Test
    void isReleasedWhenCreatedWithoutHost() {
        ChildRecord waiting = ChildRecord.create(TestRecords.SPEC, null, null, UUID.randomUUID(), 1);
        assertThat(waiting.phase()).isEqualTo(Phase.RELEASED);
        assertThat(waiting.live()).isTrue();
    }

    // ---- suspicion of killing nodes

    private static final long WELL = PoisonSuspicion.WELL_MILLIS;

    private static ChildRecord suspected(ChildRecord record) {
        return record.suspected(7, TestRecords.failure("node lost"), 100);
    }

    @Test
    void suspicionSurvivesClaimsAndMoves() {
        ChildRecord once = suspected(TestRecords.created(1));
        assertThat(once.underSuspicion()).isTrue();
        assertThat(once.history().suspicion()).isEqualTo(new PoisonSuspicion(1, "node-a", 7, false));

        ChildRecord elsewhere = once.claimedBy("node-b", 2).running(3);
        assertThat(elsewhere.underSuspicion()).isFalse();
        assertThat(elsewhere.history().suspicion().deaths()).isEqualTo(1);
        assertThat(suspected(elsewhere).history().suspicion()).isEqualTo(new PoisonSuspicion(2, "node-b", 7, false));

        ChildRecord moved = elsewhere.released("node-c", null, 3 + WELL - 1).claimedBy("node-c", 4);
        assertThat(suspected(moved).history().suspicion().deaths()).isEqualTo(2);
    }

    @Test
    void longStayClearsSuspicionHoweverOftenTheChildRestarts() {
        ChildRecord elsewhere =
                suspected(TestRecords.created(1)).claimedBy("node-b", 2).running(3);
        ChildRecord early = elsewhere.restarting(elsewhere.history().hostedFor(WELL - 1), 4);
        ChildRecord late = elsewhere.restarting(elsewhere.history().hostedFor(WELL), 4);

        assertThat(early.history().suspicion().deaths()).isEqualTo(1);
        assertThat(late.history().suspicion()).isEqualTo(PoisonSuspicion.TRUSTED);
        // the trust ends with the death of the host, so a child that begins to kill its nodes is still found
        assertThat(late.claimedBy("node-c", 6).history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
        assertThat(late.running(5).claimedBy("node-c", 6).history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
    }

    @Test
    void longRunClearsSuspicion() {
        ChildRecord elsewhere =
                suspected(TestRecords.created(1)).claimedBy("node-b", 2).running(3);

        assertThat(elsewhere
                        .released("node-c", null, 3 + WELL)
                        .claimedBy("node-c", 4 + WELL)
                        .history()
                        .suspicion())
                .isEqualTo(PoisonSuspicion.TRUSTED);
        // its host died, but the child was not suspected
        assertThat(elsewhere.claimedBy("node-c", 4).history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
    }

    @Test
    void isSuspectedWhenAbandonedRightAfterStart() {
        ChildRecord running = TestRecords.created(1).running(2);

        ChildRecord young = running.abandoned(WELL - 1, TestRecords.failure("abandoned"));
        assertThat(young.history().suspicion()).isEqualTo(new PoisonSuspicion(1, "node-a", WELL - 1, false));
        assertThat(young.history().lastFailure()).isNotNull();
        assertThat(young.claimedBy("node-b", 4).history().suspicion().deaths()).isEqualTo(1);
        ChildRecord old = running.abandoned(WELL, TestRecords.failure("abandoned"));
        assertThat(old.history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
    }

    @Test
    void longerRunRestartsSuspicionCount() {
        ChildRecord once =
                suspected(TestRecords.created(1)).claimedBy("node-b", 2).running(3);

        ChildRecord longer = once.suspected(7 + PoisonSuspicion.NOTICE_MILLIS, TestRecords.failure("node lost"), 100);
        assertThat(longer.history().suspicion().deaths()).isEqualTo(1);
        ChildRecord aboutAsLong =
                once.suspected(6 + PoisonSuspicion.NOTICE_MILLIS, TestRecords.failure("node lost"), 100);
        assertThat(aboutAsLong.history().suspicion().deaths()).isEqualTo(2);
    }

    @Test
    void isTrustedForOneStartAfterMove() {
        ChildRecord moved = TestRecords.created(1).running(2).released("node-b", null, 2 + WELL);
        ChildRecord starting = moved.claimedBy("node-b", 3);
        assertThat(starting.history().suspicion()).isEqualTo(PoisonSuspicion.TRUSTED);

        assertThat(starting.claimedBy("node-c", 4).history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
        assertThat(starting.running(5).claimedBy("node-c", 6).history().suspicion())
                .isEqualTo(PoisonSuspicion.NONE);
    }

    @Test
    void releaseFromQuarantineClearsSuspicion() {
        ChildRecord twice = suspected(suspected(TestRecords.created(1)).claimedBy("node-b", 2));
        ChildRecord quarantined = twice.quarantined(twice.history(), 3);

        assertThat(quarantined.resumed("node-c", 4).history().suspicion()).isEqualTo(PoisonSuspicion.NONE);
    }

    @Test
    void checkpointAndPinKeepChangeTime() {
        ChildRecord running = TestRecords.created(1).running(2);
        assertThat(running.checkpointed(new byte[0]).changedAt()).isEqualTo(2);
        assertThat(running.pinned(null).changedAt()).isEqualTo(2);
    }

    @Test
    void knowsWhenItMovedLast() {
        ChildRecord first = TestRecords.created(1).running(2);
        assertThat(first.history().movedAt()).isZero();
        assertThat(first.claimedBy("node-a", 3).history().movedAt()).isZero();
        assertThat(first.released("node-b", null, 4)
                        .claimedBy("node-b", 5)
                        .running(6)
                        .history()
                        .movedAt())
                .isEqualTo(5);
        assertThat(first.claimedBy("node-b", 7).history().movedAt()).isEqualTo(7);
    }

    @Test
    void hidesArgumentsAndStateFromLogs() {
        ChildRecord record = TestRecords.created(1).running(2).checkpointed(new byte[] {1, 2, 3});
        assertThat(record.spec().arguments()).isNotNull();
        assertThat(record.toString())
                .contains("room-1", "RUNNING", "node-a")
                .doesNotContain("[B", "arguments", "state");
        assertThat(record.spec().toString()).contains("room-1").doesNotContain("[B", "arguments");
    }

    @Test
    void aSleepingChildKeepsTheDelayThatItsRunHasAskedFor() {
        ChildRecord created = TestRecords.created(1);
        var run = StoredSpec.PlannedRun.reminder("pay", 2_000, null).attempted(3_000, "too many requests", 303_000);
        ChildRecord waiting = created.withSpec(created.spec().withRun(run));

        assertThat(waiting.passive(null, 0, 5_000).dueAt()).isEqualTo(303_000);
        assertThat(waiting.resting(waiting.history(), 5_000).dueAt()).isEqualTo(303_000);
        assertThat(run.shownLast()).isEqualTo(new StoredSpec.PastRun(2_000, 3_000, 3_000, "too many requests"));
    }

    @Test
    void aChildThatCannotStartKeepsTheCountsOfItsRun() {
        ChildRecord created = TestRecords.created(1);
        String notes = " [counted for its limit: 7] [attempts so far: 9]";
        var run = StoredSpec.PlannedRun.reminder("pay", 2_000, null).attempted(3_000, "too large" + notes, 4_000);
        ChildRecord waiting = created.withSpec(created.spec().withRun(run));

        ChildRecord resting = waiting.resting(waiting.history(), 5_000).resting(waiting.history(), 6_000);

        assertThat(resting.spec().runs()).contains(run.attempted(6_000, "the child cannot start" + notes, 6_000));
    }
}
