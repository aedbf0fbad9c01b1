package io.github.distributedsupervisor.test.entities;

import io.github.distributedsupervisor.test.SupervisorClusterBuilder;
import org.junit.jupiter.api.Tag;

/** The same without a database. */
@Tag("slow")
class EntitiesInMemoryTest extends EntitiesTest {

    @Override
    SupervisorClusterBuilder builder() {
        return withRecordsInMemory();
    }

    @Override
    boolean hasDatabase() {
        return false;
    }
}
