package io.github.distributedsupervisor.internal.records;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.github.distributedsupervisor.Restart;
import io.github.distributedsupervisor.Shutdown;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortionsTest {

    private static final ChildRecord SMALL = record(10, 10);
    private static final ChildRecord LARGE = record(10, 600_000);

    private static ChildRecord record(int arguments, int state) {
        StoredSpec spec = new StoredSpec("room", "ann", new byte[arguments], Restart.PERMANENT, Shutdown.infinity());
        return ChildRecord.create(spec, null, "host", UUID.randomUUID(), 1).checkpointed(new byte[state]);
    }

    /** Returns the bytes of each portion. */
    private static List<Long> read(int count, IntFunction<ChildRecord> records) {
        List<Integer> keys = IntStream.range(0, count).boxed().toList();
        Portions<Integer> portions = new Portions<>(keys, Integer.MAX_VALUE);
        List<Integer> seen = new ArrayList<>();
        List<Long> sizes = new ArrayList<>();
        while (portions.hasNext()) {
            List<Integer> next = portions.next();
            seen.addAll(next);
            sizes.add(next.stream()
                    .mapToLong(key -> portions.count(records.apply(key)).bytes())
                    .sum());
        }
        assertThat(seen.stream().sorted().toList()).isEqualTo(keys);
        return sizes;
    }

    @Test
    void smallRecordsNeedFewReads() {
        assertThat(read(100_000, key -> SMALL)).hasSizeLessThan(12);
    }

    @Test
    void largeRecordsAreReadInSmallPortions() {
        assertThat(read(100, key -> LARGE)).allMatch(bytes -> bytes <= Portions.BYTES);
    }

    @Test
    void largeRecordsAfterManySmallOnesAreSpread() {
        assertThat(read(10_200, key -> key < 10_000 ? SMALL : LARGE)).allMatch(bytes -> bytes <= 4 * Portions.BYTES);
    }

    @Test
    void outlineIsSmallAndCannotBeWritten() {
        assertThat(Outline.of(SMALL)).isSameAs(SMALL);
        for (ChildRecord whole : List.of(LARGE, record(600_000, 10))) {
            ChildRecord outline = Outline.of(whole);

            assertThat(outline.bytes()).isEqualTo(10);
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> new CompareAndSet(outline, outline.released(null, null, 2)))
                    .withMessageContaining("'ann'");
        }
    }
}
