package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows that reminders cost little until they are due: they only make the records longer that each sweep reads. */
@Tag("slow")
class IdleRemindersTest {

    private static final int CHILDREN = 100_000;
    private static final int ROUNDS = 10;
    private static final double SWEEP_NANOS = 2e9;

    @Test
    void idleRemindersCostLittle() throws IOException {
        StoredSpec spec = TestRecords.SPEC;
        ChildRecord without = ChildRecord.create(spec, null, "node", new UUID(1, 2), 3);
        ChildRecord with =
                without.withSpec(spec.withRuns(List.of(PlannedRun.reminder("trial-over", Long.MAX_VALUE - 1, null))));

        double cost = 100 * (sweepNanos(with) - sweepNanos(without)) / SWEEP_NANOS;

        System.out.printf("REMINDERS idle: %d cost %.2f %% of a core%n", CHILDREN, cost);
        // the time depends on the machine, the bytes do not
        assertThat(RecordFormat.toBytes(with).length - RecordFormat.toBytes(without).length)
                .isLessThan(32);
    }

    /** The processor time for reading all records once, in the best of many rounds. */
    private static long sweepNanos(ChildRecord record) throws IOException {
        byte[] bytes = RecordFormat.toBytes(record);
        long best = Long.MAX_VALUE;
        for (int round = 0; round < ROUNDS; round++) {
            long begin = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
            int due = 0;
            for (int i = 0; i < CHILDREN; i++) {
                due += RunPlanner.isDue(RecordFormat.fromBytes(bytes).spec(), i) ? 1 : 0;
            }
            best = Math.min(best, ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - begin);
            assertThat(due).isZero();
        }
        return best;
    }
}
