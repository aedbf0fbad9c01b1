package io.github.distributedsupervisor.boot.internal.settings;

/** Who decides which nodes run children. */
public enum ClusterType {
    /** The nodes that reach each other, within the limits of min-nodes. */
    NETWORK,
    /** A row in the database of the store, through which the nodes also find each other. */
    DATABASE;

    /** How messages about this mode begin. */
    public static final String IS_DATABASE = "distributed-supervisor.cluster.type is 'database'";
}
