package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages for one node in batches. A message leaves at once unless two batches are without a response; then
 * it gathers with others. The {@link Inbox} keeps at most one batch waiting for replies, so a slow child never holds up
 * the other one. Replies come only in responses: while messages are open, a batch is always under way, and it fails
 * when the node is lost. Nothing is repeated. Any thread; nothing waits.
 */
public final class Outbox {

    /** A batch with so many bytes leaves at once, which bounds what gathers here. Each message counts 512 more. */
    static final long FULL_BYTES = 256 * 1024;

    /** A batch or its response may be lost without notice. After this time without a batch, another one is sent. */
    static final long TICK_MILLIS = 250;

    /** How long after its deadline a message stays open, so that a late reply can still be counted. */
    static final long GRACE_MILLIS = 60_000;

    private static final int UNANSWERED = 2;
    private static final int TICKS_BETWEEN_EXPIRIES = 40;

    private final long id;
    private final Line line;
    private final Time time;

    /** The messages without a reply, by number. Also those that gather. */
    private final Map<Long, Open> open = new HashMap<>();
    /** The numbers of the batches that have neither a response nor a failure yet. */
    private final Set<Long> underWay = new HashSet<>();

    private final Queue<Batch<Envelope>> ready = new ArrayDeque<>();
    private List<Envelope> gathered = new ArrayList<>();
    private long gatheredBytes;
    private long nextMessage;
    private long lastBatch;
    /** The highest batch that has ended. The inbox has responded to all earlier ones, or they are lost. */
    private long lastEnded;
    /** The highest batch that has failed. Its response may have had replies to it and to any earlier batch. */
    private long lastFailed;

    private Reply.Lost lost = new Reply.Lost("");
    private long lastBatchAtTick;
    private int ticks;
    private boolean ticking;
    /** The thread that passes batches to the line. There is only one, so they stay in order. */
    private @Nullable Thread sending;

    /** The connection to the node. */
    public interface Line {

        /** Sends a batch after the earlier ones. Tells how it ended exactly once, on any thread, and throws nothing. */
        void send(Batch<Envelope> batch, Consumer<List<NumberedReply>> responded, Consumer<Reply> failed);

        /** Runs an action after this time, and never in the call itself. */
        void later(long millis, Runnable action);
    }

    private record Open(long batch, long forgetAtMillis, Consumer<Reply> replyTo) {}

    private record Result(Consumer<Reply> replyTo, Reply reply) {}

    /** @param id differs from that of every other outbox in the cluster */
    public Outbox(long id, Line line, Time time) {
        this.id = id;
        this.line = line;
        this.time = time;
    }

    /** Sends a message after all earlier ones. Exactly one reply follows. */
    public void send(Envelope envelope, Consumer<Reply> replyTo) {
        long forgetAt = time.millis() + envelope.remainingMillis() + GRACE_MILLIS;
        boolean startsTicking;
        boolean sends;
        synchronized (this) {
            open.put(nextMessage++, new Open(lastBatch + 1, forgetAt, replyTo));
            gathered.add(envelope);
            gatheredBytes += Envelope.sizeOf(envelope.payload(), envelope.headers());
            if (gatheredBytes >= FULL_BYTES || lastBatch - lastEnded < UNANSWERED) {
                closeBatch();
            }
            startsTicking = !ticking;
            ticking = true;
            sends = beginsToSend();
        }
        if (sends) {
            sendReady();
        }
        if (startsTicking) {
            line.later(TICK_MILLIS, this::tick);
        }
    }

    private void closeBatch() {
        ready.add(new Batch<>(id, ++lastBatch, nextMessage - gathered.size(), gathered));
        underWay.add(lastBatch);
        gathered = new ArrayList<>();
        gatheredBytes = 0;
    }

    private boolean beginsToSend() {
        boolean begins = sending == null && !ready.isEmpty();
        if (begins) {
            sending = Thread.currentThread();
        }
        return begins;
    }

    private void sendReady() {
        for (Batch<Envelope> batch = nextReady(); batch != null; batch = nextReady()) {
            long number = batch.number();
            line.send(batch, replies -> ended(number, replies, null), failure -> ended(number, List.of(), failure));
        }
    }

    private synchronized @Nullable Batch<Envelope> nextReady() {
        Batch<Envelope> next = ready.poll();
        if (next == null) {
            sending = null;
        }
        return next;
    }

    private synchronized boolean isSending() {
        return Thread.currentThread().equals(sending);
    }

    /** @param failure the reply to the messages of this batch; null when it has got a response */
    private void ended(long batch, List<NumberedReply> replies, @Nullable Reply failure) {
        if (isSending()) { // this thread may hold the lock of one channel, and the replies take those of others
            line.later(0, () -> ended(batch, replies, failure));
            return;
        }
        List<Result> results = new ArrayList<>(replies.size());
        boolean sends;
        synchronized (this) {
            underWay.remove(batch);
            lastEnded = Math.max(lastEnded, batch);
            for (NumberedReply reply : replies) {
                Open message = open.remove(reply.message());
                if (message != null) {
                    results.add(new Result(message.replyTo(), reply.reply()));
                }
            }
            if (failure != null) {
                lastFailed = Math.max(lastFailed, batch);
                lost = failure instanceof Reply.Lost known ? known : new Reply.Lost("its node cannot be reached");
                end(message -> message.batch() == batch, failure, results);
            }
            if (batch <= lastFailed) { // a batch that is under way may still turn out not to have been executed
                end(message -> message.batch() <= lastFailed && !underWay.contains(message.batch()), lost, results);
            }
            boolean fetches = !open.isEmpty() && lastEnded == lastBatch && lastFailed < lastBatch;
            if (fetches || (!gathered.isEmpty() && lastBatch - lastEnded < UNANSWERED)) {
                closeBatch();
            }
            sends = beginsToSend();
        }
        finish(sends, results);
    }

    private void end(Predicate<Open> which, Reply reply, List<Result> results) {
        open.values().removeIf(message -> which.test(message) && results.add(new Result(message.replyTo(), reply)));
    }

    private void finish(boolean sends, List<Result> results) {
        if (sends) {
            sendReady();
        }
        for (Result result : results) {
            result.replyTo().accept(result.reply());
        }
    }

    private void tick() {
        List<Result> results = new ArrayList<>();
        boolean goesOn;
        boolean sends;
        synchronized (this) {
            if (!open.isEmpty() && lastBatch == lastBatchAtTick) {
                closeBatch();
            }
            lastBatchAtTick = lastBatch;
            if (++ticks % TICKS_BETWEEN_EXPIRIES == 0) {
                long now = time.millis();
                end(message -> message.forgetAtMillis() <= now, new Reply.Lost("no reply has come"), results);
            }
            ticking = !open.isEmpty();
            goesOn = ticking;
            sends = beginsToSend();
        }
        if (goesOn) {
            line.later(TICK_MILLIS, this::tick);
        }
        finish(sends, results);
    }
}
