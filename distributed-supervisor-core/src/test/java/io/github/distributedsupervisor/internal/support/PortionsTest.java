package io.github.distributedsupervisor.internal.support;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PortionsTest {

    private static final int SMALL = 20;
    private static final int LARGE = 600_000;

    /** Returns the bytes of each portion. */
    private static List<Long> read(int count, IntUnaryOperator bytes) {
        List<Integer> keys = IntStream.range(0, count).boxed().toList();
        Portions<Integer> portions = new Portions<>(keys, Integer.MAX_VALUE);
        List<Integer> seen = new ArrayList<>();
        List<Long> sizes = new ArrayList<>();
        while (portions.hasNext()) {
            List<Integer> next = portions.next();
            seen.addAll(next);
            next.forEach(key -> portions.count(bytes.applyAsInt(key)));
            sizes.add(next.stream().mapToLong(bytes::applyAsInt).sum());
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
}
