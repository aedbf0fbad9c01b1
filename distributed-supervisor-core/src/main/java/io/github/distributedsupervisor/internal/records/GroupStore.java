package io.github.distributedsupervisor.internal.records;

import java.util.Optional;
import java.util.Set;

/**
 * Reads and writes the {@link Group} of one supervisor. One thread calls it. Each method is a single statement that
 * commits by itself, so that a paused process holds no lock. It has a time limit, and does not wait for the
 * application's pool.
 *
 * <p>An exception means that the outcome is unknown. A call that finds its connection broken must throw, and leave the
 * new connection to the next call: a standby must know that it has not watched the row all the time.
 */
public interface GroupStore {

    /** The row; {@link Group#NONE} when there is none. */
    Group read();

    /** Adds one to the beat if the row {@linkplain Group#continues continues} this one. Returns whether it did. */
    boolean beat(Group expected);

    /** Writes all values of {@code next} if the row has the expected term and nodes. Returns whether it had. */
    boolean replace(Group expected, Group next);

    /** Like {@link #replace}, but the row must also have the expected beat. */
    boolean replaceIfStill(Group expected, Group next);

    /** Inserts the row. Returns false when there is one. */
    boolean insert(Group first);

    /** Whether the table has the row of any child of this supervisor. */
    boolean hasChildren();

    /**
     * Says why this node cannot join the nodes at these addresses, as far as the database knows. Blocks.
     *
     * @return a clause that follows "because"; empty if nothing is known
     */
    default Optional<String> whyApartFrom(Set<String> addresses) {
        return Optional.empty();
    }
}
