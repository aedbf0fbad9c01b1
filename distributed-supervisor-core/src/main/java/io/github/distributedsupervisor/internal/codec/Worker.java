package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import java.util.Set;
import java.util.function.Supplier;
import org.apache.fory.Fory;
import org.apache.fory.config.ForyBuilder;
import org.apache.fory.exception.ForyException;
import org.apache.fory.memory.MemoryBuffer;
import org.jspecify.annotations.Nullable;

/** A writer and a reader of format 7, each with its own Fory. Used by one thread at a time. */
final class Worker {

    private static final int KEPT_BUFFER = 16 * 1024;

    /** The bytes of a value, and how it differs when they are read; null when it does not. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Written(byte[] bytes, @Nullable Difference difference) {}

    private final AllowedTypes allowed;
    private final GraphWriter writer;
    private final GraphReader reader;
    private final Supplier<GraphReader> secondReaders;
    private @Nullable GraphReader secondReader;
    private MemoryBuffer buffer = MemoryBuffer.newHeapBuffer(256);

    Worker(ClassLoader loader, AllowedTypes allowed, Ways ways, Ways durableWays, Classes classes) {
        this.allowed = allowed;
        // a Fory that has read a class writes it with its superclasses, which the next reader may not allow
        this.writer = new GraphWriter(
                newFory(ForyMessageCodec.builder(loader, allowed), allowed, classes), ways, durableWays);
        this.reader = new GraphReader(newFory(ForyMessageCodec.builder(loader, allowed), allowed, classes), classes);
        this.secondReaders = () -> {
            Fory fory = newFory(
                    MissingClassesInFory.addTo(ForyMessageCodec.builder(loader, allowed), loader, allowed),
                    allowed,
                    classes);
            MissingClassesInFory.registerWith(fory);
            return new GraphReader(fory, classes);
        };
    }

    private static Fory newFory(ForyBuilder builder, AllowedTypes allowed, Classes classes) {
        Fory fory = BoundedStreams.addTo(builder)
                .withRefTracking(true)
                .serializeEnumByName(true)
                .withCodegen(false) // generated code can see another class loader's classes, as with DevTools
                .build();
        RefusingSerializer.replaceIn(fory, allowed);
        ByForm.registerWith(fory);
        ChangedClassesInFory.registerWith(fory, classes);
        return fory;
    }

    /**
     * Writes a value, and reads it back if that can fail or change it.
     *
     * @param byFields the classes whose {@code writeReplace} is left out
     */
    Written write(Object value, Set<Class<?>> byFields, Purpose purpose, Changes changes) {
        try {
            buffer.writerIndex(0);
            buffer.writeByte(GraphCodec.MARK);
            buffer.writeByte(GraphCodec.FORMAT);
            writer.write(value, buffer, byFields, purpose);
            byte[] bytes = buffer.getBytes(0, buffer.writerIndex());
            boolean readsBack = writer.mayBeUnreadable()
                    || writer.mayLoseFields()
                    || ((writer.mayChange() || purpose.isState())
                            && !purpose.checked().test(bytes));
            return new Written(bytes, readsBack ? readBack(value, bytes, purpose, changes) : null);
        } finally {
            writer.finish();
            buffer = buffer.size() > KEPT_BUFFER ? MemoryBuffer.newHeapBuffer(256) : buffer;
        }
    }

    private @Nullable Difference readBack(Object value, byte[] bytes, Purpose purpose, Changes changes) {
        try {
            Decoded copy = reader.read(contentOf(bytes), changes, purpose.kept() == null ? null : new FoundFields());
            String problem = Types.fitted(copy, purpose.type()).problem();
            if (problem != null) {
                throw new Unfit(purpose.isState() ? "the state could not be read again: " + problem : problem);
            }
            Difference difference = writer.mayChange() ? compare(value, copy.value()) : null;
            DurableCheck durable = purpose.durable();
            if (durable != null) {
                durable.compare(this::copyOf);
            }
            return difference;
        } finally {
            reader.finish();
        }
    }

    private @Nullable Difference compare(Object value, @Nullable Object copy) {
        return new Comparison(allowed, this::copyOf).of(value, copy);
    }

    private @Nullable Object copyOf(Object written) {
        return reader.find(writer.idOf(written));
    }

    Decoded read(byte[] bytes, Changes changes, @Nullable FoundFields found) {
        try {
            return reader.read(contentOf(bytes), changes, found);
        } catch (Unfit e) {
            if (!reader.failedInSelfWritten()) {
                throw e;
            }
            return readWithStandIns(bytes, changes, found, e);
        } finally {
            reader.finish();
        }
    }

    /**
     * A class that serializes itself ends the reading when one of its parts cannot be read, although it may lie in a field
     * that is dropped. A second attempt gives it a {@link StandIn} for each such part.
     */
    private Decoded readWithStandIns(byte[] bytes, Changes changes, @Nullable FoundFields found, Unfit first) {
        GraphReader second = secondReader != null ? secondReader : secondReaders.get();
        secondReader = second;
        try {
            return second.read(contentOf(bytes), changes, found);
        } catch (RuntimeException e) {
            ForyMessageCodec.rethrowIfFatal(e);
            secondReader = Failures.causeOf(e, ForyException.class) == null ? second : null; // its caches may be wrong
            first.addSuppressed(e);
            throw first;
        } finally {
            second.finish();
        }
    }

    private static MemoryBuffer contentOf(byte[] bytes) {
        MemoryBuffer content = MemoryBuffer.fromByteArray(bytes);
        content.readerIndex(2);
        return content;
    }
}
