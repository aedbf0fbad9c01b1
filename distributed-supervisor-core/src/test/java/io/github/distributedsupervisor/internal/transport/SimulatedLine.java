package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.calls.content.Envelope;
import io.github.distributedsupervisor.internal.calls.content.Payload;
import io.github.distributedsupervisor.internal.calls.content.Reply;
import io.github.distributedsupervisor.internal.support.Time;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A line between an outbox and the inboxes of a member, on one thread. The test decides when anything arrives. */
final class SimulatedLine implements Outbox.Line, Time {

    /** A batch, from its sending to its end. */
    static final class Trip {
        final Batch<Envelope> batch;
        final Consumer<List<NumberedReply>> responded;
        final Consumer<Reply> failed;
        List<NumberedReply> replies = List.of();
        boolean hasResponse;

        Trip(Batch<Envelope> batch, Consumer<List<NumberedReply>> responded, Consumer<Reply> failed) {
            this.batch = batch;
            this.responded = responded;
            this.failed = failed;
        }
    }

    private record Timer(long atMillis, Runnable action) {}

    final List<Trip> outward = new ArrayList<>();
    final List<Trip> back = new ArrayList<>();
    final List<Trip> sent = new ArrayList<>();
    final Outbox outbox = new Outbox(1, this, this);
    final Inboxes inboxes = new Inboxes(this, this::later);

    private final BiConsumer<Envelope, Consumer<Reply>> receiver;
    private final List<Timer> timers = new ArrayList<>();
    private long now;

    /** When set, each batch fails in the call that sends it. */
    @Nullable
    Reply refusal;

    SimulatedLine(BiConsumer<Envelope, Consumer<Reply>> receiver) {
        this.receiver = receiver;
    }

    static Envelope message(String name, long sequence, int bytes) {
        return new Envelope(
                name,
                Envelope.Kind.CALL,
                Payload.ofBytes(new byte[bytes]),
                5_000,
                List.of(),
                "sender",
                1,
                sequence,
                Map.of());
    }

    @Override
    public void send(Batch<Envelope> batch, Consumer<List<NumberedReply>> responded, Consumer<Reply> failed) {
        Trip trip = new Trip(batch, responded, failed);
        sent.add(trip);
        if (refusal != null) {
            failed.accept(refusal);
        } else {
            outward.add(trip);
        }
    }

    void arrive() {
        Trip trip = outward.remove(0);
        inboxes.of(trip.batch.outbox()).receive(trip.batch, receiver, replies -> {
            if (trip.hasResponse) {
                throw new AssertionError("a second response");
            }
            trip.hasResponse = true;
            trip.replies = replies;
            back.add(trip);
        });
    }

    void respond(int index) {
        Trip trip = back.remove(index);
        trip.responded.accept(trip.replies);
    }

    /** Lets everything arrive, without any time passing. */
    void flow() {
        while (!outward.isEmpty() || !back.isEmpty()) {
            if (outward.isEmpty()) {
                respond(0);
            } else {
                arrive();
            }
        }
    }

    void pass(long millis) {
        now += millis;
        List<Timer> due =
                timers.stream().filter(timer -> timer.atMillis() <= now).toList();
        timers.removeIf(timer -> timer.atMillis() <= now);
        due.forEach(timer -> timer.action().run());
    }

    /** Lets time pass, and everything arrive. */
    void flowFor(long millis) {
        for (long left = millis; left > 0; left -= Outbox.TICK_MILLIS) {
            pass(Outbox.TICK_MILLIS);
            flow();
        }
    }

    boolean hasTimers() {
        return !timers.isEmpty();
    }

    @Override
    public void later(long millis, Runnable action) {
        timers.add(new Timer(now + millis, action));
    }

    @Override
    public long epochMillis() {
        return now;
    }

    @Override
    public long nanos() {
        return now * 1_000_000;
    }
}
