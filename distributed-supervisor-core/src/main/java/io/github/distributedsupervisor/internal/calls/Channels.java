package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.exception.MailboxFullException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.FatalError;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.support.Timer;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** The channels of this node: one for each child that has recently been sent a message. */
public final class Channels {

    private static final Logger LOG = LogText.logger(Channels.class);
    private static final long TICK_MILLIS = 20;
    private static final long RETIRE_MILLIS = 5_000;

    /** A check of the deadlines that is this late shows a pause of the process. */
    private static final long PAUSE_NANOS = 1_000_000_000L;

    private final ConcurrentMap<String, Channel> channels = new ConcurrentHashMap<>();
    /** The channels that had messages at the last tick, or have got one since. */
    private final Queue<Channel> watched = new ConcurrentLinkedQueue<>();

    private final AtomicLong sessions = new AtomicLong();
    final AtomicLong callNumbers = new AtomicLong();
    private final AtomicInteger inFlight = new AtomicInteger();
    private final LongAdder lateReplies = new LongAdder();
    final Supplier<String> self;
    final Whereabouts whereabouts;
    final RequestLimit requests;
    final Wire wire;
    final Time time;
    private final Timer timer;
    private final Capacity capacity;
    private final AtomicBoolean ticking = new AtomicBoolean();
    private volatile boolean closed;

    /** When the next check of the deadlines was planned. */
    private volatile long plannedNanos;

    /** Until then no request is refused, because a pause of this process has made all children look stalled. */
    private volatile long graceEndNanos;

    /** Until then, the children that wait for a node count as a queue that moves. */
    private volatile long queueMovesUntilNanos;

    /**
     * The limits for messages that wait or are being sent.
     *
     * @param perChild the number of messages for one child
     * @param inAll the number of messages for all children
     * @param space the memory for the messages
     */
    public record Capacity(int perChild, int inAll, SharedSpace space) {}

    /** Sends a message to a node, which may be this one. */
    public interface Wire {
        void transmit(String node, Envelope envelope, Consumer<Reply> replyTo);
    }

    public Channels(
            Supplier<String> self,
            Whereabouts whereabouts,
            Wire wire,
            Time time,
            Timer timer,
            Capacity capacity,
            RequestLimit requests) {
        this.requests = requests;
        this.self = self;
        this.whereabouts = whereabouts;
        this.wire = wire;
        this.time = time;
        this.timer = timer;
        this.capacity = capacity;
        this.graceEndNanos = time.nanos();
        this.queueMovesUntilNanos = graceEndNanos;
    }

    /** Starts to remove idle channels. */
    public void start() {

        timer.repeat(RETIRE_MILLIS, RETIRE_MILLIS, this::retireIdle);
    }

    /** Sends a message after all earlier ones to the same child. */
    void send(String name, Pending pending) {
        Objects.requireNonNull(name, "name");
        if (inFlight.incrementAndGet() > capacity.inAll()) {
            inFlight.decrementAndGet();
            throw new MailboxFullException("cannot send another message to child '" + name + "': " + capacity.inAll()
                    + " messages of this node are already under way; slow down, or raise"
                    + " distributed-supervisor.mailbox.max-in-flight");
        }
        try {
            while (!channel(name).send(pending)) {
                Thread.onSpinWait(); // the channel has just been retired and will be removed from the map at once
            }
        } catch (RuntimeException e) {
            inFlight.decrementAndGet();
            throw e;
        }
    }

    /**
     * Sends a method call of the library itself, for which no thread waits.
     *
     * @param creates whether it may start a child of an on-demand type
     */
    public void invoke(
            String name,
            Payload call,
            boolean creates,
            long deadlineNanos,
            Map<String, String> headers,
            BiConsumer<@Nullable Reply, @Nullable RuntimeException> result) {
        Pending pending = new Pending(Envelope.Kind.INVOKE, call, List.of(), deadlineNanos, headers, result);
        pending.creates = creates;
        pending.origin = Pending.LIBRARY;
        send(name, pending);
    }

    /** Whether this node has a mailbox for the child now. */
    public boolean isHere(String name) {
        return whereabouts.isHere(name);
    }

    /** Whether the child is on this node, or was found on another one a moment ago. */
    public boolean hasRoute(String name) {
        Channel channel = channels.get(name);
        return whereabouts.isHere(name) || (channel != null && channel.hasRoute());
    }

    private Channel channel(String name) {
        Channel present = channels.get(name);
        // the name is checked only when its channel is created
        return present != null
                ? present
                : channels.computeIfAbsent(ChildSpec.checkName(name), each -> new Channel(each, this));
    }

