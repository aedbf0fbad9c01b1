package io.github.distributedsupervisor.internal.bridge;

import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Claim;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Group;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Kind;
import io.github.distributedsupervisor.internal.bridge.FairSharePolicy.Load;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets work wait without a thread until its {@link FairSharePolicy} gives it a place. Each group is served in order. Any thread. */
public final class FairShareGate {

    private static final Comparator<Ticket> OLDEST_FIRST = Comparator.comparingLong(ticket -> ticket.number);

    private final FairSharePolicy policy;
    private final AtomicLong numbers = new AtomicLong();

    // guarded by this object; the group that was admitted last comes last
    private final Map<Group, Line> lines = new LinkedHashMap<>();
    private Load load = Load.NONE;
    private boolean afterCall;

    /** The work of a group that holds or wants a place. */
    private static final class Line {
        final NavigableSet<Ticket> waiting = new TreeSet<>(OLDEST_FIRST);
        int held;
    }

    public FairShareGate(FairSharePolicy policy) {
        this.policy = policy;
    }

    /** The listener hears of the end of a wait, on the thread that has released another ticket. It must not block. */
    public Ticket ticket(Group group, Consumer<Ticket> listener) {
        return new Ticket(group, listener);
    }

    /** For work that waits on its thread. */
    public Ticket ticket(Group group) {
        return ticket(group, any -> {});
    }

    public synchronized int waiting(Group group) {
        Line line = lines.get(group);
        return line == null ? 0 : line.waiting.size();
    }

    public synchronized boolean hasRoom(Group group) {
        Line line = lines.get(group);
        return policy.admits(new Claim(group, line == null ? 0 : line.held), load, false);
    }

    synchronized int held() {
        return load.total();
    }

    private void admit(Ticket ticket) {
        Line line = Objects.requireNonNullElseGet(lines.remove(ticket.group), Line::new);
        lines.put(ticket.group, line);
        line.waiting.remove(ticket);
        line.held++;
        load = load.plus(ticket.group.kind(), 1);
        afterCall = ticket.group.kind() == Kind.CALL;
        ticket.granted = true;
        if (ticket.awaited != null) {
            ticket.awaited.countDown();
        }
    }

    private void remove(Ticket ticket) {
        Line line = lines.get(ticket.group);
        if (line == null) {
            return;
        }
        if (ticket.granted) {
            line.held--;
            load = load.plus(ticket.group.kind(), -1);
            ticket.granted = false;
        }
        line.waiting.remove(ticket);
        if (line.held == 0 && line.waiting.isEmpty()) {
            lines.remove(ticket.group);
        }
    }

    private @Nullable Ticket next() {
        List<Claim> claims = new ArrayList<>();
        lines.forEach((group, line) -> {
            if (!line.waiting.isEmpty()) {
                claims.add(new Claim(group, line.held));
            }
        });
        Claim next = claims.isEmpty() ? null : policy.next(claims, load, afterCall);
        return next == null
                ? null
                : Objects.requireNonNull(lines.get(next.group())).waiting.first();
    }

    /** One request for a place. */
    public final class Ticket {
        private final long number = numbers.incrementAndGet();
        private final Group group;
        private final Consumer<Ticket> listener;
        private volatile boolean granted;

        // guarded by the gate
        private @Nullable CountDownLatch awaited;

        private Ticket(Group group, Consumer<Ticket> listener) {
            this.group = group;
            this.listener = listener;
        }

        /** Returns false when it has to wait. It overtakes nothing, because waiting work never has room. */
        public boolean acquire() {
            synchronized (FairShareGate.this) {
                if (!granted && hasRoom(group)) {
                    admit(this);
                } else if (!granted) {
                    lines.computeIfAbsent(group, any -> new Line()).waiting.add(this);
                }
                return granted;
            }
        }

        /** Acquires it, and blocks until it is granted. Returns false when the time is over, and then it still waits. */
        public boolean await(long millis) throws InterruptedException {
            CountDownLatch latch = new CountDownLatch(1);
            synchronized (FairShareGate.this) {
                if (acquire()) {
                    return true;
                }
                awaited = latch;
            }
            return latch.await(millis, TimeUnit.MILLISECONDS);
        }

        public boolean isGranted() {
            return granted;
        }

        public boolean isWaiting() {
            synchronized (FairShareGate.this) {
                Line line = lines.get(group);
                return line != null && line.waiting.contains(this);
            }
        }

        /** Whether it waits, and gets the next place of its group. */
        public boolean isNext() {
            synchronized (FairShareGate.this) {
                return isWaiting()
                        && Objects.requireNonNull(lines.get(group)).waiting.lower(this) == null;
            }
        }

        /** Ends its wait unless it is granted. If it is acquired again, it is still ahead of later requests. */
        public boolean withdraw() {
            synchronized (FairShareGate.this) {
                if (granted) {
                    return false;
                }
                remove(this);
                return true;
            }
        }

        public boolean isFor(FairShareGate gate, Group other) {
            return FairShareGate.this.equals(gate) && other.equals(group);
        }

        /** A slow message must not inherit what is kept for calls. */
        public boolean serves(@Nullable FairShareGate gate, Group other) {
            return FairShareGate.this.equals(gate) && (other.equals(group) || other.equals(Group.CALLS));
        }

        /** Frees its place, or ends its wait. May be called again. */
        public void release() {
            List<Ticket> admitted = new ArrayList<>();
            synchronized (FairShareGate.this) {
                remove(this);
                for (Ticket next = next(); next != null; next = next()) {
                    admit(next);
                    admitted.add(next);
                }
            }
            admitted.forEach(each -> each.listener.accept(each));
        }
    }
}
