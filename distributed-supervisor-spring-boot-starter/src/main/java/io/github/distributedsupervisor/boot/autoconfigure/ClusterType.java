package io.github.distributedsupervisor.boot.autoconfigure;

/** Who decides which nodes run children. */
enum ClusterType {
    /** The nodes that reach each other, within the limits of min-nodes. */
    NETWORK,
    /** A row in the database of the store, through which the nodes also find each other. */
    DATABASE
}
