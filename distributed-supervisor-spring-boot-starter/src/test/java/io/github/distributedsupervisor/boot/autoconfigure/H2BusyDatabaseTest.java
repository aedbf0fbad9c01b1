package io.github.distributedsupervisor.boot.autoconfigure;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class H2BusyDatabaseTest extends BusyDatabaseContract {

    @TempDir
    private Path directory;

    @Override
    String url() {
        return "jdbc:h2:file:" + directory.resolve("children");
    }

    @Override
    String user() {
        return "sa";
    }

    @Override
    String password() {
        return "";
    }
}
