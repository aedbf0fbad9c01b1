package io.github.distributedsupervisor.internal.records;

import java.util.Arrays;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The row of the database that lists the nodes that may run children. Immutable.
 *
 * @param term grows with each change of the list
 * @param beat grows with each beat of a listed node; not a part of the change
 * @param nodes the ids of the listed nodes, which contain no spaces
 * @param waitMillis how long a node that learns this row must wait before it starts children
 * @param leaseMillis the longest lease of the listed nodes
 * @param toleranceMillis the longest outage tolerance of the listed nodes, or {@link #FOREVER}
 * @param marked whether the text of the list begins with {@link #MARK}, as each list does that a node writes
 * @param tenantsSince since when the names of entities and the keys of events have tenants, in epoch millis; 0 if they have none
 */
public record Group(
        long term,
        long beat,
        Set<String> nodes,
        long waitMillis,
        long leaseMillis,
        long toleranceMillis,
        boolean marked,
        long tenantsSince) {

    /** The tolerance with which no outage stops a child. */
    public static final long FOREVER = Long.MAX_VALUE;

    /** Stands for a row that does not exist, or is not known yet. */
    public static final Group NONE = new Group(-1, 0, Set.of(), 0, 0, 0, false);

    /** The first beat of a list that replaces one which the database has lost. No term counts so far by itself. */
    private static final long REWRITTEN = 1L << 40;

    /** Says that the rows own the children. A list without it belongs to nodes that keep the valid records in their memory. */
    public static final String MARK = "~rows ";

    /** Follows the mark. A node of 0.7.0 refuses a list with a word in that place, and so cannot create twins under plain names. */
    private static final String TENANTS = "~tenants-need-0.8-since-";

    public Group(
            long term,
            long beat,
            Set<String> nodes,
            long waitMillis,
            long leaseMillis,
            long toleranceMillis,
            boolean marked) {
        this(term, beat, nodes, waitMillis, leaseMillis, toleranceMillis, marked, 0);
    }

    public Group {
        nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
    }

    /** Reads the text of {@link #list}.  */
    public static Group of(long term, long beat, String list, long waitMillis, long leaseMillis, long toleranceMillis) {
        Set<String> nodes = new TreeSet<>(Arrays.asList(list.trim().split(" +", -1)));
        nodes.remove("");
        boolean marked = nodes.remove(MARK.trim());
        String tenants = nodes.stream()
                .filter(word -> word.startsWith(TENANTS))
                .findAny()
                .orElse(TENANTS + 0);
        nodes.remove(tenants);
        long since = Long.parseLong(tenants.substring(TENANTS.length()));
        return new Group(term, beat, nodes, waitMillis, leaseMillis, toleranceMillis, marked, since);
    }

    /** The nodes as one text, which is the same for the same nodes. */
    public String list() {
        return (marked ? MARK : "") + (hasTenants() ? TENANTS + tenantsSince + " " : "") + String.join(" ", nodes);
    }

    public boolean lists(String node) {
        return nodes.contains(node);
    }

    /** Whether both rows come from the same change. */
    public boolean isSameChange(Group other) {
        return term == other.term
                && nodes.equals(other.nodes)
                && marked == other.marked
                && tenantsSince == other.tenantsSince;
    }

    public Group withBeat(long newBeat) {
        return new Group(term, newBeat, nodes, waitMillis, leaseMillis, toleranceMillis, marked, tenantsSince);
    }

    public Group withWait(long newWaitMillis) {
        return new Group(term, beat, nodes, newWaitMillis, leaseMillis, toleranceMillis, marked, tenantsSince);
    }

    public boolean hasTenants() {
        return tenantsSince != 0;
    }

    public Group withTenantsSince(long epochMillis) {
        return new Group(term, beat, nodes, waitMillis, leaseMillis, toleranceMillis, marked, epochMillis);
    }

    /** How long a dropped node may still run children after its lease was last renewed. */
    public long holdMillis() {
        return leaseMillis + leaseMillis / 3;
    }

    /** The same change, marked so that all its nodes learn that the database went back.  */
    public Group rewritten() {
        return withBeat(REWRITTEN);
    }

    public boolean isRewritten() {
        return beat >= REWRITTEN;
    }

    /** Whether this is the same change as an earlier row, and has lost none of its beats. */
    public boolean continues(Group earlier) {
        return isSameChange(earlier) && beat >= earlier.beat;
    }
}
