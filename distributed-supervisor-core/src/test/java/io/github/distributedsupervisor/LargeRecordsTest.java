package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads of many records leave out large states and arguments, or take few at a time. None of them gets lost. */
@Tag("slow")
class LargeRecordsTest {

    private static final int SIZE = 300_000;
    private static final List<String> NAMES =
            IntStream.range(0, 40).mapToObj(i -> "hoarder-" + i).toList();

    private final TestDatabase database = new TestDatabase();

    private static TestCluster stored(int nodes, TestDatabase database) {
        return TestCluster.of(nodes, builder -> database.serve(builder).childType(HoarderChild.class));
    }

    private static void hoard(TestCluster cluster, ChildSpec spec) {
        for (String name : NAMES) {
            cluster.first().startChild(spec.name(name).args((Object) new byte[SIZE]));
            cluster.first().call(name, "hoard " + SIZE);
            cluster.first().call(name, "checkpoint");
        }
    }

    private static void assertHoards(TestCluster cluster) {
        await().until(() -> cluster.children().size() == NAMES.size());
        NAMES.forEach(name ->
                assertThat(cluster.first().<Integer>call(name, "size")).as(name).isEqualTo(SIZE));
    }

    /** Children that have not run well are suspected of the crash, which is one more write. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void failoverKeepsThem(boolean ranWell) {
        try (TestCluster cluster = TestCluster.of(2, builder -> builder.childType(HoarderChild.class))) {
            hoard(cluster, ChildSpec.of(HoarderChild.class));
            if (ranWell) {
                cluster.letChildrenRunWell();
            }

            cluster.nodes.remove(1).crash();

            await().until(() -> cluster.first().localChildren().size() == NAMES.size() && cluster.allRunning());
            assertHoards(cluster);
        }
    }

    @Test
    void sleepingChildrenAreReadInPortions() {
        try (TestCluster cluster = stored(1, database)) {
            hoard(cluster, ChildSpec.of(HoarderChild.class).passivateAfter(Duration.ofMillis(300)));
            await().until(() -> database.children.values().stream()
                    .allMatch(row -> row.phase().equals("PASSIVE")));
            cluster.killAll();
        }
        database.largestRead.set(0);

        try (TestCluster again = stored(1, database)) {
            assertHoards(again);
        }

        assertThat(database.largestRead).hasValueBetween(SIZE, 4 << 20);
    }
}
