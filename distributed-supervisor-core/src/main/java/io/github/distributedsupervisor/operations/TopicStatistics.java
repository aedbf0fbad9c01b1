package io.github.distributedsupervisor.operations;

/**
 * The topics of one node, for all tenants together. The counters begin when its supervisor is built.
 *
 * @param topics how many topics have subscribers on this node
 * @param subscribers how many subscribers they have here
 * @param bufferedBytes the memory of the messages that wait for these subscribers, or for other nodes
 * @param published how many messages this node has published
 * @param delivered how many messages its subscribers have got, counted for each subscriber
 * @param missed how often one of its subscribers was told that it may have missed messages
 * @since 0.8.0
 */
public record TopicStatistics(
        int topics, int subscribers, long bufferedBytes, long published, long delivered, long missed) {

    /** Topics have not been used. */
    public static final TopicStatistics NONE = new TopicStatistics(0, 0, 0, 0, 0, 0);
}
