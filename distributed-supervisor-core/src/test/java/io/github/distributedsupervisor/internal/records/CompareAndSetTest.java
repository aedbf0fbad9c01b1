package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.internal.serialization.InternalSerializationService;
import com.hazelcast.internal.serialization.impl.DefaultSerializationServiceBuilder;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

class CompareAndSetTest {

    private static final InternalSerializationService SERIALIZATION = new DefaultSerializationServiceBuilder().build();

    private final Map<String, RecordValue> map = new HashMap<>();
    private final Map.Entry<String, RecordValue> entry = new RegistryModel.MapEntry(map, "room-1");

    @AfterAll
    static void dispose() {
        SERIALIZATION.dispose();
    }

    @Test
    void createsARecordWhereThereIsNone() {
        ChildRecord created = TestRecords.created(1);
        CompareAndSet change = new CompareAndSet(null, created);
        Outcome outcome = change.complete(change.process(entry));

        assertThat(outcome.applied()).isTrue();
        assertThat(stored().changeId()).isEqualTo(created.changeId());
        assertThat(stored().revision()).isEqualTo(1);
        assertThat(outcome.current()).isEqualTo(stored());
    }

    @Test
    void answerToCheckpointOmitsState() {
        ChildRecord first = apply(null, TestRecords.created(1));
        CompareAndSet change = new CompareAndSet(first, first.checkpointed(new byte[100_000]));

        Outcome answer = copyOf(change).process(entry);

        assertThat(SERIALIZATION.toData(answer).totalSize()).isLessThan(100);
        assertThat(change.complete(copyOf(answer)).current())
                .usingRecursiveComparison()
                .isEqualTo(stored());
    }

    @Test
    void createsNothingWhereThereIsARecord() {
        ChildRecord first = apply(null, TestRecords.created(1));
        Outcome outcome = new CompareAndSet(null, TestRecords.created(2)).process(entry);

        assertThat(outcome.applied()).isFalse();
        assertThat(outcome.current()).isEqualTo(first);
        assertThat(stored()).isEqualTo(first);
    }

    @Test
    void incrementsTheRevisionWithEachChange() {
        ChildRecord first = apply(null, TestRecords.created(1));
        ChildRecord second = apply(first, first.running(2));
        ChildRecord third = apply(second, second.stopping(3));

        assertThat(third.revision()).isEqualTo(second.revision() + 1).isEqualTo(first.revision() + 2);
    }

    @Test
    void childIsLetGoAlthoughTheMapHasTheLastChangeOfItsHost() {
        ChildRecord last = apply(null, TestRecords.created(1).running(2).followsRow(true));

        apply(last, last.letGo(last.revision() + 1));

        assertThat(stored().phase()).isEqualTo(Phase.RELEASED);
        assertThat(stored().host()).isNull();
        assertThat(ChildRecord.same(stored(), last.letGo(stored().revision())))
                .as("a taker derives the same record from the row")
                .isTrue();
    }

    @Test
    void refusesChangeOfOlderRevision() {
        ChildRecord first = apply(null, TestRecords.created(1));
        ChildRecord second = apply(first, first.running(2));
        CompareAndSet stale = new CompareAndSet(first, first.claimedBy("node-b", 3));
        Outcome outcome = stale.process(entry);

        assertThat(outcome.applied()).isFalse();
        assertThat(outcome.current()).isEqualTo(second);
        assertThat(stored()).isEqualTo(second);
        assertThat(stale.getBackupProcessor()).isNull();
    }

    @Test
    void refusesChangeOfDifferentRecordWithSameRevision() {
        ChildRecord first = apply(null, TestRecords.created(1));
        ChildRecord here = apply(first, first.running(2));
        ChildRecord onTheOtherSide = first.running(3).withRevision(here.revision());

        Outcome outcome = new CompareAndSet(onTheOtherSide, onTheOtherSide.stopping(4)).process(entry);

        assertThat(outcome.applied()).isFalse();
        assertThat(stored()).isEqualTo(here);
    }

    @Test
    void refusesChangeOfMissingRecord() {
        ChildRecord first = apply(null, TestRecords.created(1));
        map.clear();
        Outcome outcome = new CompareAndSet(first, first.running(2)).process(entry);

        assertThat(outcome.applied()).isFalse();
        assertThat(outcome.current()).isNull();
        assertThat(map).isEmpty();
    }

