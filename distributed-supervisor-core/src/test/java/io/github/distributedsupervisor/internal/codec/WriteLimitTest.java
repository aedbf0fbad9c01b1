package io.github.distributedsupervisor.internal.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A value of 200 MB that takes little heap is not written to its end. */
class WriteLimitTest {

    private static final SizeLimits LIMITS = new SizeLimits(1 << 20, 1 << 20);

    record Line(int number, String text) {}

    @SuppressWarnings("serial")
    static final class Notes extends ArrayList<String> {
        List<String> more = new ArrayList<>();
    }

    @Test
    void writingStopsAtTheLimit() {
        DefaultCodec codec =
                new DefaultCodec(getClass().getClassLoader(), Set.of(getClass().getPackageName()));
        codec.limitTo(LIMITS);
        String text = "x".repeat(20_000);
        Notes notes = new Notes();
        notes.more.addAll(Collections.nCopies(10_000, text));
        List<Object> small = List.of(new Line(1, "a"), new Notes(), new ChangedValuesTest.Tags());
        byte[] expected = codec.encode(small);
        ThreadMXBean thread = (ThreadMXBean) ManagementFactory.getThreadMXBean();

        for (Object value : List.of(
                IntStream.range(0, 10_000).mapToObj(i -> new Line(i, text)).toList(), notes.more, notes)) {
            long before = thread.getCurrentThreadAllocatedBytes();

            assertThatThrownBy(() -> LIMITS.checkState("cart", codec.encode(value)))
                    .isInstanceOf(MessageTooLargeException.class);

            assertThat(thread.getCurrentThreadAllocatedBytes() - before).isLessThan(40_000_000);
            assertThat(codec.encode(small)).isEqualTo(expected);
        }
    }

    /** Fory may reserve more than it then writes. */
    @Test
    void writingDoesNotStopForAValueWithinTheLimit() {
        DefaultCodec codec = new DefaultCodec(getClass().getClassLoader(), Set.of());
        int size = 4 << 20;
        for (Object value : List.of(
                new byte[size],
                new int[size / 4],
                new long[size / 8],
                List.of("x".repeat(size)),
                List.of("\u00e9".repeat(size)),
                List.of("\u20ac".repeat(size / 2)),
                List.of("x".repeat(size / 2) + "\u20ac"))) {
            codec.limitTo(SizeLimits.NONE);
            int needed = codec.encode(value).length;
            codec.limitTo(new SizeLimits(needed, 1));

            assertThat(codec.encode(value).length).isEqualTo(needed);
        }
    }
}
