package io.github.distributedsupervisor;

import java.util.Locale;

/**
 * How many nodes must reach each other before they may run children. A node that reaches fewer stops its children and
 * starts none; the records of the children are kept. Immutable.
 *
 * <p>{@link #majority} means more than half of the largest number of nodes that were connected at the same time. A node
 * that shuts down gracefully is no longer counted, but a lost node still is. So in a cluster of two nodes, the loss of
 * one stops the children of the other. A fixed number prevents duplicate children only if it is more than half of
 * all nodes that the cluster can ever have.
 *
 * <h2>Limits</h2>
 *
 * <p><b>Two sides can run all children despite a quorum:</b>
 *
 * <ul>
 *   <li>when you replace a majority of nodes that are only cut off, for example two of three;
 *   <li>when even a few new nodes start during a network partition, and one of these holds: a crashed node was not
 *       replaced yet, there were several network partitions in a row, both sides get new nodes, or the smaller side had
 *       only just joined;
 *   <li>with {@code majority}, when a process starts without reaching the others, or a network partition comes just as
 *       a single node gets its first peers. A fixed {@code min-nodes} prevents both, but runs no child on fewer nodes;
 *   <li>when a supervisor is closed and built again on the same Hazelcast member.
 * </ul>
 *
 * <p><b>Changes can be lost:</b>
 *
 * <ul>
 *   <li>when the whole larger side of a network partition ends, and new nodes join the smaller one. Its older records
 *       then win, even against {@code STORED} checkpoints. Stop the smaller side first;
 *   <li>when the side that has run the children shrinks, so that it joins the other side. The nodes wait for its
 *       records, but not for those of a member that is more than 2 s early or 10 s late, runs no supervisor, or is
 *       drained meanwhile. Nodes of 0.2.0 do not wait.
 * </ul>
 */
public final class Quorum {

    private static final Quorum OFF = new Quorum(1, false);
    private static final Quorum MAJORITY = new Quorum(0, true);

    private final int nodes;
    private final boolean followsElectorate;

    private Quorum(int nodes, boolean followsElectorate) {
        this.nodes = nodes;
        this.followsElectorate = followsElectorate;
    }

    /**
     * No quorum: a single node may run children. When the network splits, each side runs all children until the sides
     * are connected again.
     *
     * @return the default
     */
    public static Quorum off() {
        return OFF;
    }

    /**
     * Requires a fixed number of nodes.
     *
     * @param nodes how many, including the node itself; 1 is the same as {@link #off}
     * @return the quorum
     */
    public static Quorum atLeast(int nodes) {
        if (nodes < 1) {
            throw new IllegalArgumentException("a quorum must be at least 1 node, but is " + nodes);
        }
        return nodes == 1 ? OFF : new Quorum(nodes, false);
    }

    /**
     * Requires more than half of the largest number of nodes that were connected at the same time.
     *
     * @return the quorum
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
     * Whether there is a quorum.
     *
     * @return false for {@link #off}
     */
    public boolean isOn() {
        return this != OFF;
    }

    /**
     * How many nodes must reach each other.
     *
     * @param electorate the largest number of nodes that were connected at the same time, minus those that shut down
     *     gracefully
     * @return at least 1
     */
    public int needed(int electorate) {
        return followsElectorate ? Math.max(0, electorate) / 2 + 1 : nodes;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Quorum quorum && quorum.nodes == nodes && quorum.followsElectorate == followsElectorate;
    }

    @Override
    public int hashCode() {
        return followsElectorate ? -1 : nodes;
    }

    @Override
    public String toString() {
        return followsElectorate ? "majority" : Integer.toString(nodes);
    }
}
