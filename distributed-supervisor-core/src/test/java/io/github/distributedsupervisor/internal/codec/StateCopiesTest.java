package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StateCopiesTest {

    private record Line(String article, BigDecimal price, DayOfWeek day, Instant at, int count, Line replaces) {}

    private record Holder(Object value) {}

    @SuppressWarnings("ArrayRecordComponent") // an array must not count as frozen
    private record Times(Instant[] all) {}

    private record Chain(Chain next, List<String> notes) {}

    private static final Line LINE = new Line("tea", BigDecimal.ONE, DayOfWeek.MONDAY, Instant.EPOCH, 1, null);

    @Test
    void simpleValuesRecordsAndFixedCollectionsAreFrozen() {
        assertThat(Stream.of(1L, "text", LINE, new Holder(null), List.of(LINE), new Holder(Map.of("a", Set.of(LINE)))))
                .allMatch(value -> StateCopies.isFrozen(value, 100));
    }

    @Test
    void oneMutablePartAnywhereIsEnoughToEncodeAgain() {
        List<Object> mutable = List.of(
                new ArrayList<>(),
                new HashMap<>(),
                Collections.unmodifiableList(new ArrayList<>()),
                new byte[1],
                new BitSet(),
                new AtomicLong(),
                new Times(new Instant[1]),
                new Chain(new Chain(null, new ArrayList<>()), List.of()));

        assertThat(mutable.stream()
                        .flatMap(part -> Stream.of(
                                part,
                                new Holder(part),
                                List.of(LINE, part),
                                Map.of(part, 1),
                                Map.of(1, new Holder(part)))))
                .noneMatch(value -> StateCopies.isFrozen(value, 100));
    }

    @Test
    void theSearchEndsAlthoughSharedPartsMultiplyItsWays() {
        Object value = LINE;
        for (int level = 0; level < 60; level++) {
            value = List.of(value, value);
        }

        assertThat(StateCopies.isFrozen(value, 1_000)).isFalse();
    }
}
