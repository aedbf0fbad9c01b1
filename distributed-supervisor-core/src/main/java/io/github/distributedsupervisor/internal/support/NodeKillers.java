package io.github.distributedsupervisor.internal.support;

/**
 * The rule for work that may kill the nodes that run it: the start of a child, the run of a job, or the attempt at a
 * durable message or event. Each keeps its count where the next node finds it. Pure functions.
 *
 * <table>
 *   <caption>What follows from a count</caption>
 *   <tr><th>Lost nodes<th>The work
 *   <tr><td>1<td>goes on without a report, because any kill hits harmless work
 *   <tr><td>2<td>is a suspect, and is tried apart from the others
 *   <tr><td>3<td>is held back: a message becomes a dead letter, and a run is delayed
 * </table>
 *
 * <p>Children start together, so a count says less about one of them. {@code PoisonCheck} quarantines a suspect as soon
 * as it was the only one, and otherwise allows one node more.
 */
public final class NodeKillers {

    public static final int LIMIT = 3;

    private NodeKillers() {}

    /** Counts one more node. The count begins anew when that node was not lost in the same work as the last one. */
    public static int count(int earlier, boolean sameWork) {
        return sameWork ? earlier + 1 : 1;
    }

    public static boolean isSuspect(int count) {
        return count > 1;
    }

    public static boolean hasLastChance(int count) {
        return count == LIMIT - 1;
    }

    public static boolean isHeldBack(int count) {
        return count >= LIMIT;
    }
}
