package io.github.distributedsupervisor.internal.topics;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Counts the messages of one instance of a child that other nodes have not confirmed. Its successor may run on another node,
 * and must not overtake them unnoticed. Any thread.
 */
public final class PublishingInstance {

    private static final Logger LOG = LogText.logger(PublishingInstance.class);
    private static final long LONGEST_WAIT_MILLIS = 1_000;

    private final AtomicInteger underWay = new AtomicInteger();
    private final Set<Topics> used = new CopyOnWriteArraySet<>();
    private volatile @Nullable CompletableFuture<@Nullable Void> allArrived;

    void publishesWith(Topics topics) {
        used.add(topics);
    }

    void messageLeaves() {
        underWay.incrementAndGet();
    }

    /** It has arrived, or its subscribers will be told that it has not. */
    void messageEnded() {
        CompletableFuture<@Nullable Void> awaited = underWay.decrementAndGet() == 0 ? allArrived : null;
        if (awaited != null) {
            awaited.complete(null);
        }
    }

    /**
     * Called when it has stopped. A gap follows those of its messages that have still not arrived.
     *
     * @param waits whether they get a second for that
     */
    public void end(boolean waits) {
        CompletableFuture<@Nullable Void> awaited = new CompletableFuture<>();
        allArrived = awaited;
        try {
            if (waits && underWay.get() > 0) {
                awaited.get(LONGEST_WAIT_MILLIS, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (ExecutionException | TimeoutException e) {
            LOG.debug("a child stops before its messages to topics have arrived", e);
        }
        if (underWay.get() > 0) {
            used.forEach(topics -> topics.markLate(this));
        }
    }
}
