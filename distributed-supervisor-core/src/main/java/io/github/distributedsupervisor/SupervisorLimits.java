package io.github.distributedsupervisor;

import io.github.distributedsupervisor.internal.support.Settings;

/**
 * The limits of a supervisor for receipts and streams.
 *
 * <h2>Memory and threads</h2>
 *
 * <p>A message counts with its bytes, its context and 512 bytes more, until it is answered. An immutable message to a
 * local child is not encoded: its size is estimated, and {@code max-message-size} does not apply.
 *
 * <p>Large states need more room than their size. In a heap of up to 2 GB, the G1 collector gives a state of 600 KB a
 * whole megabyte. A node reads many records in portions of about 2 MB, but it estimates their size from the records
 * before, so a portion can be several times as large.
 *
 * <p>{@code startChildren} has 256 to 1,024 starts under way, more while they are fast. Start slow children in a
 * separate call, or they may wait for each other's threads and exceed {@code start-timeout}. A store that suddenly
 * slows down can also fail some.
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
