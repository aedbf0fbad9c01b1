package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.state.CapturedState;
import io.github.distributedsupervisor.internal.state.StateCodec;
import io.github.distributedsupervisor.internal.transport.AllowedTypes;
import io.github.distributedsupervisor.internal.transport.ForyMessageCodec;
import io.github.distributedsupervisor.internal.transport.SimpleValues;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.apache.fory.type.Descriptor;
import org.jspecify.annotations.Nullable;

/** Reads both formats of values, and writes the one that all nodes can read: format 7, or Fory's own bytes. */
public final class DefaultCodec implements StateCodec {

    /** The newest format of values, which nodes announce. */
    public static final int FORMAT = GraphCodec.FORMAT;

    private final ForyMessageCodec earlier;
    private final GraphCodec graphs;
    private final Set<Class<?>> inspected = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier allReadNewest = () -> true;

    /** Allows value types and collections of the JDK, and the classes in the given packages and their subpackages. */
    public DefaultCodec(ClassLoader loader, Set<String> packages) {
        this.earlier = new ForyMessageCodec(loader, packages);
        this.graphs = new GraphCodec(loader, AllowedTypes.ofFormat7(packages));
    }

    /** Sets the function that tells whether all nodes read {@link #FORMAT}. It is called for each value. */
    public void writesNewestWhen(BooleanSupplier allRead) {
        this.allReadNewest = allRead;
    }

    public boolean writesNewest() {
        return allReadNewest.getAsBoolean();
    }

    /** Whether the value that begins at this position is in the earlier format. */
    public static boolean isEarlier(byte[] bytes, int start) {
        return start >= 0 && start < bytes.length && bytes[start] >= 0;
    }

    /** The same value in the newest format. Throws an exception when it cannot be read before or afterwards. */
    public byte[] converted(byte[] bytes) {
        if (!isEarlier(bytes, 0)) {
            return bytes;
        }
        byte[] newest = graphs.encode(Objects.requireNonNull(decode(bytes)));
        decode(newest);
        return newest;
    }

    @Override
    public byte[] encode(@Nullable Object value) {
        byte[] simple = SimpleValues.encode(value);
        if (simple != null) {
            return simple;
        }
        return writesNewest() ? graphs.encode(Objects.requireNonNull(value)) : encodeEarlier(value);
    }

    private byte[] encodeEarlier(@Nullable Object value) {
        try {
            return earlier.encode(value);
        } catch (InvalidMessageException e) {
            graphs.encode(Objects.requireNonNull(value)); // it explains better what can never be encoded
            throw new InvalidMessageException(
                    "this " + value.getClass().getTypeName() + " needs format " + FORMAT + ", which the cluster does"
                            + " not write until all its nodes are upgraded. In the earlier format: " + e.getMessage(),
                    e);
        }
    }

    @Override
    public Supplier<byte[]> encodeAhead(Object value) {
        byte[] newest = graphs.encode(value);
        try {
            byte[] old = earlier.encode(value);
            return () -> writesNewest() ? newest : old;
        } catch (InvalidMessageException e) {
            return () -> newest; // nodes of an earlier version cannot have such a child
        }
    }

    @Override
    public void check(Object immutable) {
        if (!earlier.isAlwaysAllowed(immutable.getClass())) {
            encode(immutable);
        }
    }

    @Override
    public @Nullable Object decode(byte[] bytes) {
        Decoded decoded = decodeLeniently(bytes, Object.class);
        if (decoded.problem() != null) {
            throw new InvalidMessageException("cannot decode a message: " + decoded.problem(), null);
        }
        return decoded.value();
    }

    @Override
    public Decoded decodeLeniently(byte[] bytes, Type expected) {
        Decoded decoded = bytes.length > 0 && bytes[0] == GraphCodec.MARK ? graphs.decode(bytes) : decodeEarlier(bytes);
        if (decoded.problem() != null || expected == Object.class) {
            return decoded;
        }
        Object value = Types.converted(decoded.value(), Types.raw(expected));
        String misfit = Types.misfit(value, expected);
        return new Decoded(
                value,
                misfit == null ? null : "it has " + misfit + ", which a " + expected.getTypeName() + " cannot hold");
    }

    private Decoded decodeEarlier(byte[] bytes) {
        List<String> problems = new ArrayList<>();
        Object value = earlier.decode(bytes, (type, fields) -> checkEarlier(type, fields, problems));
        return new Decoded(value, problems.isEmpty() ? null : problems.get(0));
    }

    /** Fory gives a renamed field no value, and does not say so. */
    private void checkEarlier(Class<?> type, List<Descriptor> fields, List<String> problems) {
        if (Layout.isOfJdk(type) || type.isArray() || type.isEnum() || Layout.writesItself(type)) {
            return;
        }
        List<Shape.Slot> slots = new ArrayList<>();
        Set<String> names = new HashSet<>();
        for (Descriptor field : fields) {
            String name = field.getField() != null ? field.getField().getName() : field.getName();
            slots.add(Shape.Slot.of(Layout.uniqueName(name, names), field.getRawType(), field.getRawType(), List.of()));
        }
        String problem = graphs.classes().problemOfEarlier(new Shape(type.getName(), List.of(), slots), type);
        if (problem != null) {
            problems.add(problem);
        }
    }

    @Override
    public @Nullable String inspectOnce(Stateful<?> child) {
        if (!inspected.add(child.getClass())) {
            return null;
        }
        StateInspection inspection = new StateInspection(graphs.ways);
        String problem = inspection.problemOf(CapturedState.typeOf(child));
        if (problem != null || !inspection.isInconclusive()) {
            return problem;
        }
        Object state;
        try {
            state = child.captureState();
        } catch (RuntimeException e) {
            return null; // it may have no state before its first message
        }
        try {
            decode(encode(state));
            return null;
        } catch (InvalidMessageException e) {
            return e.getMessage();
        }
    }
}