    @Test
    void repeatedChangeIsAppliedOnce() {
        ChildRecord first = apply(null, TestRecords.created(1));
        CompareAndSet change = new CompareAndSet(first, first.running(2));
        Outcome once = change.complete(change.process(entry));
        Outcome twice = copyOf(change).process(entry);

        assertThat(twice.applied()).isTrue();
        assertThat(twice.current()).isEqualTo(once.current()).isEqualTo(stored());
        assertThat(stored().revision()).isEqualTo(first.revision() + 1);
    }

    @Test
    void backupsReceiveValueInsteadOfChange() {
        ChildRecord first = apply(null, TestRecords.created(1));
        CompareAndSet change = new CompareAndSet(first, first.running(2));
        change.process(entry);
        Map<String, RecordValue> backup = new HashMap<>();
        var effect = copyOf(change.getBackupProcessor());
        effect.process(new RegistryModel.MapEntry(backup, "room-1")); // this backup missed the earlier change
        effect.process(new RegistryModel.MapEntry(backup, "room-1"));

        assertThat(effect).isInstanceOf(CompareAndSet.Replace.class);
        assertThat(backup.get("room-1").content()).usingRecursiveComparison().isEqualTo(stored());
    }

    @Test
    void repeatedChangeSendsValueToBackupsAgain() {
        CompareAndSet change = new CompareAndSet(null, TestRecords.created(1));
        change.process(entry);
        CompareAndSet repeated = copyOf(change);
        repeated.process(entry);
        Map<String, RecordValue> backup = new HashMap<>();
        repeated.getBackupProcessor().process(new RegistryModel.MapEntry(backup, "room-1"));

        assertThat(backup.get("room-1").content()).isEqualTo(stored());
    }

    @Test
    void rewrittenLostRecordKeepsItsIncarnation() {
        ChildRecord first = apply(null, TestRecords.created(1));
        ChildRecord second = apply(first, first.running(2));
        map.clear();
        ChildRecord again = apply(null, second.rewrittenOver(null, 3));

        assertThat(again.incarnation()).isEqualTo(second.incarnation());
        assertThat(again.revision()).isPositive();
    }

    @Test
    void deletesOnlyTheExpectedRecordAlsoOnBackups() {
        ChildRecord first = apply(null, TestRecords.created(1));
        ChildRecord tombstone = apply(first, first.removed(null, 2));
        new CompareAndSet(first, null).process(entry);
        assertThat(map).as("another revision").hasSize(1);

        CompareAndSet deletion = copyOf(new CompareAndSet(tombstone, null));
        deletion.process(entry);
        assertThat(map).isEmpty();

        apply(null, first);
        copyOf((CompareAndSet.Replace) deletion.getBackupProcessor()).process(entry);
        assertThat(map).as("a backup").isEmpty();
    }

    @Test
    void serializesNulls() {
        ChildRecord bare = TestRecords.created(1).removed(null, 2);

        assertThat(copyOf(new RecordValue(bare)).content())
                .usingRecursiveComparison()
                .isEqualTo(bare);
    }

    @Test
    void serializesEveryPhase() {
        for (Phase phase : Phase.values()) {
            ChildRecord r = TestRecords.created(1);
            ChildRecord record = new ChildRecord(
                    r.spec(),
                    3,
                    r.changeId(),
                    phase,
                    null,
                    "t",
                    4,
                    r.startId(),
                    true,
                    new byte[0],
                    TestRecords.history(6, ""),
                    7,
                    false);
            assertThat(copyOf(new RecordValue(record)).content())
                    .usingRecursiveComparison()
                    .isEqualTo(record);
        }
    }

    @Test
    void serializesOutcome() {
        Outcome nothing = copyOf(new Outcome(false, null));
        assertThat(nothing.applied()).isFalse();
        assertThat(nothing.current()).isNull();

        ChildRecord record = TestRecords.created(1);
        Outcome something = copyOf(Outcome.of(true, record));
        assertThat(something.applied()).isTrue();
        assertThat(something.current()).usingRecursiveComparison().isEqualTo(record);
    }

    private ChildRecord apply(ChildRecord expected, ChildRecord update) {
        CompareAndSet change = copyOf(new CompareAndSet(expected, update));
        Outcome outcome = change.complete(change.process(entry));
        assertThat(outcome.applied()).isTrue();
        return outcome.current();
    }

    private ChildRecord stored() {
        return map.get("room-1").content();
    }

    private static <T> T copyOf(T object) {
        return SERIALIZATION.toObject(SERIALIZATION.toData(object));
    }
}
