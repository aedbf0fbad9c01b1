package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;

import com.hazelcast.cluster.Member;
import com.hazelcast.map.IMap;
import com.hazelcast.partition.Partition;
import com.hazelcast.partition.PartitionService;
import com.hazelcast.query.PartitionPredicate;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The key of a partition is its number. Partition 0 is on this member, and the others are not. */
class ManyRecordsTest {

    private static final Set<Object> REMOTE =
            Set.copyOf(IntStream.rangeClosed(1, 270).boxed().toList());

    /** The number of records in each answer of the map. */
    private final List<Integer> answers = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"200000, 10", "600000, 3", "3000000, 1"})
    void emptyPartitionsDoNotLeadToLargeAnswer(int bytes, int mostRecords) {
        Random random = new Random(1);
        for (int round = 0; round < 50; round++) {
            Set<Object> filled = new HashSet<>(random.ints(100, 1, 271).boxed().toList());
            filled.add(0);
            ManyRecords records = oneRecordInEach(filled, bytes);
            records.inPartitions(Set.of(0));

            assertThat(records.inPartitions(REMOTE)).hasSize(filled.size() - 1);
        }

        assertThat(Set.copyOf(answers)).allMatch(count -> count <= mostRecords);
    }

    @Test
    void smallRecordsNeedFewReads() {
        ManyRecords records = oneRecordInEach(REMOTE, 10_000);
        records.inPartitions(REMOTE);
        answers.clear();

        assertThat(records.inPartitions(REMOTE)).hasSameSizeAs(REMOTE);
        assertThat(answers).containsExactly(1, 3, 12, 48, 192, 14);
    }

    private ManyRecords oneRecordInEach(Set<Object> filled, int bytes) {
        RecordValue value = new RecordValue(TestRecords.created(1).checkpointed(new byte[bytes]));
        @SuppressWarnings("unchecked")
        IMap<String, RecordValue> map = fake(IMap.class, (proxy, method, arguments) -> {
            PartitionPredicate<?, ?> asked = (PartitionPredicate<?, ?>) arguments[0];
            List<RecordValue> found = asked.getPartitionKeys().stream()
                    .filter(filled::contains)
                    .map(key -> value)
                    .toList();
            answers.add(found.size());
            return found;
        });
        return new ManyRecords(
                map, fake(PartitionService.class, (proxy, method, arguments) -> partition((int) arguments[0])));
    }

    private static Partition partition(int id) {
        Member owner = fake(Member.class, (proxy, method, arguments) -> id == 0);
        return fake(
                Partition.class, (proxy, method, arguments) -> method.getName().equals("getOwner") ? owner : id);
    }

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}
