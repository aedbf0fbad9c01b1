package io.github.distributedsupervisor.internal.topics;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The topics that one other node wants, and the messages that wait for it. Its {@link Peer} guards it. */
final class Outgoing {

    /** A frame ends with the message that reaches this size. */
    private static final int FRAME_BYTES = 256 * 1024;

    /** The numbers of that node's backlogs by their keys. Null until its list has arrived, and it then gets everything. */
    private @Nullable Map<String, Long> wanted;

    private Queue<Frame.Addressed> queue = new ArrayDeque<>();
    private long bytes;

    /** The marks that the last overflow has left, which must not cause the next one at once. */
    private long bytesOfMarks;

    /** Whether a message was ever published without reaching this queue, or was dropped from it. */
    boolean leftOut;

    /** Whether a message that the node may have wanted was dropped, and it has not been told. */
    boolean lost;

    /** Whether the node has been known to run a supervisor. Before that, it can have had no subscriber that relied on this one. */
    boolean met;

    void learn(Frame frame) {
        Map<String, Long> known = frame.opens() || wanted == null ? new HashMap<>() : wanted;
        frame.subscriptions()
                .forEach((key, number) -> known.compute(key, (same, old) -> number == Frame.NONE ? null : number));
        wanted = known;
        met = true;
    }

    /** The node has closed its supervisor. */
    void forget() {
        clear(false);
        wanted = new HashMap<>();
        lost = false;
    }

    boolean mayHaveSubscribers() {
        return wanted == null || !wanted.isEmpty();
    }

    /**
     * Returns whether the message waits now.
     *
     * @param open false while no frame can be sent
     */
    boolean offer(TopicMessage message, boolean open, long limit) {
        Long backlog = wanted == null ? Long.valueOf(Frame.NONE) : wanted.get(message.key);
        if (backlog == null || !open) {
            leftOut = true;
            lost |= backlog != null && met;
            return false;
        }
        if (bytes > limit + bytesOfMarks) {
            shed(limit / 2);
        }
        add(new Frame.Addressed(message, backlog));
        return true;
    }

    private void add(Frame.Addressed addressed) {
        queue.add(addressed);
        addressed.message().leavesForNode();
        bytes += addressed.message().size();
    }

    /** Replaces the messages of the topics that have the most by one mark each, so that a flood harms only its own subscribers. */
    private void shed(long target) {
        Map<String, Long> sizes = new HashMap<>();
        queue.forEach(each -> sizes.merge(each.message().key, each.message().size(), Long::sum));
        List<Map.Entry<String, Long>> largestFirst = new ArrayList<>(sizes.entrySet());
        largestFirst.sort(Map.Entry.<String, Long>comparingByValue().reversed());
        Map<String, Long> dropped = new HashMap<>();
        for (int i = 0; i < largestFirst.size() && bytes > target; i++) {
            dropped.put(largestFirst.get(i).getKey(), Frame.NONE);
            bytes -= largestFirst.get(i).getValue();
        }
        queue.stream().filter(each -> dropped.containsKey(each.message().key)).forEach(each -> {
            dropped.put(each.message().key, each.backlog());
            each.message().endedForNode();
        });
        queue.removeIf(each -> dropped.containsKey(each.message().key));
        long withoutMarks = bytes;
        dropped.forEach(this::mark);
        bytesOfMarks = bytes - withoutMarks;
    }

    /** Puts a mark behind the messages of a publisher, which wait here or are under way. */
    void markLate(PublishingInstance publisher, List<Frame.Addressed> underWay) {
        Map<String, Long> late = new HashMap<>();
        Stream.concat(underWay.stream(), queue.stream())
                .filter(each -> publisher.equals(each.message().publisher))
                .forEach(each -> late.put(each.message().key, each.backlog()));
        late.forEach(this::mark);
    }

    private void mark(String key, long backlog) {
        add(new Frame.Addressed(new TopicMessage(key, Gap.OVERFLOW), backlog));
    }

    List<Frame.Addressed> takeFrame() {
        List<Frame.Addressed> taken = new ArrayList<>();
        for (long length = 0; length < FRAME_BYTES && !queue.isEmpty(); ) {
            Frame.Addressed next = queue.remove();
            taken.add(next);
            length += next.length();
            bytes -= next.message().size();
        }
        bytesOfMarks = Math.min(bytesOfMarks, bytes);
        return taken;
    }

    /** @param lostBefore whether the frame that has failed had messages, or told of their loss */
    void clear(boolean lostBefore) {
        if (lostBefore || !queue.isEmpty()) {
            leftOut = true;
            lost |= met;
        }
        queue.forEach(each -> each.message().endedForNode());
        queue = new ArrayDeque<>();
        bytes = 0;
        bytesOfMarks = 0;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    long bytes() {
        return bytes;
    }
}
