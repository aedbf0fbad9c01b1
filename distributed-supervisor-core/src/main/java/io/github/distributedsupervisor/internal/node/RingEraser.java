package io.github.distributedsupervisor.internal.node;

import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.operations.HistoryEvent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * Erases the events that a {@link PurgeMark} hides. A ringbuffer can only drop its oldest items, so the whole ring is written
 * again without them. Any thread; no method blocks.
 */
final class RingEraser {

    private static final Logger LOG = LogText.logger(RingEraser.class);
    /** Longer than the time for which other nodes keep their new events. */
    private static final long PAUSE_MILLIS = 2_000;
    /** The first pass after a purge may have been planned before it, and may come too early for those events. */
    private static final int PASSES = 2;
    /** Takes a place in the ring. It has the version of an event, and a kind that no event has. */
    private static final byte[] BLANK = {1, -2};

    private final EventRing ring;
    private final Timer timer;
    /** The latest marks of this node. The merge of a split cluster can replace the ring by one that lacks them. */
    private final Set<PurgeMark> own = new LinkedHashSet<>();
    /** The passes that have not begun. */
    private int passes;

    private boolean busy;

    RingEraser(EventRing ring, Timer timer) {
        this.ring = ring;
        this.timer = timer;
    }

    /** Completes when the events are hidden. They are erased some seconds later. */
    CompletableFuture<?> erase(PurgeMark mark) {
        remember(mark);
        return ring.append(List.of(mark.toBytes())).thenRunAsync(this::begin, Runnable::run);
    }

    private synchronized void remember(PurgeMark mark) {
        if (own.add(mark) && own.size() > ring.capacity()) {
            own.remove(own.iterator().next());
        }
    }

    private synchronized List<PurgeMark> ownMarks() {
        return List.copyOf(own);
    }

    /** Looks soon for events of purged children. */
    synchronized void begin() {
        passes = PASSES;
        if (!busy) {
            planPass();
        }
    }

    private synchronized void planPass() {
        busy = passes > 0;
        if (busy) {
            timer.after(PAUSE_MILLIS, this::pass);
        }
    }

    private void pass() {
        synchronized (this) {
            passes--;
        }
        var unused = ring.items()
                .thenComposeAsync(this::renewLostMarks, Runnable::run)
                .thenComposeAsync(this::rewriteIfNeeded, Runnable::run)
                .whenCompleteAsync(
                        (done, failure) -> {
                            if (failure != null) {
                                LOG.debug("the events of purged children are hidden, but not erased yet", failure);
                                begin();
                            }
                            planPass();
                        },
                        Runnable::run);
    }

    /** Completes with the items, and the marks that it has written again. */
    private CompletableFuture<List<byte[]>> renewLostMarks(List<byte[]> items) {
        List<byte[]> lost = PurgeMark.hidingAny(ownMarks(), PurgeMark.visibleEvents(items));
        return ring.append(lost)
                .thenApplyAsync(
                        written -> Stream.concat(items.stream(), lost.stream()).toList(), Runnable::run);
    }

    /**
     * Each event that another node writes meanwhile makes the ring drop one item more. The margin of blanks is dropped then,
     * instead of those events.
     */
    private CompletableFuture<?> rewriteIfNeeded(List<byte[]> items) {
        if (items.stream().noneMatch(hiddenAmong(items))) {
            return CompletableFuture.completedFuture(null);
        }
        int margin = 1 + ring.capacity() / 32;
        return ring.append(Collections.nCopies(margin, BLANK))
                .thenComposeAsync(written -> ring.items(), Runnable::run)
                .thenComposeAsync(now -> ring.append(cleaned(now, ring.capacity() - margin)), Runnable::run);
    }

    /** The blanks come first, so that new events displace them first. */
    private static List<byte[]> cleaned(List<byte[]> items, int places) {
        List<byte[]> kept = items.stream()
                .filter(item -> !Arrays.equals(item, BLANK))
                .filter(hiddenAmong(items).negate())
                .toList();
        List<byte[]> all = new ArrayList<>(Collections.nCopies(Math.max(0, places - kept.size()), BLANK));
        all.addAll(kept);
        return all;
    }

    private static Predicate<byte[]> hiddenAmong(List<byte[]> items) {
        Predicate<HistoryEvent> hidden = PurgeMark.hiddenBy(items);
        return item -> {
            HistoryEvent event = EventFormat.fromBytes(item);
            return event != null && hidden.test(event);
        };
    }
}
