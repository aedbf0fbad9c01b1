package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.cluster.majority.ProcessLocks.Sight;
import io.github.distributedsupervisor.internal.cluster.majority.QuorumGuardTest.Clocks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberLocksTest {

    private static final Duration LEASE = Duration.ofSeconds(3);

    @TempDir
    Path folder;

    private final Clocks clocks = new Clocks();
    private MemberLocks own;
    private MemberLocks other;

    @BeforeEach
    void holdALock() {
        own = new MemberLocks(folder, "default", LEASE, clocks);
        other = new MemberLocks(folder, "default", LEASE, clocks);
        own.hold("a", Set.of("a", "b", "c"));
    }

    @AfterEach
    void release() {
        own.release();
    }

    @Test
    void freedLockShowsItsLastNote() {
        own.hold("a", Set.of("a", "b"));
        assertThat(other.lookAt("a")).isEqualTo(new Sight.Held());

        own.release();
        own.hold("a", Set.of("a"));

        assertThat(other.lookAt("a")).isEqualTo(new Sight.Free(Set.of("a", "b")));
    }

    @Test
    void idFromBeforeAMergeProvesNothing() {
        own.hold("a2", Set.of("a2"));
        own.release();

        assertThat(other.lookAt("a")).isEqualTo(new Sight.Missing());
        assertThat(other.lookAt("a2")).isEqualTo(new Sight.Free(Set.of("a2")));
    }

    @Test
    void removedFileProvesNothing() {
        own.remove();

        assertThat(other.lookAt("a")).isEqualTo(new Sight.Missing());
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void eachSupervisorAndEachFolderHasItsOwnLocks() {
        assertThat(new MemberLocks(folder, "rooms", LEASE, clocks).lookAt("a")).isEqualTo(new Sight.Missing());
        assertThat(new MemberLocks(folder.resolve("other"), "default", LEASE, clocks).lookAt("a"))
                .isEqualTo(new Sight.Missing());
    }

    @Test
    void fileIsRenewedButNeverCreatedAgain() throws IOException {
        Path file = Objects.requireNonNull(folder.toFile().listFiles())[0].toPath();
        assertThat(file.toFile().setLastModified(0)).isTrue();

        clocks.pass(MemberLocks.RENEW_MILLIS);
        own.hold("a", Set.of("a", "b", "c"));
        assertThat(file.toFile().lastModified()).isPositive();

        Files.delete(file);
        clocks.pass(MemberLocks.RENEW_MILLIS);
        own.hold("a", Set.of("a"));
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void folderThatCannotBeUsedProvesNothingUntilItCan() throws IOException {
        MemberLocks unusable = new MemberLocks(Files.createFile(folder.resolve("file")), "default", LEASE, clocks);

        unusable.hold("b", Set.of("b"));

        assertThat(unusable.lookAt("b")).isEqualTo(new Sight.Missing());

        Files.delete(folder.resolve("file"));
        clocks.pass(MemberLocks.RENEW_MILLIS);
        unusable.hold("b", Set.of("b"));
        unusable.release();
        assertThat(unusable.lookAt("b")).isEqualTo(new Sight.Free(Set.of("b")));
    }
}
