package io.github.distributedsupervisor.internal.delivery;

import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.bridge.StoredMessage;
import io.github.distributedsupervisor.internal.calls.Channels;
import io.github.distributedsupervisor.internal.calls.content.MessageContent;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.cluster.NodeContext;
import io.github.distributedsupervisor.internal.records.RecordLookup;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.internal.support.Timer;
import io.github.distributedsupervisor.spi.MessageCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * Tells receivers to read their durable messages. Such a hint holds a place of the {@link FairShareGate} until its receiver has worked
 * through one batch, so only a few children of each type wake at once. Hints may be lost. Any thread; no method blocks.
 */
public final class MessageDispatcher {

    private static final Logger LOG = LogText.logger(MessageDispatcher.class);

    /** While so many receivers of a type wait, only the sweeps add more, so that busy receivers do not keep others out. */
    static final int LONG_QUEUE = 500;

    private static final long HINT_NANOS = TimeUnit.SECONDS.toNanos(30);

    /** After this time, a receiver may be out of reach. */
    private static final long ANSWER_MILLIS = 2_000;

    /** After this time, the start of a receiver may have failed. */
    private static final long START_MILLIS = 250;

    /** After this time, a read of the map may wait for a node that has fallen silent. */
    private static final long MAP_MILLIS = 500;

    private final MessageParts parts;
    private final NodeContext context;
    private final Channels channels;
    private final Undelivered undelivered;
    private final FairShareGate places;

    /** Guarded by this object. */
    private final Map<String, Hint> open = new HashMap<>();

    private final class Hint {
        final String receiver;
        final Ticket place;
        volatile Timer.Task watch = () -> {};
        volatile Timer.Task watchOfStart = () -> {};
        volatile boolean closed;

        /** Whether a message was committed after it was sent. */
        volatile boolean again;

        /** The messages that were there when the receiver was not found. They are given up if it stays missing. */
        List<StoredMessage> doubtful = List.of();

        Hint(String receiver) {
            this.receiver = receiver;
            this.place = places.ticket(Group.ofTurns(MessageTable.typeOf(receiver)), granted -> begin(this, false));
        }
    }

    MessageDispatcher(MessageParts parts, Channels channels, Undelivered undelivered) {
        this.parts = parts;
        this.context = parts.context();
        this.channels = channels;
        this.undelivered = undelivered;
        this.places = new FairShareGate(
                FairSharePolicy.ofReceivers(context.settings(), parts.table().policies()));
    }

    /** @param creates whether the message may create its receiver */
    void committed(String receiver, boolean creates) {
        String type = MessageTable.typeOf(receiver);
        if (waiting(type) < LONG_QUEUE) {
            add(new Hint(receiver), true, creates);
        }
    }

    /** A sweep has found a due message. */
    void found(String receiver) {
        add(new Hint(receiver), false, false);
    }

    /** For a receiver that is awake on this node, and should not wait behind the backlog of its type. */
    void hurry(String receiver) {
        send(new Hint(receiver), false);
    }

    int waiting(String type) {
        return places.waiting(Group.ofTurns(type));
    }

    private void add(Hint hint, boolean isNew, boolean creates) {
        if (context.directory().isStoppedAlone()) {
            return; // the first sweep of a node that runs finds the message
        }
        if (!context.leases().isAdmitted()
                && context.leases().shortLeases().arePermitted()
                && !context.directory().knowsActiveNode()
                && !channels.isHere(hint.receiver)) {
            return; // a standby takes nothing for a message, so the sweep of an active node finds it
        }
        synchronized (this) {
            Hint earlier = open.putIfAbsent(hint.receiver, hint);
            if (earlier != null) {
                if (isNew) {
                    earlier.again = true;
                }
                return;
            }
        }
        if (hint.place.acquire()) {
            begin(hint, creates);
        }
    }

