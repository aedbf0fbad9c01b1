package io.github.distributedsupervisor.boot.autoconfigure;

import org.junit.jupiter.api.Tag;

@Tag("slow")
class H2ModeTest extends DatabaseModeContract {

    @Override
    TestDatabase database() {
        return TestDatabase.inMemory();
    }
}
