package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.bridge.CommitOutcome;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** A message to a topic that waits for a commit. Any thread. */
public final class Publication {

    private final Topics topics;
    private final TopicMessage message;
    private final AtomicBoolean released = new AtomicBoolean();
    private volatile @Nullable CommitOutcome ofTransaction;

    /** Sees the publications of the child that runs on this thread. */
    public interface Holder {

        PublishingInstance instance();

        /** Whether the next one must wait for the child's commit, or behind others that do. */
        boolean holds();

        void hold(Publication publication);
    }

    private static final ThreadLocal<@Nullable Holder> HOLDER = new ThreadLocal<>();

    Publication(Topics topics, TopicMessage message) {
        this.topics = topics;
        this.message = message;
    }

    /** Returns the holder that this thread had before. */
    public static @Nullable Holder holdWith(@Nullable Holder holder) {
        Holder before = HOLDER.get();
        HOLDER.set(holder);
        return before;
    }

    static @Nullable Holder holder() {
        return HOLDER.get();
    }

    void transactionEnded(CommitOutcome outcome) {
        ofTransaction = outcome;
    }

    /** The outcome of the transaction in which a child has published it; null if there was none. */
    public @Nullable CommitOutcome ofTransaction() {
        return ofTransaction;
    }

    public long size() {
        return message.size();
    }

    /** Sends the message, drops it, or tells the subscribers that it may be missing. Only the first call counts. */
    public void release(CommitOutcome outcome) {
        if (released.compareAndSet(false, true)) {
            topics.finish(
                    switch (outcome) {
                        case COMMITTED -> message;
                        case ROLLED_BACK -> null;
                        case UNKNOWN -> new TopicMessage(message.key, Gap.UNKNOWN_COMMIT);
                    });
        }
    }
}
