package io.github.distributedsupervisor.internal.streams;

import io.github.distributedsupervisor.exception.StreamEndedException.Reason;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The encoded elements of a stream and its end, on the node of the child. Those of a durable child are held until they
 * are released. Guarded by its {@link ServedStream}.
 */
final class ElementBuffer {

    /** How far a source is read ahead, and how many elements a frame has at most. */
    static final int AHEAD = 256;

    private static final int AHEAD_BYTES = 256 * 1024;
    /** How far a subscriber may fall behind what the child pushes. */
    private static final int BEHIND = 16_384;

    private static final int BEHIND_BYTES = 4 * 1024 * 1024;
    /** The header of an array, and the reference to it. */
    private static final int WRAPPING = 24;

    private final StreamMemory memory;
    private final StreamMemory.Account account;
    private final ArrayDeque<byte[]> elements = new ArrayDeque<>(1);
    private long taken;
    /** Signals up to this position may leave. The end of the source counts as one. */
    private long released;

    /** How far the source may still be read although the buffer is full, as a {@link #weightOf weight}. */
    private long further;
    /** What the subscriber has taken since it has fallen behind, or since {@link #readFurther}. */
    private long weightTaken;

    private long bytesUnderWay;
    private @Nullable Reply end;

    ElementBuffer(StreamMemory memory) {
        this.memory = memory;
        this.account = memory.new Account();
    }

    /** Adds an element, or ends the stream if there is no room for it. */
    void add(byte[] element) {
        boolean behind = holdsPartOfLimit(1);
        if (!behind && account.reserve(element.length + WRAPPING)) {
            elements.add(element);
            further = holdsPartOfLimit(1) ? 0 : Math.max(0, further - weightOf(element));
        } else if (behind) {
            abort(Frames.interruption(
                    Reason.TOO_SLOW,
                    "the subscriber is " + elements.size() + " elements and " + account.held()
                            + " bytes behind the child"));
        } else {
            abort(Frames.interruption(
                    Reason.OVERLOADED,
                    "unread elements fill their half of distributed-supervisor.mailbox.max-memory on that node"));
        }
    }

    private boolean holdsPartOfLimit(int divisor) {
        return elements.size() >= BEHIND / divisor || account.held() - bytesUnderWay >= BEHIND_BYTES / divisor;
    }

    /** One measure for both limits of reading ahead. */
    private static long weightOf(byte[] element) {
        return Math.max(element.length, AHEAD_BYTES / AHEAD);
    }

    /** Whether the source has been read as far ahead as usual. */
    boolean isFull() {
        return end == null
                && account.held() > 0
                && (elements.size() >= AHEAD || account.held() >= AHEAD_BYTES || memory.isScarce());
    }

    boolean hasRoom() {
        return end == null && (!isFull() || (further > 0 && !memory.isScarce()));
    }

    /**
     * Makes room once. If memory allows, that is enough for operators that request in batches, and more than the
     * subscriber takes until the next time, so that the source pauses in between. Otherwise it is one element.
     *
     * @param needed whether this may use the second half of what a subscriber may fall behind
     */
    void readFurther(boolean needed) {
        boolean generous = memory.isPlentiful() && (needed || !holdsPartOfLimit(2));
        if (!holdsPartOfLimit(1)) {
            further = generous ? AHEAD_BYTES + weightTaken : 1;
        }
        weightTaken = 0;
    }

    void subscriberKeepsUp() {
        weightTaken = 0;
    }

    /** The position after the last signal of the source. */
    long position() {
        return taken + elements.size() + (end == null || isInterrupted() ? 0 : 1);
    }

    void release(long position) {
        released = Math.max(released, position);
    }

    /** Drops what is not released, and ends the stream behind the rest. */
    void takeBack(Reply interruption) {
        if (released < position()) {
            dropFrom(released);
            end = isInterrupted() ? end : interruption;
        }
    }

    /** Ends the stream behind its elements. Only the first end counts. */
    void end(Reply reply) {
        end = end == null ? reply : end;
    }

    /** Ends the stream at once. */
    void abort(Reply interruption) {
        dropFrom(taken);
        end = isInterrupted() ? end : interruption;
    }

    private void dropFrom(long position) {
        while (taken + elements.size() > position) {
            account.release(elements.removeLast().length + WRAPPING);
        }
    }

    boolean hasEnded() {
        return end != null;
    }

    boolean isInterrupted() {
        return Frames.isInterruption(end);
    }

    /** The last frame no longer takes memory on this node. */
    void frameArrived() {
        account.release(bytesUnderWay);
        bytesUnderWay = 0;
    }

    /** The next elements or the end; null when nothing may leave yet. */
    @Nullable
    Reply nextFrame(int bytes) {
        if (elements.isEmpty() || released <= taken) {
            return elements.isEmpty() && released >= position() ? end : null;
        }
        List<byte[]> frame = new ArrayList<>();
        while (!elements.isEmpty() && taken < released && frame.size() < AHEAD && bytesUnderWay < bytes) {
            byte[] element = elements.remove();
            frame.add(element);
            bytesUnderWay += element.length + WRAPPING;
            weightTaken += weightOf(element);
            taken++;
        }
        return Frames.elements(frame);
    }

    /** The answer to a subscriber that takes no elements now. An interruption does not wait for it. */
    Reply check() {
        Reply last = isInterrupted() || (elements.isEmpty() && released >= position()) ? end : null;
        return last != null ? last : Frames.NOTHING;
    }
}