    /** A hint creates a child only for a message that was just committed or read, because an older one may have ended its receiver. */
    private void begin(Hint hint, boolean creates) {
        hint.again = false;
        watch(hint);
        watchStart(hint, context.time().epochMillis(), START_MILLIS);
        if (creates && !channels.hasRoute(hint.receiver) && !mapMayHang()) {
            CompletableFuture<Boolean> isAwake = CompletableFuture.completedFuture(hint.receiver)
                    .thenComposeAsync(context.lookup()::isKnownAwake, Runnable::run);
            var unused = context.threads()
                    .timer()
                    .limit(isAwake, MAP_MILLIS)
                    .whenCompleteAsync((awake, failure) -> send(hint, Boolean.FALSE.equals(awake)), parts.blocking());
        } else {
            send(hint, false);
        }
    }

    private boolean mapMayHang() {
        return context.leases().shortLeases().mapMayHang();
    }

    /** A late answer loses its place if this node could run another receiver. Otherwise the hosts are probably just busy. */
    private void watch(Hint hint) {
        hint.watch = context.threads().timer().after(ANSWER_MILLIS, () -> {
            String type = MessageTable.typeOf(hint.receiver);
            if (parts.host().receivers.hasRoom(type)
                    && context.directory()
                            .view()
                            .nodesFor(type)
                            .contains(context.directory().self())) {
                hint.place.release();
            } else if (hint.place.isGranted()) {
                watch(hint);
            }
        });
    }

    /** A receiver that cannot start loses its place, so that it does not hold up the others of its type. */
    private void watchStart(Hint hint, long since, long afterMillis) {
        hint.watchOfStart = context.threads().timer().after(afterMillis, () -> {
            RecordLookup records = context.lookup();
            var unused = (mapMayHang() ? records.readRow(hint.receiver) : records.hint(hint.receiver))
                    .whenCompleteAsync(
                            (record, failure) -> {
                                if (hint.closed) {
                                    return;
                                }
                                if (record != null && undelivered.failsToStart(record, since)) {
                                    hint.place.release();
                                } else {
                                    watchStart(hint, since, ANSWER_MILLIS);
                                }
                            },
                            parts.blocking());
        });
    }

    /** It is a call, so a child that cannot receive durable messages refuses it as an unknown method. */
    private void send(Hint hint, boolean creates) {
        try {
            MessageCodec codec = parts.types().codec();
            Payload call = Payload.ofCall(new Object[] {MessageContent.HINT}, codec);
            channels.invoke(
                    hint.receiver,
                    channels.isHere(hint.receiver) ? call : call.encoded(codec),
                    creates,
                    context.time().nanos() + HINT_NANOS,
                    Map.of(
                            MessageContent.HINT,
                            creates && parts.types().startsOnDemand(hint.receiver) ? MessageContent.CREATES : ""),
                    (reply, failure) -> {
                        if (failure != null || reply instanceof Reply.Failed || reply instanceof Reply.Invalid) {
                            parts.blocking().after(0, () -> failed(hint, reply, failure));
                        } else {
                            close(hint, reply instanceof Reply.Answer || reply instanceof Reply.Lost);
                        }
                    });
        } catch (RuntimeException e) {
            LOG.debug("cannot hint child '{}', which a sweep repeats", hint.receiver, e);
            parts.blocking().after(0, () -> close(hint, false));
        }
    }

    /** Blocks. */
    private void failed(Hint hint, @Nullable Reply reply, @Nullable RuntimeException failure) {
        hint.doubtful = undelivered.after(hint.receiver, hint.doubtful, reply, failure);
        if (hint.doubtful.isEmpty()) {
            close(hint, false);
        } else {
            send(hint, Undelivered.mayCreate(hint.doubtful.get(0)));
        }
    }

    /** A receiver with more messages goes to the end of the queue. */
    private void close(Hint hint, boolean more) {
        synchronized (this) {
            open.remove(hint.receiver, hint);
        }
        hint.closed = true;
        hint.watch.cancel();
        hint.watchOfStart.cancel();
        hint.place.release();
        if (more || hint.again) {
            committed(hint.receiver, false);
        }
    }
}
