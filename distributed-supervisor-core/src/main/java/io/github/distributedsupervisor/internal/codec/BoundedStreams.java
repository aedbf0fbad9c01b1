package io.github.distributedsupervisor.internal.codec;

import java.io.ObjectInputFilter;
import java.io.ObjectInputStream;
import java.util.Objects;
import org.apache.fory.config.ForyBuilder;
import org.apache.fory.context.ReadContext;
import org.apache.fory.resolver.TypeResolver;
import org.apache.fory.serializer.ObjectStreamSerializer;
import org.jspecify.annotations.Nullable;

/**
 * Fory's serializer for classes with {@code readObject}, with a limit for arrays. A collection of the JDK allocates as much
 * as its saved size says, unless the filter of its stream objects. Public, because Fory calls the constructor.
 */
@SuppressWarnings("unchecked") // the superclass has raw types
public final class BoundedStreams extends ObjectStreamSerializer {

    /** Each element takes at least a byte, but a hash table has more places than elements. */
    private static final long PLACES_PER_BYTE = 64;

    private @Nullable ReadContext context;

    public BoundedStreams(TypeResolver resolver, Class<?> type) {
        super(resolver, type);
        for (Object layer : (Object[]) JdkForms.inside(this, "slotsInfos")[0]) {
            if (JdkForms.inside(layer, "objectInputStream")[0] instanceof ObjectInputStream stream) {
                stream.setObjectInputFilter(ObjectInputFilter.merge(this::check, stream.getObjectInputFilter()));
            }
        }
    }

    static ForyBuilder addTo(ForyBuilder builder) {
        JdkForms.field(builder, "defaultJDKStreamSerializerType").set(builder, BoundedStreams.class);
        return builder;
    }

    @Override
    public Object read(ReadContext current) {
        context = current;
        return super.read(current);
    }

    private ObjectInputFilter.Status check(ObjectInputFilter.FilterInfo array) {
        ReadContext current = Objects.requireNonNull(context);
        if (array.arrayLength() > PLACES_PER_BYTE * current.getBuffer().size()) {
            throw new Unfit("the bytes are damaged");
        }
        current.reserveGraphMemory(4 * Math.max(0, array.arrayLength()));
        return ObjectInputFilter.Status.UNDECIDED;
    }
}
