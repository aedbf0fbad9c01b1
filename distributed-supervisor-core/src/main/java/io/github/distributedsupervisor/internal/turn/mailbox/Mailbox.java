package io.github.distributedsupervisor.internal.turn.mailbox;

import io.github.distributedsupervisor.internal.bridge.ChildMailbox;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Rejection;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.SharedSpace;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The queue of messages for a child on this node. It survives crashes of the child, and is sealed when the child leaves
 * the node. It accepts the messages of each sender only in the order of their sequence numbers.
 */
public final class Mailbox {

    /** A call with less time left ends the pause of a reentrant child. */
    private static final long IMPATIENT_MILLIS = 3_000;

    /** Kept here, because a rollback replaces the instance. */
    public final CallDurations durations = new CallDurations();

    private final ArrayDeque<Delivery> queue = new ArrayDeque<>(1);
    private final Map<String, Position> senders = new HashMap<>(2);
    private final int capacity;
    private final SharedSpace.Part space;
    private final @Nullable MailboxAlarm alarm;
    private Map<Object, Object> kept = Map.of();
    private Door door = Door.OPEN;
    private Reply.Refused refusal = Reply.Refused.NOT_HERE;
    private volatile @Nullable Delivery takenCall;

    /** The children whose call was refused since the last poll. Two that wait for each other are refused together. */
    private List<String> lateCallers = List.of();

    private volatile Runnable consumer = () -> {};

    private enum Door {
        OPEN,
        /** A reentrant child is to be handed off, and handles messages until then. */
        LEAVING,
        /** Like {@link #LEAVING}, but messages wait in the queue, so that the open answers can end. */
        PAUSED,
        SEALED
    }

    /** The session and sequence number that the next message of a sender must have. */
    private static final class Position {
        long session;
        long sequence;
    }

    /** Without a limit on memory or on the wait of a call. */
    public Mailbox(int capacity) {
        this(capacity, SharedSpace.ENDLESS, null);
    }

    /**
     * @param space the memory for messages, shared with the other mailboxes of the node
     */
    public Mailbox(int capacity, SharedSpace space, @Nullable MailboxAlarm alarm) {
        this.alarm = alarm;
        this.capacity = capacity;
        this.space = space.part();
    }

    /** Sets the action that runs after each new message. */
    public void setConsumer(Runnable newConsumer) {
        consumer = newConsumer;
    }

    /** Accepts a message, or replies with the reason for a refusal. Never blocks for long. */
    public void offer(Delivery delivery) {
        Reply refused = accept(delivery);
        if (refused == null) {
            consumer.run();
        } else {
            delivery.reply(refused);
        }
    }

    /** Adds a message to the queue, or returns the reason for a refusal. */
    private synchronized @Nullable Reply accept(Delivery delivery) {
        Envelope envelope = delivery.envelope();
        if (door == Door.PAUSED && isImpatient(delivery)) {
            door = Door.LEAVING;
        }
        if (!isOpen()) {
            return refusal;
        }
        if (delivery.task() != null) { // tasks have no sender, and their order is that of their arrival
            return add(delivery) ? null : Reply.Refused.FULL;
        }
        Position expected = senders.computeIfAbsent(envelope.sender(), sender -> new Position());
        boolean next = envelope.session() == expected.session
                ? envelope.sequence() == expected.sequence
                : envelope.session() > expected.session && envelope.sequence() == 0;
        if (!next) {
            return Reply.Refused.OUT_OF_ORDER;
        }
        if (!add(delivery)) {
            return Reply.Refused.FULL;
        }
        expected.session = envelope.session();
        expected.sequence = envelope.sequence() + 1;
        watch(delivery);
        return null;
    }

    private boolean add(Delivery delivery) {
        return queue.size() < capacity && space.reserve(delivery.envelope().size()) && queue.add(delivery);
    }

    /** Removes the data of a sender that has left the cluster. Its id is never used again. */
    public synchronized void forget(String sender) {
        senders.remove(sender);
    }

