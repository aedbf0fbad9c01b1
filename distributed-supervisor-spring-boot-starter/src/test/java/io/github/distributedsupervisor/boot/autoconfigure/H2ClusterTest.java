package io.github.distributedsupervisor.boot.autoconfigure;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class H2ClusterTest extends ClusterDatabaseContract {

    @TempDir
    private Path directory;

    @Override
    TestDatabase database() {
        return new TestDatabase("jdbc:h2:file:" + directory.resolve("cluster"), "sa", "");
    }
}