    /** Frees the place of a message that is done, and passes its result to the sender. */
    void finish(Pending pending, @Nullable Reply reply, @Nullable RuntimeException failure) {
        inFlight.decrementAndGet();
        try {
            pending.tellSender(reply, failure);
        } catch (Throwable e) {
            FatalError.survived(LOG, "passing a result to the sender of a message", e);
        }
    }

    void countLateReply() {
        lateReplies.increment();
    }

    /** The number of replies that arrived after their deadline and were dropped. */
    public long lateReplies() {
        return lateReplies.sum();
    }

    /** Looks for all children on a node again, because they are no longer there. */
    public void avoid(String node) {
        channels.values().forEach(channel -> channel.avoid(node));
    }

    void watch(Channel channel) {
        watched.add(channel);
        tickSoon();
    }

    /** Deadlines are checked only while messages wait, so that an idle node does not wake up for them. */
    private void tickSoon() {
        if (!watched.isEmpty() && !ticking.get() && ticking.compareAndSet(false, true)) {
            try {
                plannedNanos = time.nanos();
                later(TICK_MILLIS, this::tick);
            } catch (Throwable e) {
                ticking.set(false);
                FatalError.survived(LOG, "checking the deadlines of messages", e);
            }
        }
    }

    private void tick() {
        long now = time.nanos();
        if (now - plannedNanos > PAUSE_NANOS) {
            graceEndNanos = now + RequestLimit.STALL_NANOS;
        }
        Iterator<Channel> each = watched.iterator();
        // counted, because busy senders may add channels as fast as this loop removes them
        for (int left = watched.size(); left > 0 && each.hasNext(); left--) {
            try {
                if (!each.next().expire(now)) {
                    each.remove();
                }
            } catch (Throwable e) { // otherwise this task would not run again, and no call would ever time out
                FatalError.survived(LOG, "checking the deadlines of messages", e);
            }
        }
        try {
            refuseExcessRequests(now);
        } catch (Throwable e) {
            FatalError.survived(LOG, "limiting the requests that wait for children", e);
        }
        ticking.set(false);
        tickSoon();
    }

    /** Notes that a child has got its node. A child that has got it at once says nothing about those that wait. */
    void foundAfterWaitSince(long sinceNanos) {
        long now = time.nanos();
        if (now - sinceNanos >= RequestLimit.QUEUED_NANOS) {
            queueMovesUntilNanos = now + RequestLimit.STALL_NANOS;
        }
    }

    /** Refuses the unsent calls to stalled children that exceed the limit, beginning with the newest channel. */
    private void refuseExcessRequests(long now) {
        if (!requests.isExceeded() || now - graceEndNanos < 0) {
            return;
        }
        boolean failing = whereabouts.isFailing();
        boolean outage = whereabouts.databaseFails();
        boolean queueMoves = !failing && !outage && now - queueMovesUntilNanos < 0;
        List<Channel> stalled = watched.stream()
                .distinct()
                .filter(channel -> !(queueMoves && channel.awaitsNode()))
                .filter(channel -> channel.isStalledSince(
                                now - RequestLimit.stallNanos(channel.failsOverSoon() ? outage : failing))
                        || channel.isBehindSince(now - RequestLimit.STALL_NANOS))
                .toList();
        int excess = stalled.stream().mapToInt(Channel::waitingRequests).sum() - requests.limit();
        for (int i = stalled.size() - 1; i >= 0 && excess > 0; i--) {
            excess -= stalled.get(i).refuseRequests(excess);
        }
    }

    private void retireIdle() {
        tickSoon(); // in case the last attempt has failed
        long now = time.nanos();
        try {
            channels.values().removeIf(channel -> channel.retireIfIdle(now));
        } catch (Throwable e) {
            FatalError.survived(LOG, "removing idle channels", e);
        }
    }

    void later(long millis, Runnable action) {
        if (millis == 0) {
            action.run();
            return;
        }
        timer.after(millis, action);
    }

    /**
     * Fails all waiting messages and accepts no more, because the supervisor is closed and deadlines are no longer
     * checked.
     */
    public void close() {
        closed = true; // set first, because a channel that is being created now is not in the map yet
        channels.values().forEach(Channel::close);
    }

    boolean isClosed() {
        return closed;
    }

    /** Whether a cast of this node is not on its way to a mailbox yet. */
    public boolean hasUnsentCasts() {
        return channels.values().stream().anyMatch(Channel::hasUnsentCasts);
    }

    /**
     * A new session number. It is greater than those of an earlier supervisor on this member, because mailboxes may
     * still know them.
     */
    long nextSession() {
        long least = time.epochMillis() << 20;
        return sessions.updateAndGet(last -> Math.max(last + 1, least));
    }

    public Capacity capacity() {
        return capacity;
    }
}
