package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.bridge.FairShareGate;
import io.github.distributedsupervisor.internal.bridge.FairShareGate.Ticket;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.MessagePolicies;
import io.github.distributedsupervisor.internal.bridge.MessageTable;
import io.github.distributedsupervisor.internal.turn.hosting.Reception;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Limits the threads and the memory that the receivers of durable messages take on this node. Any thread. */
public final class Receivers {

    /** The children that wake between two sweeps may take this much. {@link IdleChildren} keeps as much awake. */
    private static final long WAKING_BYTES = Runtime.getRuntime().maxMemory() / 6;

    /** A child must have been idle for a while before it makes room. */
    private static final Duration SHORTEST_PERIOD = Duration.ofSeconds(2);

    private final HostParts parts;
    private final long periodNanos;
    private final FairShareGate lastChances = new FairShareGate(FairSharePolicy.of(1));

    /** Null until the first message. */
    private @Nullable FairShareGate places;

    private @Nullable FairShareGate retries;

    /** When the sweeps will have made room for the children that have woken so far. */
    private long roomAtNanos;

    Receivers(HostParts parts) {
        this.parts = parts;
        this.periodNanos = Math.max(
                SHORTEST_PERIOD.toNanos(), parts.settings().sweepInterval().toNanos());
        this.roomAtNanos = parts.time().nanos() - periodNanos;
    }

    /** Whether one more receiver of this type could wake and work here at once. */
    public synchronized boolean hasRoom(String type) {
        return roomAtNanos - parts.time().nanos() <= 0 && (places == null || places.hasRoom(Group.ofTurns(type)));
    }

    /** See {@link Reception#lastChance}. */
    public Ticket lastChance(String receiver, Runnable granted) {
        return lastChances.ticket(Group.ofTurns(MessageTable.typeOf(receiver)), any -> granted.run());
    }

    private synchronized long millisAfterWake(long bytes) {
        long now = parts.time().nanos();
        long ahead = Math.max(roomAtNanos - now, -periodNanos) + (long) ((double) periodNanos * bytes / WAKING_BYTES);
        roomAtNanos = now + ahead;
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, ahead));
    }

    synchronized Reception receptionOf(HostedChild child, MessagePolicies policies) {
        FairShareGate shared =
                places == null ? new FairShareGate(FairSharePolicy.ofReceivers(parts.settings(), policies)) : places;
        Group type = Group.ofTurns(MessageTable.typeOf(child.name));
        places = shared;
        FairShareGate ofRetries = retries == null
                ? new FairShareGate(
                        FairSharePolicy.ofReceivers(parts.settings(), policies).ofRetries())
                : retries;
        retries = ofRetries;
        return new Reception() {
            @Override
            public Ticket place(Runnable granted) {
                return shared.ticket(type, any -> granted.run());
            }

            @Override
            public Ticket retry(Runnable granted) {
                return ofRetries.ticket(type, any -> granted.run());
            }

            @Override
            public Ticket lastChance(Runnable granted) {
                return Receivers.this.lastChance(child.name, granted);
            }

            @Override
            public long millisAfterWake() {
                return followsRest()
                        ? Receivers.this.millisAfterWake(
                                parts.records().freedBySleep(child.record().bytes()))
                        : 0;
            }

            @Override
            public boolean followsRest() {
                return child.woke(child.process())
                        || child.firstIncarnation == child.process().incarnation();
            }

            @Override
            public UUID life() {
                return child.record().startId();
            }

            @Override
            public long failedOverAt() {
                return child.failedOverAt;
            }

            @Override
            public long hostLostAt() {
                return child.followsOwn ? 0 : child.failedOverAt;
            }

            @Override
            public boolean mayHaveKilledHost() {
                return child.record().history().suspicion().deaths() > 0;
            }

            @Override
            public void forgetFailover() {
                child.failedOverAt = 0;
            }
        };
    }
}
