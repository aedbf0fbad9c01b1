package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;

/** The log of a {@link JobNode}, with one line before each run of a job and one after it. */
final class JobLog {

    static final String SUFFIX = ".jobs";
    static final String BEGIN = "begin";
    static final String END = "end";
    static final String RAN = "ran";

    private final FileOutputStream file; // an interrupted job would close a channel

    JobLog(String path) throws IOException {
        file = new FileOutputStream(path + "-" + ProcessHandle.current().pid() + SUFFIX);
    }

    void run(String job, Instant due, Runnable work) {
        write(BEGIN, job, due.toEpochMilli(), System.nanoTime());
        work.run();
        write(END, job, due.toEpochMilli(), System.nanoTime());
    }

    /** Logs what the supervisor reported about a run. */
    void ran(String job, RunReport run) {
        write(RAN, job, run.scheduledFor().toEpochMilli(), run.endedAt().toEpochMilli());
    }

    private void write(String what, String job, long due, long time) {
        try {
            file.write(line(what, job, due, time).getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static String line(String what, String job, long due, long time) {
        return what + " " + job + " " + due + " " + time + "\n";
    }
}
