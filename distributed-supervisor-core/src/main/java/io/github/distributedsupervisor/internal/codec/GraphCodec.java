package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.state.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.transport.AllowedTypes;
import io.github.distributedsupervisor.internal.transport.Announcement;
import io.github.distributedsupervisor.internal.transport.ForyMessageCodec;
import io.github.distributedsupervisor.internal.transport.Refusals;
import java.util.Arrays;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.apache.fory.Fory;
import org.apache.fory.memory.MemoryBuffer;
import org.jspecify.annotations.Nullable;

/** Writes and reads format 7. Its bytes begin with {@link #MARK} and the number of the format. Any thread. */
final class GraphCodec {

    /** Stands for this codec. Fory's own bytes begin with a small number, and simple values with 0xF0 to 0xF5. */
    static final byte MARK = (byte) 0xF7;

    static final byte FORMAT = Announcement.FORMAT;

    private static final int KEPT_BUFFER = 16 * 1024;
    private static final int KEPT_WORKERS = 32;
    /** So that no two places share a cache line. */
    private static final int APART = 16;

    private final ClassLoader loader;
    private final AllowedTypes allowed;
    private final Classes classes;
    final Ways ways;
    /** Shared by all threads, because a worker is expensive and there may be a thread for each child. */
    private final AtomicReferenceArray<@Nullable Worker> idle = new AtomicReferenceArray<>(KEPT_WORKERS * APART);

    private final class Worker {
        final GraphWriter writer;
        final GraphReader reader;
        MemoryBuffer buffer = MemoryBuffer.newHeapBuffer(256);

        Worker() {
            Fory fory = ForyMessageCodec.builder(loader, allowed)
                    .withRefTracking(true)
                    .serializeEnumByName(true)
                    .withCodegen(false) // generated code can see another class loader's classes, as with DevTools
                    .build();
            ForyMessageCodec.refuseOthers(fory, allowed);
            ByForm.registerWith(fory);
            writer = new GraphWriter(fory, ways);
            reader = new GraphReader(fory, classes);
        }
    }

    GraphCodec(ClassLoader loader, AllowedTypes allowed) {
        this.loader = loader;
        this.allowed = allowed;
        this.ways = new Ways(allowed);
        this.classes = new Classes(loader, allowed, this::haveSameBytes);
    }

    Classes classes() {
        return classes;
    }

    private boolean haveSameBytes(Object one, Object other) {
        try {
            return Arrays.equals(encode(one), encode(other));
        } catch (InvalidMessageException e) {
            return false;
        }
    }

    byte[] encode(Object value) {
        Worker worker = take();
        try {
            MemoryBuffer buffer = worker.buffer;
            buffer.writerIndex(0);
            buffer.writeByte(MARK);
            buffer.writeByte(FORMAT);
            boolean doubtful = worker.writer.write(value, buffer);
            byte[] bytes = buffer.getBytes(0, buffer.writerIndex());
            String problem = doubtful ? worker.reader.read(contentOf(bytes)).problem() : null;
            if (problem != null) {
                throw new Unfit(problem);
            }
            return bytes;
        } catch (Throwable e) {
            throw failure("cannot encode " + value.getClass().getTypeName(), e);
        } finally {
            giveBack(worker);
        }
    }

    Decoded decode(byte[] bytes) {
        Worker worker = take();
        try {
            if (bytes[1] != FORMAT) {
                throw new Unfit("this node cannot read values of format " + bytes[1] + "; upgrade it");
            }
            return worker.reader.read(contentOf(bytes));
        } catch (Throwable e) {
            throw failure("cannot decode a message", e);
        } finally {
            giveBack(worker);
        }
    }

    private static MemoryBuffer contentOf(byte[] bytes) {
        MemoryBuffer buffer = MemoryBuffer.fromByteArray(bytes);
        buffer.readerIndex(2);
        return buffer;
    }

    private static InvalidMessageException failure(String what, Throwable thrown) {
        ForyMessageCodec.rethrowIfFatal(thrown);
        @Nullable Throwable unfit = thrown;
        while (unfit != null && !(unfit instanceof Unfit)) {
            unfit = unfit.getCause();
        }
        try {
            return new InvalidMessageException(
                    what + ": " + (unfit != null ? unfit.getMessage() : Refusals.reasonOf(thrown)), thrown);
        } catch (IndexOutOfBoundsException e) { // Fory makes strings without checking their bytes
            return new InvalidMessageException(what + ": the bytes are damaged", null);
        }
    }

    private Worker take() {
        for (int i = 0; i < KEPT_WORKERS; i++) {
            int place = place(i);
            Worker worker = idle.get(place) == null ? null : idle.getAndSet(place, null);
            if (worker != null) {
                return worker;
            }
        }
        return new Worker();
    }

    /** Each thread begins at a place of its own, so it usually gets the worker that it had. */
    private static int place(int attempt) {
        return Math.floorMod(Thread.currentThread().getId() + attempt, KEPT_WORKERS) * APART;
    }

    private void giveBack(Worker worker) {
        if (worker.buffer.size() > KEPT_BUFFER) {
            worker.buffer = MemoryBuffer.newHeapBuffer(256);
        }
        for (int i = 0; i < KEPT_WORKERS; i++) {
            if (idle.compareAndSet(place(i), null, worker)) {
                return;
            }
        }
    }
}
