package io.github.distributedsupervisor.test.internal.witness;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CompleteLinesTest {

    @Test
    void lineCompletedDuringReadStaysWhole(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("log"), "first\r\nsec");
        List<String> lines = new ArrayList<>();

        CompleteLines.read(file, line -> {
            if (lines.isEmpty()) {
                append(file, "ond\nthi");
            }
            lines.add(line);
        });

        assertThat(lines).containsExactly("first", "second");
    }

    private static void append(Path file, String text) {
        try {
            Files.writeString(file, text, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
