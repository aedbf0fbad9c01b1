package io.github.distributedsupervisor.internal.cluster.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LockFilesTest {

    private static final String NODE = "0123456789abcdef@10.0.0.1:5701";

    @TempDir
    Path directory;

    /** Locks the file of the node, says so, and waits until its input ends. */
    public static void main(String[] arguments) throws IOException {
        new LockFiles(Path.of(arguments[0])).begin(NODE);
        System.out.println("locked");
        System.in.readAllBytes();
    }

    @Test
    void nodeIsDeadOnlyAfterItsProcessWasKilled() throws Exception {
        LockFiles successor = new LockFiles(directory);
        assertThat(successor.isDead(NODE)).as("without a file").isFalse();
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        LockFilesTest.class.getName(),
                        directory.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        try {
            assertThat(process.inputReader().lines().anyMatch("locked"::equals)).isTrue();
            assertThat(successor.isDead(NODE)).isFalse();
        } finally {
            process.destroyForcibly().waitFor();
        }

        assertThat(successor.isDead(NODE)).isTrue();
    }

    @Test
    void nodeOfThisProcessLivesUntilItEnds() {
        LockFiles node = new LockFiles(directory);
        node.begin(NODE);
        assertThat(new LockFiles(directory).isDead(NODE)).isFalse();

        node.end(true);

        assertThat(new LockFiles(directory).isDead(NODE)).isTrue();
    }

    @Test
    void textFromTheDatabaseNamesNoOtherFile() throws IOException {
        Files.createFile(directory.resolve("other.lock"));

        assertThat(new LockFiles(directory).isDead("other@host")).isFalse();
        assertThat(new LockFiles(Files.createDirectory(directory.resolve("below"))).isDead("../other@host"))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatHasLeftTheListSaysNothingAboutTheOthers(boolean listed) {
        LockFiles node = new LockFiles(directory);
        node.begin(NODE);
        node.end(listed);

        assertThat(new LockFiles(directory).cannotAgree(Set.of(NODE))).isTrue();
        assertThat(new LockFiles(directory).cannotAgree(Set.of(NODE, "fedcba9876543210@10.0.0.2:5701")))
                .isEqualTo(listed);
    }
}
