package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.placement.decisions.Builds;
import io.github.distributedsupervisor.internal.placement.decisions.NodeState;
import io.github.distributedsupervisor.internal.placement.decisions.Traffic;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The state of a node, as it is sent to the other nodes.
 *
 * @param node the member's id
 * @param name the readable name of the node
 * @param state whether it accepts children
 * @param children the number of its children
 * @param settings the settings that must be the same on all nodes, as text
 * @param version increases with each change, so that a delayed announcement does not replace a newer one
 * @param electorate the nodes that a majority is calculated from, as this node knows them
 * @param types the types of children that it can run; null for all types. It also has the prefix of the names of
 *     each type whose entities it keeps apart by tenant
 * @param time the cluster time in epoch millis; 0 when the node has no cluster time yet
 * @param format the newest format that it reads
 * @param standing null unless a database decides which nodes run children
 * @param bottleneck what its children may be waiting for, such as a connection; empty for nothing
 * @param warmsUp whether its application is not ready yet. This ends once, without a new version
 * @param build the build of its application
 * @param traffic what its application sends to children; not sent without a build
 */
public record Announcement(
        String node,
        String name,
        NodeState state,
        int children,
        String settings,
        long version,
        Electorate electorate,
        @Nullable Set<String> types,
        long time,
        int format,
        @Nullable Standing standing,
        String bottleneck,
        boolean warmsUp,
        String build,
        Traffic traffic) {

    /** That of a node without a build. */
    public Announcement(
            String node,
            String name,
            NodeState state,
            int children,
            String settings,
            long version,
            Electorate electorate,
            @Nullable Set<String> types,
            long time,
            int format,
            @Nullable Standing standing,
            String bottleneck,
            boolean warmsUp) {
        this(
                node,
                name,
                state,
                children,
                settings,
                version,
                electorate,
                types,
                time,
                format,
                standing,
                bottleneck,
                warmsUp,
                Builds.UNNAMED,
                Traffic.NONE);
    }

    /** What this node announces: the newest format that it reads. */
    public static final int FORMAT = 13;

    /** The first format with tenants in names and keys. */
    public static final int WITH_TENANTS = 13;

    /** What nodes of 0.7.0 announce. A node with a lower format must not share a cluster with this one. */
    private static final int OLDEST_FORMAT = 12;

    public static final String REMEDY =
            "To upgrade from a release before 0.7.0, stop all nodes, back up the tables, and then start the new ones";

    public boolean hasType(String type) {
        return types != null && types.contains(type);
    }

    /** Whether the node takes children of this type while a database decides which nodes are active. */
    public boolean takes(String type) {
        return hasType(type) && standing != null && standing.takesChildren();
    }

    /** Whether the node takes other children than before, although its state and version are the same. */
    public boolean offersOtherThan(Announcement before) {
        return warmsUp != before.warmsUp || !Objects.equals(types, before.types) || !build.equals(before.build);
    }

    public boolean knowsTenants() {
        return format >= WITH_TENANTS;
    }

    public boolean isTooOld() {
        return format < OLDEST_FORMAT;
    }
}
