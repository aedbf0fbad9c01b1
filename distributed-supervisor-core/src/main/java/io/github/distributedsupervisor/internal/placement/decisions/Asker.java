package io.github.distributedsupervisor.internal.placement.decisions;

/**
 * Who asks for a child, by a call, a start or a declaration.
 *
 * @param node the id of its member, which may be a client
 * @param build the build of its application
 */
public record Asker(String node, String build) {

    /** The sender of a request that does not name it, which is a node of 0.7.0. */
    public static final Asker UNNAMED = new Asker("", Builds.UNNAMED);
}
