package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.support.SizeLimits;
import java.util.function.Supplier;
import org.apache.fory.memory.MemoryAllocator;
import org.apache.fory.memory.MemoryBuffer;

/**
 * Stops the writing of a value that is far too large. A text is written once for each reference, so a small value can
 * need more bytes than the heap has. Only the growth of the buffer shows this inside a class that serializes itself. Fory
 * has one allocator for all buffers, so the limit belongs to the thread, and other users of Fory have none.
 */
final class WriteLimit {

    /** A value that is too large by less than this is written whole, so that the error tells its size. */
    private static final int MARGIN = 1 << 20;

    private static final ThreadLocal<WriteLimit> CURRENT = ThreadLocal.withInitial(WriteLimit::new);

    static {
        MemoryAllocator usual = MemoryBuffer.getGlobalAllocator();
        MemoryBuffer.setGlobalAllocator(new MemoryAllocator() {
            @Override
            public MemoryBuffer allocate(int capacity) {
                return usual.allocate(capacity);
            }

            @Override
            public void grow(MemoryBuffer buffer, int capacity) {
                if (capacity > CURRENT.get().largest) {
                    throw new Exceeded();
                }
                usual.grow(buffer, capacity);
            }
        });
    }

    private static final class Exceeded extends RuntimeException {}

    private long largest = Long.MAX_VALUE;

    private WriteLimit() {}

    /**
     * Returns what the encoder writes. If that is stopped, returns unreadable bytes above both limits. The caller knows
     * the child and which limit applies, and must check their size before it reads them.
     */
    static byte[] apply(SizeLimits limits, Supplier<byte[]> encoder) {
        WriteLimit current = CURRENT.get();
        long outer = current.largest;
        current.largest = (long) Math.max(limits.message(), limits.state()) + MARGIN;
        try {
            return encoder.get();
        } catch (InvalidMessageException e) {
            if (Failures.causeOf(e, Exceeded.class) == null) {
                throw e;
            }
            byte[] tooLarge = new byte[(int) current.largest];
            tooLarge[0] = GraphCodec.MARK;
            return tooLarge;
        } finally {
            current.largest = outer;
        }
    }
}