    public synchronized @Nullable Delivery poll() {
        if (door == Door.PAUSED) {
            return null;
        }
        lateCallers = List.of();
        Delivery next = queue.poll();
        if (next != null) {
            release(next);
        }
        boolean call = next != null && next.envelope().kind().isAnswered();
        takenCall = call ? next.once() : null;
        return call ? takenCall : next;
    }

    /** Makes a polled message the next one again. */
    public void putBack(Delivery delivery) {
        Reply refused;
        synchronized (this) {
            refused = isOpen() ? null : refusal;
            if (refused == null) {
                takenCall = null;
                retain(delivery);
                queue.addFirst(delivery);
                watch(delivery);
            }
        }
        if (refused != null) {
            delivery.reply(refused);
        }
    }

    /** Takes all calls that wait, except those that a receipt may answer. The result gives them the same reply. */
    public Consumer<Reply> takeCalls(boolean hasReceipts) {
        return take(each -> each.hasCaller() && !(hasReceipts && each.envelope().kind() == Envelope.Kind.INVOKE_ONCE));
    }

    /**
     * Fails all calls that wait or arrive until the next process starts, because the state cannot be read. A hint at
     * durable messages waits, because its sender would take the failure for a refusal of these messages.
     */
    public void failCalls(String why) {
        Reply reply = Reply.Failed.of(Rejection.UNREADABLE, why);
        consumer = () -> take(Delivery::canBeLate).accept(reply);
        consumer.run();
    }

    /**
     * Replies to the call that was polled last, unless it has been answered. The child may never answer it, and without
     * a reply its sender could not send messages to the next instance.
     */
    public void giveUpTakenCall(String why) {
        Delivery taken = takenCall;
        if (taken != null) {
            taken.reply(new Reply.Lost(why));
        }
    }

    /**
     * Keeps the order of a sender that is going to retry a call: takes its later messages, and accepts no more of that session. The
     * result refuses them, so that they are sent again behind that call.
     */
    public synchronized Runnable takeLaterThan(Envelope retried) {
        Position expected = senders.get(retried.sender());
        if (expected != null && expected.session == retried.session()) {
            expected.sequence = -1;
        }
        Consumer<Reply> later = take(each -> each.task() == null
                && each.envelope().sender().equals(retried.sender())
                && each.envelope().session() == retried.session());
        return () -> later.accept(Reply.Refused.OUT_OF_ORDER);
    }

    /** Refuses the messages that wait, and the rest of their sessions. Their senders look for the child again. */
    public void returnWaiting() {
        Consumer<Reply> waiting;
        synchronized (this) {
            senders.values().forEach(position -> position.sequence = -1);
            waiting = take(each -> each.task() == null);
        }
        waiting.accept(Reply.Refused.NOT_HERE);
    }

    /** See {@link ChildMailbox#keptAcrossRollbacks}. */
    public synchronized Object keep(Object key, Object first) {
        kept = kept.isEmpty() ? new HashMap<>(2) : kept;
        return Objects.requireNonNullElse(kept.putIfAbsent(key, first), first);
    }

    public synchronized void forgetKept() {
        kept = Map.of();
    }

    private void watch(Delivery delivery) {
        if (alarm != null && delivery.canBeLate()) {
            alarm.ringBy(delivery.lateAtNanos(), this::refuseLate);
        }
    }

    /** Refuses the calls whose time is nearly over, so that their callers learn that nothing was executed. */
    private void refuseLate(long nowNanos) {
        Consumer<Reply> late;
        synchronized (this) {
            Objects.requireNonNull(alarm).cancel();
            Predicate<Delivery> isLate = delivery -> delivery.canBeLate() && nowNanos - delivery.lateAtNanos() >= 0;
            lateCallers = queue.stream()
                    .filter(isLate)
                    .map(delivery -> delivery.envelope().callers())
                    .filter(callers -> !callers.isEmpty())
                    .findFirst()
                    .orElse(lateCallers);
            late = take(isLate);
            queue.forEach(this::watch);
        }
        late.accept(Reply.Refused.LATE);
    }

