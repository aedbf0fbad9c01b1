package io.github.distributedsupervisor.multijvm.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.multijvm.faults.JobRuns.Counts;
import io.github.distributedsupervisor.multijvm.faults.JobRuns.Fault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobRunsTest {

    private static final String JOB = "once0.everyThirdSecond";

    @TempDir
    Path directory;

    /** The paused node has reported the run, but has not saved its end. So another node repeats it, late. */
    @ParameterizedTest
    @CsvSource({"a,b", "b,a"})
    void lateRepetitionMakesUpForMissedRuns(String paused, String other) throws IOException {
        log(paused, run(3_000, 3_020));
        log(other, run(3_000, 17_600) + run(18_000, 18_020));

        Counts counts = count(new Fault(paused, 3_021, 23_021));

        assertThat(counts.skipped()).isEmpty();
        assertThat(counts.late()).isEqualTo(4);
        assertThat(counts.repeated()).isEqualTo(1);
    }

    /** A dropped node has made two runs whose ends were not saved. The first is repeated, and replaces the others. */
    @Test
    void repetitionOfAnEarlierRunMakesUpForMissedRuns() throws IOException {
        log("a", run(3_000, 5_900) + run(6_000, 6_020));
        log("b", run(3_000, 12_600) + run(15_000, 15_020));

        Counts counts = count(new Fault("a", 5_000, 6_100));

        assertThat(counts.skipped()).isEmpty();
        assertThat(counts.late()).isEqualTo(2);
    }

    @Test
    void gapAfterPunctualRunIsSkipped() throws IOException {
        log("a", run(3_000, 3_020) + run(9_000, 9_020));

        assertThat(count().skipped()).singleElement().asString().contains(JOB, "6000");
    }

    private static String run(long due, long end) {
        return JobLog.line(JobLog.BEGIN, JOB, due, end - 20)
                + JobLog.line(JobLog.END, JOB, due, end)
                + JobLog.line(JobLog.RAN, JOB, due, end);
    }

    private void log(String process, String lines) throws IOException {
        Files.writeString(directory.resolve(process + JobLog.SUFFIX), lines);
    }

    private Counts count(Fault... faults) throws IOException {
        return JobRuns.read(directory, List.of(faults)).count(job -> true);
    }
}
