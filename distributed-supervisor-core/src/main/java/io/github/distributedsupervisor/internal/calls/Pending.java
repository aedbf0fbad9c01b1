package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OwnerNote;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.CurrentChild;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** A message of this node that has no result yet. It waits to be sent or for its reply. */
final class Pending {

    /** How long a cast may take to reach its child. */
    static final long CAST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private static final long NEVER_MILLIS = TimeUnit.DAYS.toMillis(36_500);

    /** Stands for the library, whose notifications have no order, and do no harm twice. */
    static final Object LIBRARY = new Object();

    final Envelope.Kind kind;
    final Payload payload;
    final List<String> callers;
    final long deadlineNanos;
    final Map<String, String> headers;
    private final BiConsumer<@Nullable Reply, @Nullable RuntimeException> result;
    private final AtomicBoolean done = new AtomicBoolean();

    /** Whether it was sent to a node and not refused. Guarded by the channel's lock. */
    boolean delivered;

    /** Its number in the channel's session. Guarded by the channel's lock. */
    long sequence;
    /** Its number among all that the channel has sent, in any session. Guarded by the channel's lock. */
    long number;
    /** Its number among all that the channel has accepted. Guarded by the channel's lock. */
    long arrival;

    /** The child or else the thread that has sent it. The messages of one origin keep their order. Set before it is sent. */
    Object origin = CurrentChild.name().isEmpty() ? Thread.currentThread() : CurrentChild.name();

    /** When it was last sent. Guarded by the channel's lock. */
    long sentNanos;
    /** When it began to wait, if it is the call of a request or {@link #queued}. Guarded by the channel's lock. */
    long queuedNanos;

    /** Whether it is a call that could not be sent at once. Guarded by the channel's lock. */
    boolean queued;
    /** Whether it is a cast that expires only while its child cannot be reached. Set before it is sent. */
    boolean lasting;

    /** Whether it may start a child of an on-demand type. Set before it is sent. */
    boolean creates = true;

    /** Null unless a caller means the entity of its tenant. Set before it is sent. */
    @Nullable
    OwnerNote owner;

    /** Which thread waits for the result. */
    enum Blocks {
        NOBODY,
        THREAD,
        /** A thread of the web server. */
        REQUEST
    }

    /** Set before it is sent. */
    Blocks blocks = Blocks.NOBODY;

    private boolean createsWithoutReceipts;

    /** Null unless it is a call that takes effect once. Set before it is sent. */
    @Nullable
    RepeatableCall repeatable;

    Pending(
            Envelope.Kind kind,
            Payload payload,
            List<String> callers,
            long deadlineNanos,
            Map<String, String> headers,
            BiConsumer<@Nullable Reply, @Nullable RuntimeException> result) {
        this.headers = headers;
        this.kind = kind;
        this.payload = payload;
        this.callers = callers;
        this.deadlineNanos = deadlineNanos;
        this.result = result;
    }

    /**
     * Creates the message to send.
     *
     * @param sentAt see {@link Envelope#SENT}; 0 for none
     */
    Envelope envelope(String name, String sender, long session, long sentAt) {
        long remainingMillis = lasting ? NEVER_MILLIS : Math.max(1, (deadlineNanos - sentNanos) / 1_000_000);
        Map<String, String> all =
                repeatable == null ? headers : repeatable.number().addTo(headers);
        long waitedMillis = queued ? (sentNanos - queuedNanos) / 1_000_000 : 0;
        if (waitedMillis > remainingMillis / 10) {
            all = Messenger.merged(all, Map.of(Envelope.WAITED, Long.toString(waitedMillis)));
        }
        if (sentAt != 0) {
            all = Messenger.merged(all, Map.of(Envelope.SENT, Long.toString(sentAt)));
        }
        return new Envelope(name, kind, payload, remainingMillis, callers, sender, session, sequence, all);
    }

    /** The estimated number of bytes that this uses in memory. */
    long size() {
        return Envelope.sizeOf(payload, headers);
    }

    /**
     * Whether a thread waits for this unsent message, and no earlier attempt can have been executed. The call of a
     * child is never refused early, because the child would use up its attempts or restarts sooner.
     */
    boolean isRefusable() {
        return blocks != Blocks.NOBODY && callers.isEmpty() && (repeatable == null || repeatable.loss == null);
    }

    boolean isNotification() {
        return origin.equals(LIBRARY);
    }

    /** Whether it may be sent again although it may have run. */
    boolean isHarmlessTwice() {
        return repeatable != null || isNotification();
    }

    boolean isRefusableRequest() {
        return blocks == Blocks.REQUEST && isRefusable();
    }

    boolean isDone() {
        return done.get();
    }

    /** Returns true only for the first result, which is the one that counts. */
    boolean markDone() {
        return done.compareAndSet(false, true);
    }

    void tellSender(@Nullable Reply reply, @Nullable RuntimeException failure) {
        if (repeatable != null) {
            repeatable.close();
        }
        result.accept(reply, failure);
    }

    /** Moves the messages whose deadline has passed to another list. */
    static void takeExpired(Iterator<Pending> all, long nowNanos, boolean alsoLasting, List<Pending> expired) {
        while (all.hasNext()) {
            Pending pending = all.next();
            if (pending.deadlineNanos - nowNanos <= 0 && (alsoLasting || !pending.lasting)) {
                all.remove();
                expired.add(pending);
            }
        }
    }

    /** Its answer is lost. The call may have ended its child, so its repetition must not create another one. */
    void looksForReceiptFirst() {
        createsWithoutReceipts |= creates;
        creates = false;
    }

    /** No child and no tombstone has a receipt, so the call has had no effect, and goes on like a new one. */
    void foundNoReceipts() {
        creates |= createsWithoutReceipts;
    }
}
