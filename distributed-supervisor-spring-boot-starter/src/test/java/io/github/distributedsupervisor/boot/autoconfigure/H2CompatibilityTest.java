package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** The modes in which H2 imitates a database without {@code LIMIT}. The first also takes an empty text for null. */
@Tag("slow")
@ParameterizedClass
@ValueSource(strings = {"Oracle", "MSSQLServer"})
class H2CompatibilityTest extends ClusterDatabaseContract {

    private static final String MEMORY = "distributed-supervisor.cluster.records=memory";

    private final TestDatabase database;

    H2CompatibilityTest(String mode) {
        TestDatabase plain = TestDatabase.inMemory();
        database = new TestDatabase(plain.url() + ";MODE=" + mode, plain.user(), plain.password());
    }

    @Override
    TestDatabase database() {
        return database;
    }

    private void saveOneAndStop() {
        try (Replica node = new Replica(database, MEMORY)) {
            node.startSleepyCounter(0);
            node.add(0, 1);
        }
    }

    @Test
    void nodeWithoutTheModeFollowsAnEmptyList() {
        saveOneAndStop();

        try (Replica node = new Replica(
                database,
                MEMORY,
                "distributed-supervisor.cluster.type=",
                "distributed-supervisor.cluster.lock-directory=")) {
            assertThat(node.add(0, 1)).isEqualTo(2);
        }
        assertThat(database.sql().queryForList("SELECT nodes FROM supervisor_group"))
                .isEmpty();
    }

    @Test
    void rowsOwnTheChildrenAfterARestart() {
        saveOneAndStop();

        try (Replica node = new Replica(database, "distributed-supervisor.cluster.records=database")) {
            assertThat(node.add(0, 1)).isEqualTo(2);
            node.awaitEvicted(0);
            assertThat(node.supervisor.children()).containsOnlyKeys("counter-0");
        }
    }
}
