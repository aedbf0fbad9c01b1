package io.github.distributedsupervisor.internal.calls.content;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ValueHashTest {

    private final MessageCodec codec =
            new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));

    record Order(String article, int count) {}

    record Refund(String article, int count) {}

    interface NextVersion {
        record Order(int count, String note, boolean gift, String article) {}
    }

    private long hash(Object value) {
        return new ValueHash(codec).of(value);
    }

    @Test
    void differentValuesDifferAndCopiesDoNot() {
        List<Object> cycle = new ArrayList<>();
        cycle.add(cycle);
        List<Object> values = List.of(
                1,
                1L,
                "1",
                1.0,
                BigDecimal.ONE,
                BigDecimal.TEN,
                Instant.EPOCH,
                Instant.MAX,
                new byte[] {1},
                new byte[] {2},
                List.of(1, 2),
                List.of(2, 1),
                Set.of(1, 2),
                Map.of(1, 2),
                Map.of(2, 1),
                Optional.of(1),
                Optional.empty(),
                TimeUnit.DAYS,
                TimeUnit.HOURS,
                new Order("a", 0),
                new Order("a", 1),
                new Refund("a", 1),
                cycle);
        List<Long> hashes = values.stream().map(this::hash).toList();
        assertThat(hashes)
                .doesNotHaveDuplicates()
                .isEqualTo(values.stream()
                        .map(value -> hash(codec.decode(codec.encode(value))))
                        .toList());
    }

    @Test
    void orderInMapsIdentityAndNewFieldsDoNotCount() {
        Order order = new Order("a", 1);
        TreeMap<Integer, Order> map = new TreeMap<>(Map.of(1, order, 2, order));
        assertThat(hash(map))
                .isEqualTo(hash(map.descendingMap()))
                .isEqualTo(hash(Map.of(1, order, 2, new NextVersion.Order(1, null, false, "a"))));
    }
}
