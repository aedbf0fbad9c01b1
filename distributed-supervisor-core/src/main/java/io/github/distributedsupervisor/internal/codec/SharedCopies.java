package io.github.distributedsupervisor.internal.codec;

import java.util.IdentityHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The copies that constructors get while one value is read. Many objects may share a large argument, so it is copied and
 * compared only once, unless the first constructor changes it.
 */
final class SharedCopies implements Copies {

    private final Copies fresh;
    private final IdentityHashMap<@Nullable Object, @Nullable Object> unchanged = new IdentityHashMap<>();

    SharedCopies(Copies fresh) {
        this.fresh = fresh;
    }

    @Override
    public @Nullable Object of(@Nullable Object value) {
        Object known = unchanged.get(value);
        return known != null ? known : fresh.of(value);
    }

    @Override
    public boolean areSame(@Nullable Object value, @Nullable Object copy) {
        if (copy != null && unchanged.get(value) == copy) {
            return true;
        }
        boolean same = fresh.areSame(value, copy);
        if (same && value != null && copy != null && value.getClass() == copy.getClass() && !Types.isSimple(value)) {
            unchanged.put(value, copy);
        }
        return same;
    }
}
