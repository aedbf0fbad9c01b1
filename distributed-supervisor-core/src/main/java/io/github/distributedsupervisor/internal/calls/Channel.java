package io.github.distributedsupervisor.internal.calls;

import io.github.distributedsupervisor.exception.SupervisorException;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.ShortLeases;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sends all messages of this node to one child, in order. Many messages are sent before the first reply arrives. When
 * one is refused, the channel waits for the replies to all the others. Then it puts the refused messages back at the
 * front, looks for the child again and starts a new session. This is a go-back-N protocol that resends
 * only messages that were certainly not executed, and calls that take effect once.
 */
final class Channel {

    private static final int WINDOW = 1_024;
    private static final long IDLE_NANOS = 10_000_000_000L;
    /** A message that was not refused within this time is in the mailbox. */
    private static final long REFUSAL_NANOS = 1_000_000_000L;

    /** After this time without a reply, the node is pinged. */
    private static final long SLOW_NANOS = 250_000_000L;

    private static final Reply.Lost GONE = new Reply.Lost("its node does not answer");

    private final String name;
    private final ChannelRoute route;
    private final Channels channels;
    private final ReentrantLock lock = new ReentrantLock();
    private final ArrayDeque<Pending> waiting = new ArrayDeque<>();
    /** Sent, oldest first. Replies arrive in almost the same order, so a message is found near the head. */
    private final ArrayDeque<Pending> underWay = new ArrayDeque<>();

    private final SharedSpace.Part space;
    private final List<Pending> refused = new ArrayList<>();
    private @Nullable LeftMessages left;
    private boolean recovering;

    /** Whether the node has said in this session that the child is not there. */
    private boolean isReturning;

    /** The stamp of the registration for which this session has begun; 0 for a child. */
    private long registration;

    /** The numbers of the open calls that take effect once; null before the first. */
    private @Nullable NavigableSet<Long> open;

    private long arrivals;
    private boolean flushing;
    private boolean full;
    private boolean retired;
    /** Whether {@link Channels} checks the deadlines of this channel. */
    private boolean watched;

    private long session;
    private long nextSequence;
    private long sent;
    /** The number of the last message that the child has taken. Earlier ones cannot be refused any more. */
    private long taken;

    private long usedNanos;
    /** Whether the child has taken a message, or was being handed off, since the last check of the deadlines. */
    private boolean reached;
    /** When the child was last known to be working through the messages of this channel. */
    private long reachedNanos;
    /** When the child last answered, or the oldest of an unbroken series of messages began to wait. */
    private volatile long progressNanos;

    Channel(String name, Channels channels) {
        this.name = name;
        this.route = new ChannelRoute(name, channels, this::found, this::pingEnded);
        this.channels = channels;
        this.reachedNanos = channels.time.nanos();
        this.session = channels.nextSession();
        this.space = channels.capacity().space().part();
    }

