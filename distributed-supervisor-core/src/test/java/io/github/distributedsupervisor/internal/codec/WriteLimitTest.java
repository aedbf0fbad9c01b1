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
}
