package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SavedObject;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.records.ReceiptFrame;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.TypeVariable;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The state of a child, in the format in which its record stores it: the version as an int, then the encoded state. A
 * record can also hold the last state of another version, from which no child continues. The
 * format is then {@link #TWO}, the length of the newest state, the newest state, the other state.
 *
 * @param newest the state that was captured last
 * @param other the last state of another version, of which a save keeps only that version; null when there is none
 */
public record CapturedState(byte[] newest, byte @Nullable [] other) {

    /** Marks a record with two states. No real state has this version. */
    private static final int TWO = 0x8D57_A7E2;

    private static final Logger LOG = LogText.logger(CapturedState.class);

    private static final ClassValue<Type> STATE_TYPES = new ClassValue<>() {
        @Override
        protected Type computeValue(Class<?> child) {
            for (Class<?> each = child; each != null; each = each.getSuperclass()) {
                if (each == EntityChild.class) {
                    return argumentOf(child, each.getTypeParameters()[0]);
                }
                List<Method> methods = Stream.of(each.getDeclaredMethods())
                        .filter(method -> method.getName().equals("restoreState") && !method.isBridge())
                        .toList();
                // the methods of a generated proxy have no type arguments
                if (!methods.isEmpty() && !each.getName().contains("$$")) {
                    boolean clear = methods.size() == 1 && methods.get(0).getParameterCount() == 1;
                    return clear ? methods.get(0).getGenericParameterTypes()[0] : Object.class;
                }
            }
            return Object.class;
        }
    };

    /** What a class has put in the place of a type parameter of a superclass. */
    private static Type argumentOf(Class<?> child, TypeVariable<?> parameter) {
        for (Class<?> each = child; each != null; each = each.getSuperclass()) {
            if (each.getGenericSuperclass() instanceof ParameterizedType parent
                    && parent.getRawType().equals(parameter.getGenericDeclaration())) {
                int position = Arrays.asList(parameter.getGenericDeclaration().getTypeParameters())
                        .indexOf(parameter);
                Type argument = parent.getActualTypeArguments()[position];
                return argument instanceof TypeVariable<?> passedOn ? argumentOf(child, passedOn) : argument;
            }
        }
        return Object.class;
    }

    public static CapturedState of(byte[] kept) {
        ByteBuffer buffer = ByteBuffer.wrap(kept);
        if (kept.length < 2 * Integer.BYTES || buffer.getInt() != TWO) {
            return new CapturedState(kept, null);
        }
        byte[] newest = new byte[buffer.getInt()];
        buffer.get(newest);
        byte[] other = new byte[buffer.remaining()];
        buffer.get(other);
        return new CapturedState(newest, other);
    }

    /** Returns both states if they fit into the limit, otherwise only the newest. */
    public byte[] toBytes(int limit) {
        if (other == null || 2L * Integer.BYTES + newest.length + other.length > limit) {
            return newest;
        }
        return ByteBuffer.allocate(2 * Integer.BYTES + newest.length + other.length)
                .putInt(TWO)
                .putInt(newest.length)
                .put(newest)
                .put(other)
                .array();
    }

    /**
     * What to save beside the states of this version; null when there was no other version. It is only that state's version,
     * because its content may have data that the child has deleted since.
     */
    public byte @Nullable [] otherThan(int version) {
        byte[] state = versionOf(newest) == version ? other : newest;
        return state == null ? null : Arrays.copyOf(state, Integer.BYTES);
    }

    public static int versionOf(byte[] state) {
        return ByteBuffer.wrap(state).getInt();
    }

    /**
     * Captures the current state of a child, and makes sure that the child can read it again.
     *
     * @param needsNoCheck whether a state was checked before, or is refused for its size anyway
     */
    public static byte[] captureChecked(Stateful<?> stateful, MessageCodec codec, Predicate<byte[]> needsNoCheck) {
        return captureChecked(stateful, codec, null, needsNoCheck);
    }

    /** The same, with the saved fields that the child's classes lack. */
    public static byte[] captureChecked(
            Stateful<?> stateful, MessageCodec codec, @Nullable KeptFields kept, Predicate<byte[]> needsNoCheck) {
        return encodeChecked(stateful, valueOf(stateful), codec, kept, needsNoCheck);
    }

    public static Object valueOf(Stateful<?> stateful) {
        return Objects.requireNonNull(stateful.captureState(), "captureState returned null");
    }

    /** Like {@code captureChecked}, for a value that was just captured. */
    public static byte[] encodeChecked(
            Stateful<?> stateful,
            Object value,
            MessageCodec codec,
            @Nullable KeptFields kept,
            Predicate<byte[]> needsNoCheck) {
        int version = stateful.stateVersion();
        byte[] checked = encodeAndReadBack(
                stateful, value, codec, kept, content -> needsNoCheck.test(versioned(version, content)));
        byte[] state = versioned(version, checked != null ? checked : codec.encode(value));
        if (checked == null && !needsNoCheck.test(state)) {
            requireReadable(stateful, state, codec);
        }
        return state;
    }

    private static byte @Nullable [] encodeAndReadBack(
            Stateful<?> stateful,
            Object value,
            MessageCodec codec,
            @Nullable KeptFields kept,
            Predicate<byte[]> checked) {
        if (kept != null && !kept.isEmpty() && codec instanceof DefaultCodec own) {
            return kept.write(own, value, typeOf(stateful), checked);
        }
        return codec instanceof StateCodec own ? own.encodeAndReadBack(value, typeOf(stateful), checked) : null;
    }

    /** Throws an exception when the child that has captured a state could not read it. */
    public static void requireReadable(Stateful<?> stateful, byte[] state, MessageCodec codec) {
        Decoded decoded = read(state, typeOf(stateful), codec);
        if (decoded.problem() != null) {
            throw new InvalidMessageException("the state could not be read again: " + decoded.problem(), null);
        }
    }

    /**
     * Restores a child from one state, and refuses saved fields that its classes lack. Throws any exception of the codec
     * or the child.
     *
     * @param last whether there is no other state to try
     */
    public static <S> void restore(Stateful<S> stateful, byte[] state, boolean last, MessageCodec codec) {
        stateful.restoreState(decode(stateful, state, last, codec, () -> read(state, typeOf(stateful), codec)));
    }

    /** The same, but such fields are kept if the state has the child's version. */
    public static <S> void restore(
            Stateful<S> stateful, byte[] state, boolean last, MessageCodec codec, KeptFields kept) {
        stateful.restoreState(
                decode(stateful, state, last, codec, () -> readKeeping(state, typeOf(stateful), codec, kept, true)));
    }

    private static <S> S decode(
            Stateful<S> stateful, byte[] state, boolean last, MessageCodec codec, Supplier<Decoded> ofSameVersion) {
        int version = versionOf(state);
        boolean same = version == stateful.stateVersion();
        Decoded decoded = same ? ofSameVersion.get() : read(state, Object.class, codec);
        String problem = decoded.problem();
        // in a rollback, the child's own last state is better than what it can make of a newer one
        if (problem != null && (same || (version > stateful.stateVersion() && !last))) {
            throw new InvalidMessageException(problem, null);
        }
        Object value = Objects.requireNonNull(decoded.value(), "the decoded state is null");
        try {
            S upgraded = same ? unchecked(value) : stateful.upgradeState(value, version);
            if (problem != null) {
                codec.encode(upgraded); // fails if a SavedObject is left in it
                LOG.warn(
                        "{} has upgraded a state that its classes could not take as it was: {}",
                        stateful.getClass().getName(),
                        problem);
            }
            return upgraded;
        } catch (RuntimeException e) {
            throw problem == null
                    ? e
                    : new IllegalStateException(
                            e + ". upgradeState gets a SavedObject for each object that its class cannot take: "
                                    + problem,
                            e);
        }
    }

    private static Decoded read(byte[] state, Type expected, MessageCodec codec) {
        byte[] content = Arrays.copyOfRange(state, Integer.BYTES, state.length);
        try {
            return codec instanceof StateCodec lenient
                    ? lenient.decodeLeniently(content, expected)
                    : new Decoded(codec.decode(content), null);
        } catch (InvalidMessageException e) {
            return new Decoded(new SavedObject("", null), String.valueOf(e.getMessage()));
        }
    }

    private static Decoded readKeeping(
            byte[] state, Type expected, MessageCodec codec, KeptFields kept, boolean restored) {
        if (!(codec instanceof DefaultCodec own)) {
            return read(state, expected, codec);
        }
        try {
            return kept.read(own, Arrays.copyOfRange(state, Integer.BYTES, state.length), expected, restored);
        } catch (InvalidMessageException e) {
            return new Decoded(null, String.valueOf(e.getMessage()));
        }
    }

    /** Decodes the newest state as a child of its version would get it. The value is of no use if it has a problem. */
    public Decoded readInto(KeptFields kept, MessageCodec codec) {
        return readKeeping(newest, Object.class, codec, kept, true);
    }

    /** Keeps the unknown fields of the newest state for one that replaces it, unless it cannot be read. */
    public void keepUnknownFields(KeptFields kept, MessageCodec codec) {
        if (codec instanceof DefaultCodec) { // another codec keeps none, and may throw anything
            readInto(kept, codec);
        }
    }

    /** Decodes as much as possible of the newest state, without a child. */
    public Decoded inspect(MessageCodec codec) {
        byte[] content = Arrays.copyOfRange(newest, Integer.BYTES, newest.length);
        return codec instanceof StateCodec own
                ? own.decodeLeniently(content, Object.class)
                : new Decoded(codec.decode(content), null);
    }

    /** Encodes a value as a state of this child. Throws any exception of the codec. */
    public static byte[] encode(Stateful<?> stateful, Object value, MessageCodec codec, KeptFields kept) {
        byte[] checked = encodeAndReadBack(stateful, value, codec, kept, known -> false);
        return versioned(stateful.stateVersion(), checked != null ? checked : codec.encode(value));
    }

    /** The type that {@link Stateful#restoreState} of a child takes. */
    public static Type typeOf(Stateful<?> stateful) {
        return STATE_TYPES.get(stateful.getClass());
    }

    /** The position in a record's state at which the codec's bytes of the newest state begin. */
    public static int startOfNewest(byte[] kept) {
        if (ReceiptFrame.isIn(kept)) {
            return kept.length; // only states in the newest format have receipts
        }
        return (kept.length >= 2 * Integer.BYTES && versionOf(kept) == TWO ? 3 : 1) * Integer.BYTES;
    }

    /** Replaces the codec's bytes of the newest state. The other one is read only by the classes that wrote it. */
    public static byte[] withNewest(byte[] kept, UnaryOperator<byte[]> change) {
        if (ReceiptFrame.isIn(kept)) {
            return kept;
        }
        CapturedState both = of(kept);
        byte[] content = change.apply(Arrays.copyOfRange(both.newest, Integer.BYTES, both.newest.length));
        return new CapturedState(versioned(versionOf(both.newest), content), both.other).toBytes(Integer.MAX_VALUE);
    }

    private static byte[] versioned(int version, byte[] content) {
        return ByteBuffer.allocate(Integer.BYTES + content.length)
                .putInt(version)
                .put(content)
                .array();
    }

    /**
     * Decodes the state of another instance of a child, after a network split. The returned action merges it into the
     * child.
     */
    public static <S> Runnable merging(
            Stateful<S> stateful, byte[] other, byte @Nullable [] common, MessageCodec codec, KeptFields kept) {
        S otherState = decodeForMerge(stateful, of(other).newest, codec, kept);
        S commonState = common == null ? null : decodeForMerge(stateful, of(common).newest, codec, kept);
        return () -> stateful.mergeState(otherState, commonState);
    }

    private static <S> S decodeForMerge(Stateful<S> stateful, byte[] state, MessageCodec codec, KeptFields kept) {
        return decode(stateful, state, false, codec, () -> readKeeping(state, typeOf(stateful), codec, kept, false));
    }

    @SuppressWarnings(
            "unchecked") // captured by an object of this type and version; a mismatch shows when it is restored
    private static <S> S unchecked(Object state) {
        return (S) state;
    }
}
