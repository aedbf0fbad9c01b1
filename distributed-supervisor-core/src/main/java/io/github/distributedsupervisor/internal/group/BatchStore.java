package io.github.distributedsupervisor.internal.group;

import io.github.distributedsupervisor.spi.ChildStore;
import io.github.distributedsupervisor.spi.StoredChild;
import java.util.List;

/** A store that can save several records in one round trip. */
public interface BatchStore extends ChildStore {

    /** Whether the database has a statement for {@link #saveAll}. Does not block. */
    boolean savesTogether();

    /**
     * Saves each record as {@link #save} does. Returns false when any of them may not be saved; each is then passed to
     * {@link #save}, which tells what is wrong.
     *
     * @param children their names differ
     */
    boolean saveAll(List<StoredChild> children);
}
