package io.github.distributedsupervisor.internal.cluster;

import java.util.List;

/** What the database set-up does with the records while the list of active nodes changes. */
public interface GroupRecords {

    /** Called with each new list that names this node. */
    void listed();

    /**
     * Brings the map up to date with the rows, and returns the number of records that were copied into it. Blocks.
     *
     * @param partitionKeys one key from each partition, in the order in which they are compared
     */
    int compare(List<Object> partitionKeys);

    /** Looks in the background for children that a dropped node has released. */
    void lookForReleased();

    /** Reports that the database has lost confirmed changes, and what shows it. */
    void wentBack(String evidence);
}
