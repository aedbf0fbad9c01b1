package io.github.distributedsupervisor;

import org.jspecify.annotations.Nullable;

/**
 * A member of the cluster that runs this supervisor.
 *
 * @param id unique, and new after a restart of the process; it may change when the parts of a split cluster merge
 * @param name the configured name, by default host and port
 * @param address host and port of its Hazelcast member
 * @param local whether this is the node that returned this object
 * @param draining whether it is leaving or was drained; it accepts no children
 * @param version the version of its application, from the {@linkplain #VERSION attribute} of its Hazelcast member; null
 *     when it has none
 * @param build identifies the code of its application. Children run on the build whose callers ask for them; null when
 *     the node has none
 */
public record SupervisorNode(
        String id,
        String name,
        String address,
        boolean local,
        boolean draining,
        @Nullable String version,
        @Nullable String build) {

    /**
     * Describes a node without a build.
     *
     * @param id its id
     * @param name its name
     * @param address host and port
     * @param local whether it is this node
     * @param draining whether it is leaving or was drained
     * @param version the version of its application, or null
     */
    public SupervisorNode(
            String id, String name, String address, boolean local, boolean draining, @Nullable String version) {
        this(id, name, address, local, draining, version, null);
    }

    /** The attribute of a Hazelcast member that contains the version of its application. */
    public static final String VERSION = "distributed-supervisor.application-version";

    /**
     * Whether a text identifies this node.
     *
     * @param idNameOrAddress an id, a name or an address
     * @return true when it is the id, the name or the address of this node
     */
    public boolean isCalled(String idNameOrAddress) {
        return idNameOrAddress.equals(id) || idNameOrAddress.equals(name) || idNameOrAddress.equals(address);
    }
}
