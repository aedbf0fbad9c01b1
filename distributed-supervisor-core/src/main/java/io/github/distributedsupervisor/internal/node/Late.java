package io.github.distributedsupervisor.internal.node;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A part of a node that is created after those that call it. A call before that fails instead of doing nothing. */
final class Late<T> {

    private volatile @Nullable T part;

    T set(T created) {
        part = created;
        return created;
    }

    T get() {
        return Objects.requireNonNull(part, "a part of the node was used before the node was assembled");
    }
}
