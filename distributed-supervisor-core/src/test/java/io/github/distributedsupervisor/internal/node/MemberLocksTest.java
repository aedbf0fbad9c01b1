package io.github.distributedsupervisor.internal.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.quorum.ProcessLocks.Sight;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberLocksTest {

    private static final Duration LEASE = Duration.ofSeconds(3);

    @TempDir
    Path folder;

    private MemberLocks own;
    private MemberLocks other;

    @BeforeEach
    void holdALock() {
        own = new MemberLocks(folder, "default", LEASE);
        other = new MemberLocks(folder, "default", LEASE);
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
        assertThat(new MemberLocks(folder, "rooms", LEASE).lookAt("a")).isEqualTo(new Sight.Missing());
        assertThat(new MemberLocks(folder.resolve("other"), "default", LEASE).lookAt("a"))
                .isEqualTo(new Sight.Missing());
    }

    @Test
    void folderThatCannotBeUsedProvesNothing() throws IOException {
        MemberLocks unusable = new MemberLocks(Files.createFile(folder.resolve("file")), "default", LEASE);

        unusable.hold("b", Set.of("b"));

        assertThat(unusable.lookAt("b")).isEqualTo(new Sight.Missing());
    }
}
