package io.github.distributedsupervisor.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Stateful;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StateSamplesTest {

    @TempDir
    private Path directory;

    static final class Before implements Stateful<List<String>> {
        List<String> users = List.of();

        @Override
        public List<String> captureState() {
            return users;
        }

        @Override
        public void restoreState(List<String> state) {
            users = state;
        }
    }

    static class After implements Stateful<Set<String>> {
        Set<String> users = Set.of();

        @Override
        public Set<String> captureState() {
            return users;
        }

        @Override
        public void restoreState(Set<String> state) {
            users = state;
        }
    }

    static final class Upgrading extends After {
        @Override
        public int stateVersion() {
            return 2;
        }

        @Override
        public Set<String> upgradeState(Object state, int version) {
            return Set.of(((List<?>) state).toArray(String[]::new));
        }
    }

    @Test
    void sampleIsWrittenOnceAndReadAsANodeWould() {
        Path file = directory.resolve("states/room.state");
        Before room = new Before();
        room.users = List.of("ada");
        StateSamples.keep(file, room);
        StateSamples.keep(file, new Before());

        assertThat(StateSamples.assertRestoresStrictly(file, new Before()).users)
                .containsExactly("ada");
        assertThat(StateSamples.assertRestoresStrictly(file, new Upgrading()).users)
                .containsExactly("ada");
        assertThatThrownBy(() -> StateSamples.assertRestoresStrictly(file, new After()))
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("room.state", "Set<java.lang.String>");
    }

    @Test
    void missingSampleFails() {
        assertThatThrownBy(() -> StateSamples.assertRestoresStrictly(directory.resolve("none"), new Before()))
                .isInstanceOf(AssertionError.class);
    }

    record Comment(String html) {
        Comment {
            html = html.replace("&", "&amp;");
        }
    }

    record Price1(long cents) {}

    record Price2(List<Long> amounts) {}

    record Holding(Object captureState) implements Stateful<Object> {
        @Override
        public void restoreState(Object state) {}
    }

    @Test
    void stateThatWouldChangeIsNotKept() {
        Path file = directory.resolve("comment.state");

        assertThatThrownBy(() -> StateSamples.keep(file, new Holding(new Comment("&"))))
                .hasMessageContaining("the constructor of " + Comment.class.getName());
        assertThat(file).doesNotExist();
    }

    @Test
    void droppedFieldFailsTheCheck() throws IOException {
        Path file = directory.resolve("price.state");
        Holding child = new Holding(new Price1(500));
        StateSamples.keep(file, child);
        StateSamples.assertRestoresStrictly(file, child);
        String saved =
                new String(Base64.getMimeDecoder().decode(Files.readAllBytes(file)), StandardCharsets.ISO_8859_1);
        Files.write(
                file,
                Base64.getEncoder()
                        .encode(saved.replace(Price1.class.getName(), Price2.class.getName())
                                .getBytes(StandardCharsets.ISO_8859_1)));

        assertThatThrownBy(() -> StateSamples.assertRestoresStrictly(file, child))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("@RemovedFields(\"cents\")");
    }
}
