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
        try (Replica node = new Replica(database)) {
            node.startSleepyCounter(0);
            node.add(0, 1);
        }
    }

    @Test
    void rowsOwnTheChildrenAfterARestart() {
        saveOneAndStop();

        try (Replica node = new Replica(database)) {
            assertThat(node.add(0, 1)).isEqualTo(2);
            node.awaitEvicted(0);
            assertThat(node.supervisor.children()).containsOnlyKeys("counter-0");
        }
    }
}
