package io.github.distributedsupervisor.test;

import io.github.distributedsupervisor.internal.bridge.TenantNames;
import io.github.distributedsupervisor.internal.calls.content.CallNumber;
import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.OnceMethod;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.turn.state.OnceCall;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages for a child that runs without a cluster, and repeats what a supervisor would: a message that
 * an instance has left in its mailbox, and a call with a receipt whose turn was set back.
 */
final class ProbedRepeats {

    /** In the place of a timeout. */
    private static final int MOST_ATTEMPTS = 10;

    private final ProbedWorld world;
    private final ProbedLife life;
    private final Map<String, OnceMethod> onceMethods;
    private final UUID sender = UUID.randomUUID();
    private final NavigableSet<Long> open = new TreeSet<>();
    private final Queue<Runnable> due = new ArrayDeque<>();
    private long count;

    ProbedRepeats(ProbedWorld world, ProbedLife life, Class<?> type) {
        this.world = world;
        this.life = life;
        this.onceMethods = OnceMethod.allOf(type);
    }

    /** @param once null when the call has no receipt */
    private record Sent(
            Envelope.Kind kind,
            Object message,
            Map<String, String> headers,
            @Nullable OnceMethod once) {}

    void send(Envelope.Kind kind, Object message, Map<String, String> headers, Consumer<Reply> replyTo) {
        OnceMethod once = onceMethodOf(kind, message);
        long number = count++;
        open.add(number);
        // a key needs no number, with which its receipt would last as long as this sender waits
        Map<String, String> all = once == null || once.keyIn((Object[]) message) != null
                ? headers
                : new CallNumber(sender, number, open.first(), once).addTo(headers);
        attempt(new Sent(kind, message, all, once), 1, reply -> {
            open.remove(number);
            replyTo.accept(reply);
        });
    }

    private @Nullable OnceMethod onceMethodOf(Envelope.Kind kind, Object message) {
        return kind == Envelope.Kind.INVOKE ? onceMethods.get(((Object[]) message)[0]) : null;
    }

    /** Returns what a child that has ended keeps for the key of a new call; null for nothing. */
    @Nullable
    Reply receiptOf(Envelope.Kind kind, Object message, Map<String, String> headers) {
        return receiptOf(new Sent(kind, message, headers, onceMethodOf(kind, message)));
    }

    /** The reply that a call has got before the child ended; null when there is none. */
    private @Nullable Reply receiptOf(Sent sent) {
        byte[] remains = life.record().state();
        OnceCall call = sent.once() == null
                ? null
                : OnceCall.of(
                        sent.once(),
                        CallNumber.in(sent.headers()),
                        (Object[]) sent.message(),
                        sent.headers(),
                        world.calls(),
                        world.codec());
        return call == null || remains == null || life.record().live()
                ? null
                : call.replyAfterEnd(
                        remains,
                        null,
                        life.name(),
                        TenantNames.plainOf(life.name()),
                        world.time().epochMillis());
    }

    private void attempt(Sent sent, int attempt, Consumer<Reply> replyTo) {
        life.channel.transmit(sent.kind(), sent.message(), sent.headers(), reply -> {
            boolean again = reply instanceof Reply.Refused || (reply instanceof Reply.Lost && sent.once() != null);
            if (again && attempt < MOST_ATTEMPTS) {
                due.add(() -> repeat(sent, attempt + 1, reply, replyTo));
                world.agenda().gotWork(life);
            } else {
                replyTo.accept(reply);
            }
        });
    }

    private void repeat(Sent sent, int attempt, Reply last, Consumer<Reply> replyTo) {
        Reply kept = receiptOf(sent);
        if (life.takesMessages() || (kept == null && life.revive())) {
            attempt(sent, attempt, replyTo);
        } else {
            replyTo.accept(kept != null ? kept : last);
        }
    }

    boolean hasNext() {
        return !due.isEmpty();
    }

    /** Returns false when nothing was to be repeated. */
    boolean repeatNext() {
        Runnable next = due.poll();
        if (next != null) {
            next.run();
        }
        return next != null;
    }
}
