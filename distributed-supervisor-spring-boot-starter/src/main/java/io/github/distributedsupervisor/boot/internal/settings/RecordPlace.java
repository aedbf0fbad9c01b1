package io.github.distributedsupervisor.boot.internal.settings;

/** Where the valid record of a child is. */
public enum RecordPlace {
    /** In the memory of the nodes, for all children. A store has copies. */
    MEMORY,
    /** In its row. Only children that are awake take memory. */
    DATABASE;

    /** How messages about this setting begin. */
    public static final String IS_DATABASE = "distributed-supervisor.cluster.records is 'database'";
}