    /** Refuses the messages whose senders have stopped waiting, and frees their memory. */
    public void refuseExpired(long nowNanos) {
        take(delivery -> delivery.isExpired(nowNanos)).accept(Reply.Refused.NOT_HERE);
    }

    private Consumer<Reply> take(Predicate<Delivery> which) {
        List<Delivery> removed = new ArrayList<>();
        synchronized (this) {
            queue.removeIf(delivery -> which.test(delivery) && removed.add(delivery));
        }
        return reply -> removed.forEach(delivery -> {
            release(delivery);
            delivery.reply(reply);
        });
    }

    /** Counts the memory of a polled message until {@link #release}, because its answer comes later. */
    public void retain(Delivery delivery) {
        space.add(delivery.envelope().size());
    }

    public void release(Delivery delivery) {
        space.release(delivery.envelope().size());
    }

    /** Counts other memory that messages have caused; negative to free it. */
    void count(long bytes) {
        space.add(bytes);
    }

    boolean exceedsMemory() {
        return space.isExceeded();
    }

    public synchronized boolean isOpen() {
        return door != Door.SEALED;
    }

    /** Whether {@link #poll} would return a message. */
    public synchronized boolean hasNext() {
        return door != Door.PAUSED && !queue.isEmpty();
    }

    /** Whether a message has ever arrived. */
    public synchronized boolean wasUsed() {
        return !senders.isEmpty();
    }

    /** The number of waiting messages. */
    public synchronized int size() {
        return queue.size();
    }

    public int capacity() {
        return capacity;
    }

    /** How long the oldest message has been waiting; 0 when there is none. */
    public synchronized long waitingNanos(long nowNanos) {
        Delivery oldest = queue.peek();
        return oldest == null ? 0 : Math.max(0, nowNanos - oldest.arrivedAtNanos());
    }

    /** Refuses all waiting and all new messages, so that the senders look for the child on another node. */
    public void seal(@Nullable String betterNode) {
        Reply.Refused reply = new Reply.Refused(Reply.Reason.NOT_HERE, betterNode);
        List<Delivery> refused;
        synchronized (this) {
            door = Door.SEALED;
            refusal = reply;
            refused = List.copyOf(queue);
            refused.forEach(this::release);
            queue.clear();
            if (alarm != null) {
                alarm.cancel(); // it would keep the child in memory
            }
        }
        refused.forEach(delivery -> delivery.reply(reply));
    }

    /**
     * Like {@link #seal}, but only when the stop of the child begins. A node whose message is refused sends no other one
     * until its earlier calls are answered, and one of those may be a long poll.
     */
    public synchronized void sealAtStop(@Nullable String betterNode) {
        door = Door.LEAVING;
        refusal = new Reply.Refused(Reply.Reason.NOT_HERE, betterNode);
    }

    /** Carries out {@link #sealAtStop}. */
    public void stopBegins() {
        String betterNode;
        synchronized (this) {
            if (door == Door.OPEN || door == Door.SEALED) {
                return;
            }
            betterNode = refusal.betterNode();
        }
        seal(betterNode);
    }

    /** Keeps the messages of a child that is to be handed off in the queue, unless a caller has no time for that. */
    public synchronized void pause() {
        if (door == Door.LEAVING && queue.stream().noneMatch(Mailbox::isImpatient)) {
            door = Door.PAUSED;
        }
    }

    private static boolean isImpatient(Delivery delivery) {
        return delivery.envelope().remainingMillis() <= IMPATIENT_MILLIS;
    }

    public void endPause() {
        synchronized (this) {
            if (door == Door.PAUSED) {
                door = Door.LEAVING;
            }
        }
        consumer.run();
    }

    /** Whether a waiting call keeps the given child waiting. */
    public synchronized boolean hasCallFrom(String child) {
        return lateCallers.contains(child)
                || queue.stream()
                        .anyMatch(delivery -> delivery.envelope().callers().contains(child));
    }

    /** Accepts messages again, after a move was cancelled. */
    public void unseal() {
        boolean paused;
        synchronized (this) {
            paused = door == Door.PAUSED;
            door = Door.OPEN;
        }
        if (paused) {
            consumer.run();
        }
    }
}
