package io.github.distributedsupervisor.internal.time;

/**
 * How far two clocks are ahead of the time of the cluster, in milliseconds. A lead is negative if that clock is behind.
 *
 * @param node the time of day on the machine of a node
 * @param database the clock of the database
 */
public record ClockLeads(long node, long database) {

    /** Smaller differences between clocks are normal. */
    public static final long NOTABLE_MILLIS = 2_000;

    /** How late the cluster is by both clocks, or 0. If one of them is right, at least that much time has really passed. */
    public long lateMillis() {
        long both = Math.min(node, database);
        return both > NOTABLE_MILLIS ? both : 0;
    }

    /** The leads after the time of the cluster was set forward. */
    public ClockLeads after(long forwardMillis) {
        return new ClockLeads(node - forwardMillis, database - forwardMillis);
    }

    public boolean differsFrom(ClockLeads other) {
        return Math.abs(node - other.node) > NOTABLE_MILLIS || Math.abs(database - other.database) > NOTABLE_MILLIS;
    }
}
