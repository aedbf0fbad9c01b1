package io.github.distributedsupervisor.boot.internal.setup;

/** Who decides which nodes run children. */
public enum ClusterType {
    /** The network set-up: a majority of the nodes. */
    NETWORK,
    /** The database set-up: a row in the database, through which the nodes also find each other. */
    DATABASE;

    /** How messages about an explicit choice begin. */
    public static final String IS_DATABASE = "distributed-supervisor.cluster.type is 'database'";
}
