package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Damaged bytes give a typed error in bounded memory. The files are inputs that {@link ReaderFuzzer} has found. */
class DamagedBytesTest {

    private final DefaultCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/damaged"))) {
            return files.sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("files")
    void isRefused(Path file) throws IOException {
        byte[] content = Base64.getMimeDecoder().decode(Files.readAllBytes(file));

        ReaderFuzzer.fuzzerTestOneInput(content);

        assertThatThrownBy(() -> codec.decode(ReaderFuzzer.withHeader(content)))
                .isInstanceOf(InvalidMessageException.class);
    }

    record Keeps(List<Integer> list) {}

    record Takes(List<Integer> list) {
        Takes {
            list = List.copyOf(list);
        }
    }

    @Test
    void endlessListDoesNotReachAConstructorThatCopiesIt() {
        byte[] bytes = codec.encode(new Keeps(Collections.nCopies(2_000_000_000, 1)));
        byte[] changed = new String(bytes, StandardCharsets.ISO_8859_1)
                .replace(Keeps.class.getName(), Takes.class.getName())
                .getBytes(StandardCharsets.ISO_8859_1);

        assertThat(((Keeps) codec.decode(bytes)).list().size()).isEqualTo(2_000_000_000);
        assertThatThrownBy(() -> codec.decode(changed)).isInstanceOf(InvalidMessageException.class);
    }
}
