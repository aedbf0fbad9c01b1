package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.internal.child.Reception;
import io.github.distributedsupervisor.internal.transactions.ConnectionPool;
import io.github.distributedsupervisor.internal.transactions.ListenerSlots;
import io.github.distributedsupervisor.internal.transactions.MessagePolicies;
import io.github.distributedsupervisor.internal.transactions.MessageTable;
import io.github.distributedsupervisor.internal.transactions.Permits;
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
    private final Permits lastChances = new Permits(1);

    /** Null until the first message. */
    private @Nullable Permits places;

    /** Null until the first listener starts. */
    private @Nullable ListenerSlots slots;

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
        return roomAtNanos - parts.time().nanos() <= 0 && (places == null || places.hasRoom(type));
    }

    private synchronized long millisAfterWake(long bytes) {
        long now = parts.time().nanos();
        long ahead = Math.max(roomAtNanos - now, -periodNanos) + (long) ((double) periodNanos * bytes / WAKING_BYTES);
        roomAtNanos = now + ahead;
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, ahead));
    }

    private synchronized ListenerSlots slotsFor(ConnectionPool pool) {
        slots = slots == null ? new ListenerSlots(pool, parts.threads().timer(), parts.time()) : slots;
        return slots;
    }

    synchronized Reception receptionOf(HostedChild child, MessagePolicies policies) {
        Permits shared = places == null ? Permits.ofReceivers(parts.settings(), policies) : places;
        places = shared;
        return new Reception() {
            @Override
            public Permits.Permit place(Runnable granted) {
                return shared.permit(MessageTable.typeOf(child.name), permit -> granted.run());
            }

            @Override
            public Permits.Permit lastChance(Runnable granted) {
                return lastChances.permit(MessageTable.typeOf(child.name), permit -> granted.run());
            }

            @Override
            public ListenerSlots listenerSlots(ConnectionPool pool) {
                return slotsFor(pool);
            }

            @Override
            public long millisAfterWake() {
                return followsRest()
                        ? Receivers.this.millisAfterWake(parts.records().freedBySleep(child.record()))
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
            public void forgetFailover() {
                child.failedOverAt = 0;
            }
        };
    }
}
