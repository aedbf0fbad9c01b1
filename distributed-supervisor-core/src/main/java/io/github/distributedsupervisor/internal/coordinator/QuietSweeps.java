package io.github.distributedsupervisor.internal.coordinator;

import org.jspecify.annotations.Nullable;

/**
 * Decides which sweeps can skip the comparison, because nothing has changed since the last one. The comparison reads
 * the records, which is expensive when there are many children. Not thread-safe.
 */
final class QuietSweeps {

    /** One of this many sweeps compares anyway, in case a change was missed. */
    static final int PERIOD = 15;

    private @Nullable Object compared;
    private @Nullable Object inOrder;
    private int left;

    /**
     * Must be called before a comparison reads the records.
     *
     * @param mark stands for the members, partitions and records: two marks are equal if none has changed between them,
     *     except by checkpoints and runs
     * @param sweeps whether this is a sweep, in which all nodes are asked too
     */
    void compares(Object mark, boolean sweeps) {
        compared = sweeps ? mark : null;
        inOrder = null;
    }

    /**
     * Must be called when a comparison found no differences, and nothing will be due in the next {@link #PERIOD}
     * sweeps.
     */
    void foundInOrder() {
        inOrder = compared;
        left = PERIOD - 1;
    }

    /** Whether this sweep can skip the comparison. Call it at most once in each sweep, because it counts them. */
    boolean mayRest(Object mark) {
        return mark.equals(inOrder) && left-- > 0;
    }
}
