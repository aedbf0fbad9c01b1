package io.github.distributedsupervisor.internal.store;

import io.github.distributedsupervisor.internal.group.Group;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Hosts;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What the database mode does with the records while the list of active nodes changes. Methods that throw an exception
 * block.
 */
public interface GroupRecords {

    /** Follows a new list. One thread at a time calls this. */
    default void follow(Group list, String self) {}

    /** Brings the map up to date with the database, and returns the number of records that were copied into it. */
    int compare(Group list, List<Object> partitionKeys, Hosts hosts) throws Exception;

    /** Whether the map has no record in these partitions. Blocks. */
    boolean isMapEmpty(Set<Object> partitionKeys);

    /** Looks in the background for children that a dropped node has released. */
    default void lookForReleased(Group list) {}

    /** Reports that the database has lost this list, or an earlier change, and what shows it. */
    void wentBack(Group list, String evidence);

    /**
     * Forgets the changes that the store does not have, because other nodes have taken over the children.
     *
     * @param listed whether the list names this node from now on
     */
    void dropUnsaved(boolean listed);

    /** Removes all records from the map, but not from the store. Blocks. */
    void clearMap();

    /** Moves the records of these partitions from the map to the receiver, one at a time, which needs no more memory. */
    void takeOut(List<Object> partitionKeys, Consumer<ChildRecord> receiver) throws Exception;

    /** Merges a record that was taken out into the map. */
    void putBack(ChildRecord record) throws Exception;
}
