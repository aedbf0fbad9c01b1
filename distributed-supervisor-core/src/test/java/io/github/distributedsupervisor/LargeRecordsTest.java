package io.github.distributedsupervisor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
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

    private final MemoryStore store = new MemoryStore();

    private static TestCluster stored(int nodes, ChildStore store) {
        return TestCluster.of(
                nodes, builder -> builder.childType(HoarderChild.class).store(store));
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
    void othersSaveSleepingChildrenOfCrashedNode() {
        try (TestCluster cluster = stored(2, store)) {
            hoard(cluster, ChildSpec.of(HoarderChild.class).passivateAfter(Duration.ofSeconds(2)));
            store.failing = true;
            NAMES.forEach(name -> cluster.first().call(name, "hoard " + (SIZE + 1)));
            await().until(() ->
                    cluster.children().values().stream().allMatch(child -> child.status() == ChildStatus.PASSIVE));

            cluster.nodes.remove(1).crash();
            store.failing = false;

            await().until(() -> store.children.values().stream()
                            .allMatch(child -> child.phase().equals("PASSIVE"))
                    && cluster.first().operations().local().store().unsaved() == 0);
            cluster.killAll();
        }
        try (TestCluster again = stored(1, store)) {
            await().until(() -> again.children().size() == NAMES.size());
            NAMES.forEach(name ->
                    assertThat(again.first().<Integer>call(name, "size")).isEqualTo(SIZE + 1));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void storeIsReadInPortions(boolean repairedLater) {
        try (TestCluster cluster = stored(1, store)) {
            hoard(cluster, ChildSpec.of(HoarderChild.class));
            cluster.killAll();
        }
        Map<String, StoredChild> saved = Map.copyOf(store.children);
        if (repairedLater) {
            store.children.replaceAll(
                    (name, child) -> new StoredChild(name, child.type(), child.phase(), false, 1, 1, new byte[1]));
        }
        Measured measured = new Measured(store, new AtomicLong());

        try (TestCluster again = stored(1, measured)) {
            await().until(() -> again.children().size() == NAMES.size());
            if (repairedLater) {
                store.children.putAll(saved);
            }
            await().until(again::allRunning);
            assertHoards(again);
        }

        assertThat(measured.largestRead()).hasValueBetween(SIZE, 4 << 20);
    }

    private record Measured(ChildStore store, AtomicLong largestRead) implements ChildStore {

        @Override
        public Map<String, byte[]> load(Collection<String> names) {
            Map<String, byte[]> found = store.load(names);
            largestRead.accumulateAndGet(
                    found.values().stream().mapToLong(bytes -> bytes.length).sum(), Math::max);
            return found;
        }

        @Override
        public Set<String> names() {
            return store.names();
        }

        @Override
        public void save(StoredChild child) {
            store.save(child);
        }

        @Override
        public void forget(String name) {
            store.forget(name);
        }
    }
}
