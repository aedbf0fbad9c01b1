package io.github.distributedsupervisor.internal.records;

import static io.github.distributedsupervisor.internal.records.TestRecords.SPEC;
import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.turn.state.Receipts;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecordMergeTest {

    private static final UUID START = new UUID(1, 1);

    private final ChildRecord before =
            ChildRecord.create(SPEC, null, "a", START, 1_000).running(1_001);

    @Test
    void newerRecordOfLargerSideIsUnchanged() {
        ChildRecord larger = before.claimedBy("b", 9_000).running(9_001);

        assertThat(RecordMerge.merge(larger, before)).isSameAs(larger);
    }

    /** Otherwise a comparison with the store would take one for the other, and the child would stay STOPPING. */
    @Test
    void twoMergesWithOneChangeIdAreToldApart() {
        ChildRecord removed = before.removed(null, 6_000);

        ChildRecord here = RecordMerge.merge(removed, before);
        ChildRecord there = RecordMerge.merge(before, removed);

        assertThat(here.changeId()).isEqualTo(there.changeId());
        assertThat(here.revision()).isEqualTo(there.revision());
        assertThat(ChildRecord.same(here, there)).isFalse();
    }

    @Test
    void nextChildWinsAgainstARecordThatAMergeHasGivenItsIncarnation() {
        ChildRecord takenOver = before.claimedBy("d", 7_000).running(7_001);
        ChildRecord ofDroppedNode = RecordMerge.merge(before.stopping(2_000), takenOver);
        UUID nextStart = new UUID(2, 2);
        ChildRecord next = ChildRecord.create(SPEC, takenOver.removed(null, 8_000), "d", nextStart, 0, 9_000)
                .running(9_001);
        assertThat(next.incarnation()).isEqualTo(ofDroppedNode.incarnation());

        assertThat(List.of(RecordMerge.merge(ofDroppedNode, next), RecordMerge.merge(next, ofDroppedNode)))
                .allMatch(merged -> merged.startId().equals(nextStart) && merged.phase() == Phase.RUNNING);
    }

    @Test
    void equalRecordsStayUnchanged() {
        assertThat(RecordMerge.merge(before, before)).isSameAs(before);
    }

    @Test
    void removalOnEitherSideWins() {
        ChildRecord removed = before.removed(null, 6_000);
        ChildRecord takenOver = before.claimedBy("d", 7_000).running(7_001);

        ChildRecord here = RecordMerge.merge(removed, takenOver);
        ChildRecord there = RecordMerge.merge(takenOver, removed);

        assertThat(here.live()).isFalse();
        assertThat(here.incarnation()).isGreaterThanOrEqualTo(takenOver.incarnation());
        assertThat(there.phase()).as("until its host has stopped it").isEqualTo(Phase.STOPPING);
        assertThat(there.host()).isEqualTo("d");
        assertThat(there.incarnation()).isGreaterThan(takenOver.incarnation());
    }

    @Test
    void terminationKeepsItsReceiptsAgainstAnOutdatedHost() {
        ChildRecord outdated = withReceipts(before, 1, 2);
        ChildRecord stopping = withReceipts(before.claimedBy("d", 7_000), 1, 3).stopping(7_001);

        for (ChildRecord ended : List.of(stopping, stopping.removed(null, 7_002))) {
            assertThat(receiptsOf(RecordMerge.merge(outdated, ended))).containsExactly(1, 3);
            assertThat(receiptsOf(RecordMerge.merge(ended, outdated))).containsExactly(1, 3);
            assertThat(receiptsOf(RecordMerge.merge(outdated.removed(null, 2_000), ended)))
                    .containsExactly(1, 3);
        }
    }

    @Test
    void terminationOfAnOutdatedHostKeepsTheReceiptsOfBothSides() {
        ChildRecord outdated = withReceipts(before, 1, 3);
        ChildRecord takenOver = withReceipts(before.claimedBy("d", 7_000), 1, 2);

        for (ChildRecord ended : List.of(outdated.removed(null, 2_000), outdated.stopping(2_000))) {
            for (ChildRecord live : List.of(takenOver, takenOver.passive(null, 0, 7_001))) {
                assertThat(receiptsOf(RecordMerge.merge(live, ended))).containsExactly(1, 2, 3);
                assertThat(receiptsOf(RecordMerge.merge(ended, live))).containsExactly(1, 2, 3);
            }
        }
    }

    @Test
    void terminationThatWasNeverConfirmedDoesNotRemoveLaterCalls() {
        ChildRecord stopping = withReceipts(before, 1, 2).stopping(2_000);
        ChildRecord takenOver = withReceipts(before.claimedBy("d", 7_000), 1, 3);

        for (ChildRecord ended : List.of(stopping, stopping.removed(null, 2_001), before.removed(null, 2_000))) {
            assertThat(RecordMerge.merge(takenOver, ended)).isSameAs(takenOver);
            assertThat(RecordMerge.merge(ended, takenOver)).isSameAs(takenOver);
        }
    }

    @Test
    void childThatWasClaimedInALaterTermOutlivesAnEndWhateverTheClocksSay() {
        ChildRecord running = before.claimedBy("b", 9_000_000, 9_000).running(9_000);
        ChildRecord ended = withReceipts(running, 1, 3).stopping(9_500);
        ChildRecord successor =
                withReceipts(running.claimedBy("c", 10_000_000, 2_000).running(2_000), 1, 2);

        assertThat(RecordMerge.merge(ended, successor)).isSameAs(successor);
        assertThat(RecordMerge.merge(successor, ended)).isSameAs(successor);
    }

    @Test
    void restartOnAHostThatIsCutOffDoesNotUndoATermination() {
        ChildRecord ended = withReceipts(before, 1).removed(null, 2_000);
        ChildRecord restarted = withReceipts(before.restarting(before.history(), 3_000), 1, 2);

        assertThat(RecordMerge.merge(ended, restarted).live()).isFalse();
    }

    /** Each call has a sender of its own, and a higher number means a later call. */
    private static ChildRecord withReceipts(ChildRecord record, int... calls) {
        Receipts receipts = new Receipts();
        for (int call : calls) {
            receipts.heardFrom(idOf(call).source(), 1, 600_000L + call);
            receipts.put(Receipts.Receipt.open(idOf(call), 0, new byte[0], 0));
        }
        return record.checkpointed(receipts.addTo(new byte[] {42}));
    }

    private static List<Integer> receiptsOf(ChildRecord record) {
        Receipts receipts = Receipts.of(record.state(), 0);
        return Stream.of(1, 2, 3)
                .filter(call -> receipts.find(idOf(call)) != null)
                .toList();
    }

    private static Receipts.Id idOf(int call) {
        return new Receipts.Id(new UUID(0, call), 1);
    }

    @Test
    void childStartedAgainAfterRemovalStays() {
        ChildRecord removed = before.removed(null, 2_000);
        ChildRecord anew =
                ChildRecord.create(SPEC, removed, "d", new UUID(2, 2), 3_000).running(3_001);

        ChildRecord merged = RecordMerge.merge(removed, anew);

        assertThat(merged.live()).isTrue();
        assertThat(merged.startId()).isEqualTo(anew.startId());
    }

    @Test
    void newestRecordWins() {
        ChildRecord checkpointed = before.checkpointed(new byte[] {1}).withRevision(before.revision() + 1);
        ChildRecord takenOver = before.claimedBy("d", 5_000).running(5_001);

        ChildRecord merged = RecordMerge.merge(before, checkpointed);
        assertThat(merged).isSameAs(checkpointed);
        assertThat(RecordMerge.merge(checkpointed, before)).isSameAs(checkpointed);
        assertThat(RecordMerge.merge(before, takenOver).host()).isEqualTo("d");
    }

    @Test
    void twoOutdatedSidesDoNotOvertakeTheQuorum() {
        ChildRecord outdated = RecordMerge.merge(before, checkpoint(1));
        ChildRecord newest = checkpoint(2);

        assertThat(RecordMerge.merge(newest, outdated)).isSameAs(newest);
    }

    /** A node that is cut off may suspect a child until its own lease ends. */
    @Test
    void suspicionDoesNotReplaceCheckpoint() {
        ChildRecord suspected =
                before.suspected(1, TestRecords.failure("node lost"), 2_000).withRevision(before.revision() + 1);
        ChildRecord saved = checkpoint(1);

        assertThat(RecordMerge.merge(suspected, saved)).isSameAs(saved);
        assertThat(RecordMerge.merge(before, suspected)).isSameAs(before);
    }

    @Test
    void restartOnPausedNodeDoesNotOvertakeTakeover() {
        ChildRecord takenOver = before.claimedBy("d", 5_000).running(5_001);
        ChildRecord restarted = before.restarting(RestartHistory.NONE, 9_000);

        assertThat(RecordMerge.merge(takenOver, restarted)).isSameAs(takenOver);
    }

    private ChildRecord checkpoint(int number) {
        return before.checkpointed(new byte[] {(byte) number}).withRevision(before.revision() + number);
    }

    @Test
    void childStartedLastWins() {
        ChildRecord anew =
                ChildRecord.create(SPEC, null, "d", new UUID(4, 4), 5_000).running(5_001);

        assertThat(RecordMerge.merge(before, anew).startId()).isEqualTo(anew.startId());
        assertThat(RecordMerge.merge(anew, before).startId()).isEqualTo(anew.startId());
    }

    @Test
    void childKnownOnlyToSmallerSideStays() {
        assertThat(RecordMerge.merge(null, before)).isSameAs(before);
    }

    @Test
    void childStartedOnOneSideCountsAsStarted() {
        ChildRecord starting = ChildRecord.create(SPEC, null, "a", START, 1_000);
        ChildRecord running = starting.running(1_001);
        ChildRecord startingElsewhere = starting.claimedBy("b", 5_000);

        ChildRecord merged = RecordMerge.merge(starting, running);
        ChildRecord mergedElsewhere = RecordMerge.merge(startingElsewhere, running);

        assertThat(merged.established()).isTrue();
        assertThat(merged.incarnation()).as("its host sees the merge").isGreaterThan(starting.incarnation());
        assertThat(mergedElsewhere.established()).isTrue();
        assertThat(mergedElsewhere.host()).isEqualTo("b");
        assertThat(mergedElsewhere.incarnation()).isGreaterThan(startingElsewhere.incarnation());
        assertThat(RecordMerge.merge(running, starting)).isSameAs(running);
    }

    @Test
    void failedStartDoesNotRemoveRunningChild() {
        ChildRecord starting = ChildRecord.create(SPEC, null, "a", START, 1_000);
        ChildRecord running = starting.running(1_001);
        ChildRecord failed = starting.claimedBy("b", 5_000).removed(TestRecords.failure("no port"), 5_001);

        ChildRecord onTheSmaller = RecordMerge.merge(failed, running);
        ChildRecord onTheLarger = RecordMerge.merge(running, failed);

        assertThat(onTheSmaller.phase()).isEqualTo(Phase.RUNNING);
        assertThat(onTheSmaller.incarnation()).isGreaterThan(failed.incarnation());
        assertThat(onTheLarger.phase()).isEqualTo(Phase.RUNNING);
        assertThat(onTheLarger.host()).isEqualTo("a");
        assertThat(onTheLarger.incarnation()).isGreaterThan(failed.incarnation());
        assertThat(RecordMerge.merge(failed, starting).live())
                .as("it never ran")
                .isFalse();
    }

    @Test
    void childTerminatedAfterFailureStaysRemoved() {
        ChildRecord starting = ChildRecord.create(SPEC, null, "a", START, 1_000);
        ChildRecord terminated = starting.suspected(1, TestRecords.failure("its node died"), 5_000)
                .removed(null, 6_000);

        assertThat(RecordMerge.merge(terminated, starting.running(1_001)).live())
                .isFalse();
    }

    @Test
    void childTerminatedDuringFailedStartStaysRemoved() {
        ChildRecord starting = ChildRecord.create(SPEC, null, "a", START, 1_000);
        ChildRecord running = starting.running(1_001);
        ChildRecord terminated = starting.claimedBy("b", 5_000)
                .removed(TestRecords.failure("no port"), 5_001)
                .terminated(5_002);

        assertThat(RecordMerge.merge(terminated, running).live()).isFalse();
        assertThat(RecordMerge.merge(running, terminated).phase()).isEqualTo(Phase.STOPPING);
    }

    /** Merges each pair of records that the two sides of a split can have for one child. */
    @Test
    void everyPairKeepsTheRules() {
        for (ChildRecord larger : histories("b", 10_000)) {
            for (ChildRecord smaller : histories("d", 20_000)) {
                ChildRecord merged = RecordMerge.merge(larger, smaller);

                boolean stays = larger.live() && smaller.live() && smaller.phase() != Phase.STOPPING;
                boolean ends = !merged.live() || (merged.phase() == Phase.STOPPING && merged.host() != null);
                assertThat(stays || ends).isTrue();
                assertThat(merged.incarnation())
                        .isGreaterThanOrEqualTo(Math.max(larger.incarnation(), smaller.incarnation()));
                if (stays) {
                    boolean smallerWins =
                            larger.phase() != Phase.STOPPING && smaller.incarnation() > larger.incarnation();
                    ChildRecord winner = smallerWins ? smaller : larger;
                    assertThat(merged.host()).isEqualTo(winner.host());
                    assertThat(merged.phase()).isEqualTo(winner.phase());
                    assertThat(merged.incarnation()).isGreaterThanOrEqualTo(winner.incarnation());
                }
                assertThat(merged).isEqualTo(RecordMerge.merge(larger, smaller));
            }
        }
    }

    private List<ChildRecord> histories(String node, long now) {
        List<ChildRecord> histories = new ArrayList<>();
        ChildRecord taken = before.claimedBy(node, now);
        histories.add(before);
        histories.add(taken);
        histories.add(taken.running(now + 1));
        histories.add(taken.running(now + 1).restarting(RestartHistory.NONE, now + 2));
        histories.add(taken.running(now + 1).released(null, null, now + 2));
        histories.add(taken.running(now + 1).passive(null, 0, now + 2));
        histories.add(taken.running(now + 1).quarantined(RestartHistory.NONE, now + 2));
        histories.add(taken.running(now + 1).stopping(now + 2));
        histories.add(taken.running(now + 1).removed(null, now + 2));
        histories.add(before.removed(null, now + 3));
        return histories;
    }
}
