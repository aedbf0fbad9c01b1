package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Settings;

/**
 * The limits of a supervisor for receipts and streams.
 *
 * @param <B> the type of the builder
 */
abstract class SupervisorLimits<B extends SupervisorLimits<B>> {

    /** How many bytes the receipts of one child may have: 1 MiB. */
    public static final int DEFAULT_MAX_RECEIPTS_SIZE = 1 << 20;

    /** How many streams the children of a node may serve, and how many a node may read. */
    public static final int DEFAULT_MAX_STREAMS = 20_000;

    int maxReceiptsSize = DEFAULT_MAX_RECEIPTS_SIZE;
    int maxStreams = DEFAULT_MAX_STREAMS;

    SupervisorLimits() {}

    abstract B self();

    /**
     * Limits what one child remembers of calls with a {@link RequestKey}. Further such calls are refused until receipts
     * expire. Open calls with {@link Once} have the same limit for themselves. A receipt counts with 35 bytes and its
     * answer, and all of them are written with each state.
     *
     * @param bytes positive
     * @return this
     */
    public B maxReceiptsSize(int bytes) {
        maxReceiptsSize = Settings.positive("maxReceiptsSize", bytes);
        return self();
    }

    /**
     * Limits how many streams the children of this node serve, and how many this node reads. Further subscriptions are
     * refused.
     *
     * @param streams positive
     * @return this
     */
    public B maxStreams(int streams) {
        maxStreams = Settings.positive("maxStreams", streams);
        return self();
    }
}