    /** Accepts a message. Returns false when this channel has been retired; the caller must then use a new one. */
    boolean send(Pending pending) {
        lock.lock();
        try {
            if (channels.isClosed()) {
                throw ChannelFailures.closed(name);
            }
            if (retired) {
                return false;
            }
            if (waiting.size() + underWay.size() + refused.size() + (left == null ? 0 : left.size())
                    >= channels.capacity().perChild()) {
                throw ChannelFailures.tooMany(name, channels.capacity().perChild());
            }
            if (!watched) {
                progressNanos = channels.time.nanos();
                channels.watch(this);
                watched = true;
            }
            if (!space.reserve(pending.size())) {
                throw ChannelFailures.noSpace(name, pending, channels.capacity().space());
            }
            if (pending.repeatable != null) {
                open = open == null ? new ConcurrentSkipListSet<>() : open;
                pending.repeatable.open(channels.callNumbers.incrementAndGet(), open);
            }
            if (pending.blocks == Pending.Blocks.REQUEST) {
                pending.queuedNanos = channels.time.nanos();
            }
            channels.requests.countWaiting(pending, 1);
            pending.arrival = ++arrivals;
            waiting.add(pending);
            route.messageArrived();
            flush();
            if (!pending.delivered && !pending.isDone() && pending.kind.isAnswered()) {
                pending.queued = true;
                pending.queuedNanos = channels.time.nanos();
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Frees what the message has used before it tells the sender, who may send the next one at once. */
    private void finish(Pending pending, @Nullable Reply reply, @Nullable RuntimeException failure) {
        if (pending.markDone()) {
            space.release(pending.size());
            channels.requests.countWaiting(pending, -1);
            channels.finish(pending, reply, failure);
        }
    }

    /**
     * Sends the messages that can be sent now. The caller holds the lock. Replies can arrive while this runs, even on
     * the same thread.
     */
    private void flush() {
        if (flushing) {
            return;
        }
        flushing = true;
        try {
            leaveEndedRegistration();
            while (settle() && !waiting.isEmpty() && underWay.size() < WINDOW && !route.isSearching()) {
                if (left != null && left.keeps(waiting.element())) {
                    waiting.remove();
                } else if (route.find(waiting)) {
                    if (isHeldBack(waiting.element()) || route.awaitsPing(waiting.element())) {
                        return; // until the next reply or check of the deadlines
                    }
                    transmit(waiting.remove());
                }
            }
        } finally {
            flushing = false;
        }
    }

    /**
     * Returns whether new messages may be sent. After a refusal this is possible when no other can follow; the
     * refused messages are then put back into the queue.
     */
    private boolean settle() {
        if (!recovering) {
            return true;
        }
        if (!underWay.isEmpty() && underWay.getLast().number > taken) {
            return false;
        }
        refused.sort(Comparator.comparingLong(pending -> pending.sequence));
        for (int i = refused.size() - 1; i >= 0; i--) {
            waiting.addFirst(refused.get(i));
        }
        refused.clear();
        releaseLeft();
        recovering = false;
        isReturning = false;
        session = channels.nextSession();
        nextSequence = 0;
        route.forget();
        return true;
    }

    private boolean isHeldBack(Pending next) {
        return channels.requests.holdsBack(
                next, name, !underWay.isEmpty(), Objects.requireNonNull(route.node()), channels.whereabouts);
    }

    private void pingEnded(ShortLeases.Line line) {
        lock.lock();
        try {
            route.probe().pingEnded(line, this::flush);
        } finally {
            lock.unlock();
        }
    }

    /** Goes on without the node of the route if the child can be had elsewhere, and passes on the notifications that it has. */
    private void leaveIfGone(long nowNanos, List<Pending> notifications) {
        Pending oldest = underWay.peek();
        if (!route.mayBeLeased || (oldest == null && waiting.isEmpty())) {
            return;
        }
        boolean slow = oldest != null && nowNanos - oldest.sentNanos > SLOW_NANOS;
        boolean gone = route.findsGone(slow);
        // a host that returns calls while a long turn runs may have lost its lease
        if (!gone && !(slow && isReturning)) {
            return;
        }
        for (Pending pending = underWay.poll(); pending != null; pending = underWay.poll()) {
            if (!gone || !pending.isHarmlessTwice()) {
                left = left == null ? new LeftMessages() : left;
                left.add(pending);
                continue;
            }
            channels.requests.countSent(pending, -1);
            pending.number = 0; // a late reply must not be taken for that to its next attempt
            if (prepareRepetition(pending, GONE)) {
                pending.delivered = false;
                refused.add(pending);
            } else {
                notifications.add(pending);
            }
        }
        recovering = true;
    }

    /** Goes on without the node of a registration that has ended. That node may be dead, and would hold up the calls to a successor. */
    private void leaveEndedRegistration() {
        if (registration == 0 || registration == channels.whereabouts.registrationOf(name)) {
            return;
        }
        registration = 0;
        recovering = true;
        while (!underWay.isEmpty() && underWay.getLast().number > taken) {
            left = left == null ? new LeftMessages() : left;
            left.add(underWay.removeLast());
        }
    }

    /** Returns whether a message whose answer is lost is a call that takes effect once. */
    private boolean prepareRepetition(Pending pending, Reply.Lost lost) {
        if (pending.repeatable == null) {
            return false;
        }
        pending.repeatable.failed(lost, channels.time.nanos() - pending.sentNanos);
        reached = true; // the casts behind it must not expire while it is retried
        pending.looksForReceiptFirst();
        return true;
    }

    /** Lets the messages go on that have waited behind those at a former host. */
    private void releaseLeft() {
        LeftMessages messages = left;
        if (messages != null) {
            List<Pending> all = messages.takeFree();
            all.addAll(waiting); // among them may be earlier ones that the former host has returned
            all.sort(Comparator.comparingLong(pending -> pending.arrival));
            waiting.clear();
            waiting.addAll(all);
            left = messages.size() == 0 ? null : messages;
        }
    }

    boolean hasRoute() {
        return route.node() != null;
    }

    private void found(Whereabouts.@Nullable Found found, @Nullable Throwable failure) {
        List<Pending> unreachable = new ArrayList<>();
        lock.lock();
        try {
            route.found(found, waiting, unreachable);
            if (route.node() != null && !waiting.isEmpty()) {
                channels.foundAfterWaitSince(progressNanos);
            }
            flush();
        } finally {
            lock.unlock();
            for (Pending pending : unreachable) {
                if (pending.repeatable != null && found != null) {
                    pending.repeatable.remains = found.remains();
                    pending.repeatable.foundNoChild = !found.exists();
                }
                Reply answer = found != null && pending.creates ? found.answer() : null;
                finish(pending, answer, answer == null ? ChannelFailures.unreachable(name, found) : null);
            }
        }
        if (found != null && found.waitMillis() > 0) {
            refuseHopeless(found);
        }
    }

    private void transmit(Pending pending) {
        if (pending.isDone()) {
            return;
        }
        if (pending.repeatable != null && pending.repeatable.givesUp(pending.deadlineNanos - channels.time.nanos())) {
            finish(pending, null, ChannelFailures.notBegun(name));
            return;
        }
        if (nextSequence == 0) {
            registration = channels.whereabouts.registrationOf(name);
        }
        pending.sequence = nextSequence++;
        long number = ++sent;
        pending.number = number;
        pending.delivered = true;
        underWay.add(pending);
        channels.requests.countSent(pending, 1);
        pending.sentNanos = channels.time.nanos();
        ShortLeases.Line line = route.line();
        // only the first message of a session can enter the mailbox of a later claim
        long sentAt = line != null && pending.sequence == 0 ? channels.time.epochMillis() : 0;
        Envelope envelope = pending.envelope(route.storedName(), channels.self.get(), session, sentAt);
        try {
            channels.wire.transmit(Objects.requireNonNull(route.node()), envelope, reply -> {
                if (line != null && !(reply instanceof Reply.Lost || reply instanceof Reply.Refused)) {
                    line.heard();
                }
                replied(pending, number, reply);
            });
        } catch (RuntimeException e) {
            // this message cannot be sent, which leaves a gap in the sequence, so a new session is needed
            endTransmission(pending);
            recovering = true;
            SupervisorException failure = e instanceof SupervisorException known
                    ? known
                    : new SupervisorException("cannot send to child '" + name + "'", e);
            finish(pending, null, failure);
        }
    }

    private boolean endTransmission(Pending pending) {
        boolean wasUnderWay = underWay.remove(pending);
        if (wasUnderWay) {
            channels.requests.countSent(pending, -1);
        }
        return wasUnderWay;
    }

    private void replied(Pending pending, long number, Reply reply) {
        boolean known = false;
        boolean toBeRepeated = false;
        boolean late = reply instanceof Reply.Refused refusal && refusal.reason() == Reply.Reason.LATE;
        lock.lock();
        try {
            if (number == pending.number && left != null && left.remove(pending)) {
                known = true;
                toBeRepeated = reply instanceof Reply.Lost lost
                        ? prepareRepetition(pending, lost)
                        : reply instanceof Reply.Refused && !late;
                channels.requests.countSent(pending, -1);
                if (toBeRepeated) {
                    pending.delivered = false;
                    left.refused(pending);
                }
                releaseLeft();
            } else if (number == pending.number) {
                known = endTransmission(pending);
                toBeRepeated = learnFrom(pending, reply, late) && known;
                if (toBeRepeated) {
                    pending.delivered = false;
                    refused.add(pending);
                }
            }
            flush();
        } finally {
            lock.unlock();
            if (!known) {
                channels.countLateReply(); // its deadline has passed, although the sender may not have been told yet
            } else if (late) {
                finish(pending, null, ChannelFailures.notBegun(name));
            } else if (!toBeRepeated) {
                finish(pending, reply, null);
            }
        }
    }

    /** Returns whether the message is to be sent again. */
    private boolean learnFrom(Pending pending, Reply reply, boolean late) {
        boolean first = !recovering;
        if (late) {
            full = false; // the child has not taken it, and earlier messages may still wait
            return false;
        }
        if (reply instanceof Reply.Refused refusal) {
            recovering = true;
            learnFrom(refusal, first);
            return true;
        }
        if (reply instanceof Reply.Lost lost) {
            recovering = true;
            route.pauseLonger();
            return prepareRepetition(pending, lost);
        }
        route.accepted();
        full = false;
        reached = true;
        if (!(reply instanceof Reply.Invalid || reply instanceof Reply.TooLarge)) {
            taken = Math.max(taken, pending.number);
        }
        return false;
    }

    private void learnFrom(Reply.Refused refusal, boolean first) {
        isReturning |= refusal.reason() == Reply.Reason.NOT_HERE;
        if (refusal.reason() != Reply.Reason.OUT_OF_ORDER) {
            full = refusal.reason() == Reply.Reason.FULL;
        }
        if (refusal.betterNode() != null) {
            route.referTo(refusal.betterNode());
            reached = true;
        } else if (first && refusal.reason() != Reply.Reason.OUT_OF_ORDER) {
            route.pauseLonger(); // only once for all messages that were sent together
        }
    }

    /** Looks for the child again before the next message, because it is no longer on this node. */
    void avoid(String node) {
        lock.lock();
        try {
            if (node.equals(route.node())) {
                recovering = true;
                flush();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Fails all messages whose deadline has passed. Returns false when no message is left that must be checked again. */
    boolean expire(long nowNanos) {
        List<Pending> expired = new ArrayList<>();
        List<Pending> notifications = new ArrayList<>(0);
        lock.lock();
        try {
            usedNanos = nowNanos; // a tick follows each message, so sending needs no clock for this
            if (reached) {
                progressNanos = nowNanos;
            }
            Pending oldest = underWay.peek();
            if (reached || (oldest != null && nowNanos - oldest.sentNanos > REFUSAL_NANOS)) {
                reached = false;
                reachedNanos = nowNanos;
            }
            boolean unreachable = nowNanos - reachedNanos >= Pending.CAST_NANOS;
            Pending.takeExpired(waiting.iterator(), nowNanos, unreachable, expired);
            Pending.takeExpired(refused.iterator(), nowNanos, unreachable, expired);
            Pending.takeExpired(underWay.iterator(), nowNanos, false, expired);
            if (left != null) {
                left.takeExpired(nowNanos, expired);
                releaseLeft();
            }
            expired.stream().filter(each -> each.delivered).forEach(each -> channels.requests.countSent(each, -1));
            leaveIfGone(nowNanos, notifications);
            if (!expired.isEmpty()
                    || route.mayBeLeased
                    || registration != 0
                    || (!waiting.isEmpty() && waiting.element().isRefusableRequest())) {
                flush();
            }
            watched = !waiting.isEmpty() || !underWay.isEmpty() || !refused.isEmpty() || left != null;
            return watched;
        } finally {
            lock.unlock();
            finishLate(expired); // always, because they have been removed from all lists
            notifications.forEach(each -> finish(each, GONE, null));
        }
    }

    /** Whether the child outlasts a failure of its node, as long as the database answers. */
    boolean failsOverSoon() {
        return route.mayBeLeased;
    }

    /** Whether its child has no node yet, and nothing is known to keep it from getting one. */
    boolean awaitsNode() {
        lock.lock();
        try {
            return route.node() == null && route.isOnItsWay();
        } finally {
            lock.unlock();
        }
    }

    boolean isStalledSince(long nanos) {
        return progressNanos - nanos <= 0;
    }

    /** Whether unsent calls wait behind a request that is this old, however regularly the child answers. */
    boolean isBehindSince(long nanos) {
        lock.lock();
        try {
            return !waiting.isEmpty() && requests().anyMatch(pending -> pending.queuedNanos - nanos <= 0);
        } finally {
            lock.unlock();
        }
    }

    int waitingRequests() {
        lock.lock();
        try {
            return (int) requests().count();
        } finally {
            lock.unlock();
        }
    }

    private Stream<Pending> requests() {
        return Stream.of(waiting, refused, underWay)
                .flatMap(Collection::stream)
                .filter(pending -> pending.blocks == Pending.Blocks.REQUEST);
    }

    /** Fails at most this many unsent calls of requests. Returns how many. */
    int refuseRequests(int max) {
        return refuse(
                max,
                Pending::isRefusableRequest,
                () -> ChannelFailures.tooManyRequests(
                        name, route.node() == null ? route.delay() : null, channels.requests.limit()));
    }

    /** Fails the calls whose time ends before the child can have a node. */
    private void refuseHopeless(Whereabouts.Found found) {
        long earliest = channels.time.nanos() + TimeUnit.MILLISECONDS.toNanos(found.waitMillis());
        refuse(
                Integer.MAX_VALUE,
                pending -> pending.isRefusable() && pending.deadlineNanos - earliest < 0,
                () -> ChannelFailures.unavailable(name, found.delay()));
    }

    /** Fails unsent calls, the newest first. */
    private int refuse(int max, Predicate<Pending> which, Supplier<RuntimeException> failure) {
        List<Pending> chosen = new ArrayList<>();
        lock.lock();
        try {
            for (Iterator<Pending> each = waiting.descendingIterator(); each.hasNext() && chosen.size() < max; ) {
                Pending pending = each.next();
                if (which.test(pending)) {
                    each.remove();
                    chosen.add(pending);
                }
            }
            flush();
        } finally {
            lock.unlock();
            chosen.forEach(pending -> finish(pending, null, failure.get()));
        }
        return chosen.size();
    }

    boolean hasUnsentCasts() {
        lock.lock();
        try {
            long now = channels.time.nanos();
            Stream<Pending> usual = Stream.of(waiting, refused, underWay).flatMap(Collection::stream);
            return Stream.concat(usual, left == null ? Stream.empty() : left.all())
                    .anyMatch(pending -> !pending.kind.isAnswered()
                            && (!pending.delivered || now - pending.sentNanos < REFUSAL_NANOS));
        } finally {
            lock.unlock();
        }
    }

    /** Returns whether the channel has been idle for long. Then it accepts no more messages. */
    boolean retireIfIdle(long nowNanos) {
        lock.lock();
        try {
            retired = !watched && !route.isSearching() && nowNanos - usedNanos > IDLE_NANOS;
            return retired;
        } finally {
            lock.unlock();
        }
    }

    /** Fails all messages, because the supervisor is closed. */
    void close() {
        List<Pending> ended = new ArrayList<>();
        lock.lock();
        try {
            ended.addAll(waiting);
            ended.addAll(refused);
            ended.addAll(underWay);
            if (left != null) {
                left.all().forEach(ended::add);
                left = null;
            }
            waiting.clear();
            refused.clear();
            underWay.clear();
        } finally {
            lock.unlock();
        }
        for (Pending pending : ended) {
            finish(pending, null, ChannelFailures.cutShort(name, pending));
        }
    }

    private void finishLate(List<Pending> all) {
        all.forEach(
                pending -> finish(pending, null, ChannelFailures.late(name, pending, full, route.causeOfTimeout())));
    }
}
