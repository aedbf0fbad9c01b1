package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.test.internal.witness.WitnessLog;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/**
 * The append-only log of one process. Each line is one write to the operating system, so a killed process loses none.
 * This is not a FileChannel, because an interrupted child would close that for all others.
 */
public final class WitnessFile {

    private final OutputStream out;

    /** Opens or creates the file. */
    public WitnessFile(Path file) throws IOException {
        this.out = new FileOutputStream(file.toFile(), true);
    }

    /** Writes a line that ends with the detail, which is empty or begins with a space. */
    public void write(long nanos, String name, long incarnation, WitnessLog.Event event, long count, String detail) {
        String line = WitnessLog.line(nanos, name, incarnation, event, count) + detail + "\n";
        try {
            out.write(line.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
