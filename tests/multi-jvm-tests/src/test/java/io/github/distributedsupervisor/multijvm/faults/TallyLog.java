package io.github.distributedsupervisor.multijvm.faults;

import io.github.distributedsupervisor.test.internal.witness.CompleteLines;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the {@link Tally} children and their callers do, in one file for each process. All processes share the clock. */
final class TallyLog {

    private static final String SUFFIX = ".tallies";

    enum Kind {
        /** An increment is about to be sent. */
        SENT,
        /** The caller was told that its increment was not executed. */
        REFUSED,
        ADDED,
        READ,
        STARTED,
        SLEPT,
        REMINDED
    }

    /** All lines of one call have the same {@code began}. */
    record Line(Kind kind, String name, long began, long at, long value) {

        static Line parse(String text) {
            String[] words = text.split(" ", -1);
            return new Line(
                    Kind.valueOf(words[0]),
                    words[1],
                    Long.parseLong(words[2]),
                    Long.parseLong(words[3]),
                    Long.parseLong(words[4]));
        }
    }

    private final FileOutputStream file;

    TallyLog(Path directory, String process) throws IOException {
        file = new FileOutputStream(directory.resolve(process + SUFFIX).toFile(), true);
    }

    void write(Kind kind, String name, long began, long value) {
        String line = kind + " " + name + " " + began + " " + System.nanoTime() + " " + value + "\n";
        try {
            file.write(line.getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static List<Line> read(Path directory) throws IOException {
        List<Line> lines = new ArrayList<>();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            for (Path each : files) {
                CompleteLines.read(each, text -> lines.add(Line.parse(text)));
            }
        }
        return lines;
    }
}
