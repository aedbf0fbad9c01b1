package io.github.distributedsupervisor.internal.codec;

import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.internal.codec.FoundFields.Holder;
import io.github.distributedsupervisor.internal.codec.StateCodec.Decoded;
import io.github.distributedsupervisor.internal.support.LogText;
import java.lang.reflect.Type;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The saved fields of one child's state that today's classes lack. They are written back with each state that the child
 * captures, so that a rollback loses nothing. Used by one thread at a time.
 *
 * <p>The values belong to the object with which they were read, and pass to its {@linkplain Successors successor}. They
 * go when that object leaves the state. If it is {@linkplain Doubts in doubt} whether a new object is its changed copy, the
 * state is refused.
 */
@SuppressWarnings({"ReferenceEquality", "IdentityHashMapUsage"}) // the values belong to one object
public final class KeptFields {

    private static final Logger LOG = LogText.logger(KeptFields.class);

    private final boolean durable;

    /** Of the objects that were read. They stay, because such an object can return to the state. */
    private Map<Object, UnknownFields> ofRead = Collections.emptyMap();

    /** Of the objects that were written last. */
    private Map<Object, UnknownFields> ofWritten = Collections.emptyMap();

    /** The state that was restored or written last; null until there is one with unknown fields. */
    private @Nullable Places places;

    /**
     * @param durable whether each change is saved. Otherwise a refused state would lose all changes since the last
     *     checkpoint, so the values that are in doubt go instead
     */
    public KeptFields(boolean durable) {
        this.durable = durable;
    }

    public boolean isEmpty() {
        return ofRead.isEmpty();
    }

    /**
     * Reads a state, and keeps its unknown fields unless it has a problem.
     *
     * @param restored whether the child continues from it, and does not only merge it
     */
    Decoded read(DefaultCodec codec, byte[] content, Type expected, boolean restored) {
        FoundFields found = new FoundFields();
        Decoded decoded = codec.decodeKeeping(content, expected, found);
        List<Holder> holders = found.holders;
        if (decoded.problem() != null || holders.isEmpty()) {
            return decoded;
        }
        Places read = codec.placesIn(Objects.requireNonNull(decoded.value()));
        Map<Object, UnknownFields> all = new IdentityHashMap<>(ofRead);
        holders.forEach(holder -> all.put(holder.object(), holder.fields()));
        Map<Object, UnknownFields> written = new IdentityHashMap<>();
        codec.encodeKeeping(read.state, expected, bytes -> true, object -> noted(object, all.get(object), written));
        for (Holder holder : holders) {
            String why = whyNotKept(holder, read, written.containsKey(holder.object()));
            if (why != null) {
                KeptShape shape = holder.fields().shape();
                return new Decoded(
                        null,
                        shape.subject() + ". Its values cannot be kept, because " + why
                                + ". Add what is missing to the class, or drop the values with " + shape.removal());
            }
        }
        written.values().forEach(fields -> fields.shape().reportOnce());
        ofRead = all;
        places = restored ? read : places;
        return decoded;
    }

    private @Nullable String whyNotKept(Holder holder, Places read, boolean written) {
        boolean visible = read.contains(holder.object());
        boolean lost = switch (holder.within()) {
            case KNOWN_FIELD -> !written || !visible;
            case UNKNOWN_FIELD -> !written;
            case REMOVED_FIELD -> false;
        };
        return lost ? "the class around the object copies it when it is read, or serializes it itself" : null;
    }

    /** Like {@link StateCodec#encodeAndReadBack}. Nothing is noted of a state that is refused. */
    byte @Nullable [] write(DefaultCodec codec, Object state, Type expected, Predicate<byte[]> checked) {
        Places now = codec.placesIn(state);
        Map<Object, Object> originals = places == null ? Collections.emptyMap() : originalsIn(now, places, codec);
        Map<Object, UnknownFields> written = new IdentityHashMap<>();
        byte[] bytes = codec.encodeKeeping(
                state, expected, checked, object -> noted(object, of(originals.getOrDefault(object, object)), written));
        ofWritten = written;
        places = now;
        return bytes;
    }

    private Map<Object, Object> originalsIn(Places now, Places before, DefaultCodec codec) {
        Predicate<Object> isNew = object -> !before.contains(object) && of(object) == null;
        Successors successors = new Successors(before, now, codec.copies(), isNew);
        for (Object doubtful : Doubts.of(before, now, successors, codec.copies())) {
            UnknownFields fields = of(doubtful);
            if (fields != null && !fields.areAllNull()) {
                reportDoubt(fields.shape());
                break;
            }
        }
        return successors.originals;
    }

    private void reportDoubt(KeptShape shape) {
        String doubt = shape.subject() + ". The change replaces such an object, and this node cannot tell whether its"
                + " values belong to the new one. Deploy a version that has what is missing, or drop the values with "
                + shape.removal();
        if (durable) {
            throw new InvalidMessageException("the state is not saved: " + doubt, null);
        }
        LOG.warn("A child that is not durable may have lost values: {}", doubt);
    }

    private @Nullable UnknownFields of(Object object) {
        UnknownFields read = ofRead.get(object);
        return read != null ? read : ofWritten.get(object);
    }

    private static @Nullable UnknownFields noted(
            Object object, @Nullable UnknownFields fields, Map<Object, UnknownFields> written) {
        if (fields != null) {
            written.put(object, fields);
        }
        return fields;
    }
}
