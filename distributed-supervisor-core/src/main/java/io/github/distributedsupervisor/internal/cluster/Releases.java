package io.github.distributedsupervisor.internal.cluster;

import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.transport.Announcement;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps this node and those of releases with other formats from joining each other. Pure functions.
 *
 * <p>A node that joins compares the settings of the others with its own, and leaves out only the names that it knows as
 * notes. So a note keeps out each release that does not know it. A node of 0.5.0 is not noticed, because it announces
 * the same as one of 0.6.0.
 */
final class Releases {

    /** The lines of the announced settings that are no settings. */
    static final Set<String> NOTES = Set.of("format", "entities", "transactions", "cluster.records", "release");

    static final String REMEDY = "To upgrade from a release before 0.6.0, stop all nodes, and then start the new ones";

    /** Nodes of 0.6.0 look for these exact lines. */
    private static final String FORMATS = """
            format=7 (the cluster is upgraded, and earlier versions cannot join it)
            entities=in use (versions before 0.3 cannot join this cluster)
            transactions=in use (versions before 0.4 cannot join this cluster)
            """;

    private static final String ROWS = "cluster.records=database (versions before 0.3 cannot join this cluster)\n";

    /** It would keep out nodes of 0.6.0 too, so it is announced only while a node that is too old is a member. */
    private static final String REFUSAL = "release=0.7.0 or later (" + REMEDY + ")\n";

    /** What nodes of 0.6.0 announce. */
    private static final int OLDEST_FORMAT = 11;

    private Releases() {}

    /**
     * Returns the notes that follow the settings of this node.
     *
     * @param rowsOwn whether the list of nodes has its mark
     */
    static String notes(boolean rowsOwn, Collection<Announcement> others) {
        return FORMATS + (rowsOwn ? ROWS : "") + (others.stream().anyMatch(Releases::isTooOld) ? REFUSAL : "");
    }

    /** Finds a node beside which this one must not run. One that does not take part yet refuses to join by itself. */
    static Optional<Announcement> tooOldAmong(Collection<Announcement> others) {
        return others.stream()
                .filter(other -> isTooOld(other) && other.state() != NodeState.ABSENT)
                .findFirst();
    }

    static boolean isTooOld(Announcement other) {
        return other.format() < OLDEST_FORMAT;
    }
}
