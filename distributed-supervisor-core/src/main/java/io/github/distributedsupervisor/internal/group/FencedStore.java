package io.github.distributedsupervisor.internal.group;

import io.github.distributedsupervisor.spi.ChildStore;
import java.util.Map;

/**
 * A store that changes only while the {@link Group} lists its node. The statement that saves or deletes a record also
 * checks this. When the node is not listed, {@link #save} throws an exception and {@link #forget} changes nothing.
 */
public interface FencedStore extends ChildStore {

    /** Which change of a record the store has. */
    record Version(long incarnation, long revision, boolean removed) {}

    /** The versions of all stored records, by name. */
    Map<String, Version> versions();
}
