package io.github.distributedsupervisor.internal.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.IndeterminateOperationStateException;
import com.hazelcast.map.EntryProcessor;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.Partition;
import io.github.distributedsupervisor.TestCluster;
import io.github.distributedsupervisor.internal.records.MapAccess.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class MapOperationsTest {

    private final String cluster = "operations-" + UUID.randomUUID();
    private final HazelcastInstance first = member();
    private final HazelcastInstance second = member();
    private final List<Runnable> control = new ArrayList<>();
    private final MapOperations operations = new MapOperations(control::add, () -> true);

    /** Appends a text to the value, and returns the value before. */
    private record Append(String text) implements EntryProcessor<String, String, String> {

        @Override
        public String process(Map.Entry<String, String> entry) {
            String before = Objects.requireNonNullElse(entry.getValue(), "");
            entry.setValue(before + text);
            return before;
        }
    }

    private HazelcastInstance member() {
        Config config = TestCluster.config(cluster);
        config.getSerializationConfig()
                .getJavaSerializationFilterConfig()
                .getWhitelist()
                .addClasses(Append.class.getName());
        return Hazelcast.newHazelcastInstance(config);
    }

    @AfterAll
    void terminate() {
        second.getLifecycleService().terminate();
        first.getLifecycleService().terminate();
    }

    @Test
    void callsForOnePartitionAreOneOperation() {
        for (HazelcastInstance owner : List.of(first, second)) {
            IMap<String, String> map = newMap();
            List<String> keys = keysOfOnePartition(owner);
            map.put(keys.get(0), "old");

            CompletionStage<Answer> one = operations.change(map, keys.get(0), new Append("-a"), 0);
            CompletionStage<Answer> other = operations.change(map, keys.get(1), new Append("b"), 0);
            assertThat(send()).isEqualTo(1);
            assertThat(answers(List.of(one, other))).containsExactly("old", "");

            List<CompletionStage<Answer>> reads =
                    keys.stream().map(key -> operations.read(map, key)).toList();
            assertThat(send()).isEqualTo(1);
            assertThat(answers(reads)).containsExactly("old-a", "b", null);
            assertThat((owner == first ? second : first)
                            .getMap(map.getName())
                            .getLocalMapStats()
                            .getBackupEntryCount())
                    .isEqualTo(2);
        }
    }

    @Test
    void changesOfOneKeyStayInOrder() {
        IMap<String, String> map = newMap();

        CompletionStage<Answer> one = operations.change(map, "key", new Append("a"), 0);
        CompletionStage<Answer> other = operations.change(map, "key", new Append("b"), 0);

        assertThat(send()).isEqualTo(2);
        assertThat(answers(List.of(one, other))).containsExactly("", "a");
    }

    @Test
    void largeChangeIsSentAlone() {
        IMap<String, String> map = newMap();

        keysOfOnePartition(first).forEach(key -> operations.change(map, key, new Append("a"), 1 << 20));

        assertThat(send()).isEqualTo(3);
    }

    @Test
    void otherThreadsDoNotNeedTheControlThread() {
        MapOperations elsewhere = new MapOperations(control::add, () -> false);

        assertThat(answers(List.of(elsewhere.change(newMap(), "key", new Append("a"), 0))))
                .containsExactly("");
    }

    @Test
    void batchWithLateBackupFails() {
        IMap<String, String> map = newMap();
        List<String> keys = keysOfOnePartition(first);
        CompletableFuture<Void> end = new CompletableFuture<>();
        TestCluster.block(second, partitionOf(keys.get(0)).getPartitionId(), end);
        try {
            List<CompletionStage<Answer>> changes = keys.stream()
                    .map(key -> operations.change(map, key, new Append("a"), 0))
                    .toList();
            assertThat(send()).isEqualTo(1);

            assertThatThrownBy(() -> answers(changes)).hasCauseInstanceOf(IndeterminateOperationStateException.class);
        } finally {
            end.complete(null);
        }
    }

    private IMap<String, String> newMap() {
        await().until(() -> partitionOf("").getOwner() != null
                && first.getPartitionService().isClusterSafe());
        return first.getMap(UUID.randomUUID().toString());
    }

    private List<String> keysOfOnePartition(HazelcastInstance owner) {
        String group = IntStream.range(0, 1_000)
                .mapToObj(Integer::toString)
                .filter(key -> owner.getCluster()
                        .getLocalMember()
                        .equals(partitionOf(key).getOwner()))
                .findFirst()
                .orElseThrow();
        int partition = partitionOf(group).getPartitionId();
        return IntStream.iterate(0, i -> i + 1)
                .mapToObj(Integer::toString)
                .filter(key -> partitionOf(key).getPartitionId() == partition)
                .limit(3)
                .toList();
    }

    private Partition partitionOf(String key) {
        return first.getPartitionService().getPartition(key);
    }

    /** Runs the tasks of the control thread. Returns the number of operations that they have sent. */
    private int send() {
        List<Runnable> tasks = List.copyOf(control);
        control.clear();
        tasks.forEach(Runnable::run);
        return tasks.size();
    }

    private static List<Object> answers(List<CompletionStage<Answer>> calls) {
        return calls.stream()
                .map(call -> call.toCompletableFuture()
                        .orTimeout(30, TimeUnit.SECONDS)
                        .join()
                        .get())
                .toList();
    }
}
