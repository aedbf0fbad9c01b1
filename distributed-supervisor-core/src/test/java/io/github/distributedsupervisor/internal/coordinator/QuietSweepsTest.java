package io.github.distributedsupervisor.internal.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import java.util.Collections;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class QuietSweepsTest {

    private static final long MARK = 7;
    private static final Set<String> NONE = Set.of();
    private static final Set<String> A = Set.of("a");
    private static final long SWEEP_MILLIS = 2_000;
    private static final ChildRecord RECORD = ChildRecord.create(
            new StoredSpec("type", "a", new byte[0], Restart.PERMANENT, Shutdown.infinity()),
            null,
            "node",
            UUID.randomUUID(),
            1);

    private final QuietSweeps sweeps = new QuietSweeps();

    private Set<String> sweep(Set<String> changed) {
        return sweeps.begin(MARK, changed, false, NONE, true);
    }

    private void comparedAll(Set<String> unsettled) {
        assertThat(sweep(NONE)).isNull();
        sweeps.foundInOrder(unsettled);
    }

    @Test
    void oneInFifteenSweepsComparesAll() {
        comparedAll(NONE);
        for (int i = 1; i < QuietSweeps.PERIOD; i++) {
            assertThat(sweep(NONE)).isEmpty();
        }
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesChangedAndUnsettledNames() {
        comparedAll(A);
        assertThat(sweep(Set.of("b"))).containsOnly("a", "b");
        sweeps.foundInOrder(NONE);
        assertThat(sweep(NONE)).isEmpty();
    }

    @Test
    void comparesAllAfterFailedPass() {
        comparedAll(NONE);
        assertThat(sweep(A)).isEqualTo(A);
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllWhileChildMakesNoProgress() {
        comparedAll(A);
        assertThat(sweep(NONE)).isEqualTo(A);
        sweeps.foundInOrder(A);
        comparedAll(A);
        comparedAll(NONE);
        assertThat(sweep(NONE)).isEmpty();
    }

    @Test
    void comparesAllAfterChangeOfMembers() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK + 1, NONE, false, NONE, true)).isNull();
    }

    @Test
    void comparesAllAfterEvent() {
        comparedAll(NONE);
        sweeps.disturb();
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllAfterTooManyChanges() {
        comparedAll(NONE);
        assertThat(sweep(null)).isNull();
    }

    @Test
    void comparesAllWhenOtherNodesWereNotAsked() {
        sweeps.begin(MARK, NONE, false, NONE, false);
        sweeps.foundInOrder(NONE);
        assertThat(sweep(NONE)).isNull();
    }

    @Test
    void comparesAllWhenNodeHasNotAnswered() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK, NONE, false, null, true)).isNull();
    }

    @Test
    void manyRecordsWaitForResultOfAudit() {
        readMany(QuietSweeps.MANY_RECORDS / QuietSweeps.RECORDS_PER_SWEEP, RECORD);

        assertThat(sweeps.begin(MARK, NONE, true, null, true)).isEmpty();
        assertThat(sweeps.begin(MARK, NONE, false, A, true)).isNull();
    }

    @Test
    void changeDuringLongAuditIsNoProblem() {
        readMany(QuietSweeps.MANY_RECORDS / QuietSweeps.RECORDS_PER_SWEEP, RECORD);
        assertThat(sweeps.begin(MARK, A, true, null, true)).isEqualTo(A);
        sweeps.foundInOrder(NONE);

        assertThat(sweeps.begin(MARK, NONE, false, A, true)).isEmpty();
    }

    @Test
    void fewRecordsDoNotWaitForAudit() {
        readMany(1, RECORD);

        assertThat(sweeps.begin(MARK, NONE, true, null, true)).isNull();
    }

    @Test
    void onlyProblemOfChangedChildIsIgnored() {
        comparedAll(NONE);
        assertThat(sweeps.begin(MARK, NONE, false, A, true)).isNull();
        sweeps.foundInOrder(NONE);
        assertThat(sweeps.begin(MARK, A, false, A, true)).isEqualTo(A);
        sweeps.foundInOrder(NONE);
        assertThat(sweeps.begin(MARK, NONE, false, A, true)).isEmpty();
    }

    @Test
    void manyUnchangedRecordsAreComparedLessOften() {
        readMany(100, RECORD);

        assertThat(quietSweeps()).isEqualTo(QuietSweeps.PERIOD - 1 + 100);
    }

    @Test
    void changeEndsTheLongerRest() {
        readMany(100, RECORD);
        assertThat(sweep(A)).isEqualTo(A);
        sweeps.foundInOrder(NONE);

        assertThat(quietSweeps()).isEqualTo(QuietSweeps.PERIOD - 2);
    }

    @Test
    void runOfSleepingChildShortensTheRest() {
        PlannedRun run = PlannedRun.reminder("later", 20 * SWEEP_MILLIS, null);
        readMany(100, RECORD.withSpec(RECORD.spec().withRun(run)).passive(null, 0));

        assertThat(quietSweeps()).isEqualTo(QuietSweeps.PERIOD - 1 + 10);
    }

    @Test
    void oneInFifteenSweepsChecksASample() {
        readMany(100, RECORD);

        for (int i = 1; i <= 3 * QuietSweeps.PERIOD; i++) {
            sweep(NONE);
            assertThat(sweeps.sample()).isEqualTo(i % QuietSweeps.PERIOD == 0 ? RECORD.name() : null);
        }
    }

    private void readMany(int extraSweeps, ChildRecord record) {
        assertThat(sweep(NONE)).isNull();
        sweeps.read(Collections.nCopies(extraSweeps * QuietSweeps.RECORDS_PER_SWEEP, record), 0, 0, SWEEP_MILLIS);
        sweeps.foundInOrder(NONE);
    }

    /** The number of sweeps before the next complete one. */
    private int quietSweeps() {
        int count = 0;
        while (sweep(NONE) != null) {
            count++;
        }
        return count;
    }
}
