package io.github.distributedsupervisor.test.internal.witness;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Reads a log to which a process may still write. A reader can see the beginning of a line before its end, even if the
 * line is written at once. {@code BufferedReader} would return the two parts as two lines.
 */
public final class CompleteLines {

    private CompleteLines() {}

    /** Passes on each line that ends with a line break, without that line break. */
    public static void read(Path file, Consumer<String> lines) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            ByteArrayOutputStream line = new ByteArrayOutputStream();
            byte[] bytes = new byte[8192];
            for (int length = in.read(bytes); length >= 0; length = in.read(bytes)) {
                int from = 0;
                for (int i = 0; i < length; i++) {
                    if (bytes[i] == '\n') {
                        line.write(bytes, from, i - from);
                        lines.accept(line.toString(StandardCharsets.UTF_8).stripTrailing());
                        line.reset();
                        from = i + 1;
                    }
                }
                line.write(bytes, from, length - from);
            }
        }
    }
}
