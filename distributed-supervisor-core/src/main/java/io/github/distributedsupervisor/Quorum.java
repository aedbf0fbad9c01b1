package io.github.distributedsupervisor;

import java.util.Locale;

/**
 * How many nodes must reach each other before they may run children, in a cluster without a database. A node that
 * reaches fewer stops its children and starts none; the records of the children are kept. Immutable.
 *
 * <p>A quorum is always a majority: more than half of the largest number of nodes that were connected at the same time.
 * {@link #atLeast} adds a lower bound.
 *
 * <ul>
 *   <li>A node that shuts down gracefully is no longer counted, but a lost node still is. So of two machines, the loss of
 *       one stops the children of the other until it is replaced.
 *   <li>A node whose death is proven by {@linkplain DistributedSupervisorBuilder#lockDirectory its lock file} counts as
 *       shut down. So two processes on one machine fail over.
 *   <li>A new cluster forms only with a majority of the members in Hazelcast's TCP/IP member list, which should name all
 *       of them on each node. Kubernetes, ranges of addresses and a single host name give no such list, so they need {@link #atLeast}.
 * </ul>
 *
 * <h2>Limits</h2>
 *
 * <p><b>Two sides can run all children despite a quorum</b>, because the nodes keep no votes on disk:
 *
 * <ul>
 *   <li>when a majority of the members starts anew while other nodes run and are cut off. That needs a cluster that has
 *       shrunk or not yet grown, or the replacement of nodes that are only cut off, for example two of three;
 *   <li>when even a few new nodes start during a network partition, and one of these holds: a crashed node was not
 *       replaced yet, there were several network partitions in a row, both sides get new nodes, or the smaller side had
 *       only just joined;
 *   <li>without a list of the members, as with multicast, when a process starts without reaching the others. A lower
 *       bound above half of the nodes prevents this;
 *   <li>when a node dies in the moment in which another one joins, while a third node of its machine is paused or cut off;
 *   <li>when a supervisor is closed and built again on the same Hazelcast member.
 * </ul>
 *
 * <p><b>Changes can be lost:</b>
 *
 * <ul>
 *   <li>when the whole larger side of a network partition ends, and new nodes join the smaller one. Its older records
 *       then win. Stop the smaller side first;
 *   <li>when the side that has run the children shrinks, so that it joins the other side. The nodes wait for its
 *       records, but not for those of a member that is more than 2 s early or 10 s late, runs no supervisor, or is
 *       drained meanwhile.
 * </ul>
 */
public final class Quorum {

    private static final Quorum MAJORITY = new Quorum(0);

    /** The lower bound; 0 when none was given. */
    private final int nodes;

    private Quorum(int nodes) {
        this.nodes = nodes;
    }

    /**
     * Requires a majority, and at least this number of nodes.
     *
     * @param nodes how many, including the node itself
     * @return the quorum
     */
    public static Quorum atLeast(int nodes) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a quorum must be at least 1 node, but is " + nodes);
        }
        return new Quorum(nodes);
    }

    /**
     * Requires more than half of the largest number of nodes that were connected at the same time.
     *
     * @return the default
     */
    public static Quorum majority() {
        return MAJORITY;
    }

    /**
     * Parses the text that {@link #toString} returns.
     *
     * @param text {@code majority} or a number
     * @return that quorum
     */
    public static Quorum parse(String text) {
        String trimmed = text.trim().toLowerCase(Locale.ROOT);
        if (trimmed.equals("majority")) {
            return MAJORITY;
        }
        if (!trimmed.matches("[0-9]{1,9}")) {
            throw new IllegalArgumentException(
                    "min-nodes must be 'majority' or a number of nodes, but is '" + text + "'");
        }
        return atLeast(Integer.parseInt(trimmed));
    }

    /**
     * How many nodes must reach each other.
     *
     * @param electorate the largest number of nodes that were connected at the same time, minus those that shut down
     *     gracefully
     * @return at least 1
     */
    public int needed(int electorate) {
        return Math.max(nodes, Math.max(0, electorate) / 2 + 1);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorum quorum && quorum.nodes == nodes;
    }

    @Override
    public int hashCode() {
        return nodes;
    }

    @Override
    public String toString() {
        return nodes == 0 ? "majority" : Integer.toString(nodes);
    }
}
