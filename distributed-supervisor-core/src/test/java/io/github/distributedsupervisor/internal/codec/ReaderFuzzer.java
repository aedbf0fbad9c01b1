package io.github.distributedsupervisor.internal.codec;

import com.sun.management.ThreadMXBean;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** The target for Jazzer, whose command is in the package's Javadoc. {@link #main} writes the inputs to begin with. */
public final class ReaderFuzzer {

    /** Twice what the reader may reserve for one value. */
    private static final long MOST_BYTES = 256L << 20;

    private static final DefaultCodec CODEC =
            new DefaultCodec(ReaderFuzzer.class.getClassLoader(), Set.of(ReaderFuzzer.class.getPackageName()));
    private static final ThreadMXBean THREAD = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final Object SOUND = List.of(new ChangedValuesTest.Steps(), new ChangedValuesTest.Box(1));
    private static final byte[] SOUND_BYTES = CODEC.encode(SOUND);

    private ReaderFuzzer() {}

    /** Reads the bytes that follow the number of the format. Throws an error if the reader misbehaves. */
    public static void fuzzerTestOneInput(byte[] content) {
        byte[] bytes = withHeader(content);
        long before = THREAD.getCurrentThreadAllocatedBytes();
        try {
            CODEC.decode(bytes);
        } catch (InvalidMessageException e) {
            for (Throwable each = e; each != null; each = each.getCause()) {
                if (each instanceof OutOfMemoryError) {
                    throw new AssertionError("the heap was exhausted", e);
                }
            }
        }
        if (THREAD.getCurrentThreadAllocatedBytes() - before > MOST_BYTES) {
            throw new AssertionError("too much memory");
        }
        if (!SOUND.equals(CODEC.decode(SOUND_BYTES))) {
            throw new AssertionError("the next value is read wrongly");
        }
    }

    static byte[] withHeader(byte[] content) {
        return ByteBuffer.allocate(2 + content.length)
                .put(GraphCodec.MARK)
                .put((byte) 7)
                .put(content)
                .array();
    }

    public static void main(String[] arguments) throws IOException {
        List<Object> values = new ArrayList<>(JdkValuesTest.values());
        JdkValuesTest.holders().forEach(values::add);
        JdkValuesTest.collections().forEach(make -> values.add(make.apply(List.of(3, 1, 2))));
        JdkValuesTest.maps().forEach(map -> {
            map.put("a", 1);
            values.add(map);
        });
        ChangedValuesTest.changing().forEach(each -> values.add(each.get()[0]));
        for (int seed = 0; seed < 60; seed++) {
            values.add(ChangedValuesTest.generated(new Random(seed), JdkValuesTest.values(), 2));
        }
        ObjectGraphsTest.Line line = new ObjectGraphsTest.Line();
        line.order = new ObjectGraphsTest.Order();
        line.order.lines.add(line);
        values.addAll(List.of(
                line,
                new ObjectGraphsTest.Recent(2),
                new ObjectGraphsTest.WithHooks(),
                new ObjectGraphsTest.Dates(),
                new ObjectGraphsTest.Boxes(),
                new long[] {1}));
        Path folder = Files.createDirectories(Path.of(arguments[0]));
        for (int i = 0; i < values.size(); i++) {
            byte[] bytes = CODEC.encode(Optional.of(values.get(i)));
            Files.write(folder.resolve("seed-" + i), Arrays.copyOfRange(bytes, 2, bytes.length));
        }
    }
}
