package io.github.distributedsupervisor.operations;

/**
 * The streams that are open on one node. A stream within the node counts as served and as read.
 *
 * @param served how many streams its children serve
 * @param read how many streams its subscribers read
 * @param bufferedBytes the memory of the elements that wait on this node
 */
public record OpenStreams(int served, int read, long bufferedBytes) {

    /** No stream is open. */
    public static final OpenStreams NONE = new OpenStreams(0, 0, 0);
}
