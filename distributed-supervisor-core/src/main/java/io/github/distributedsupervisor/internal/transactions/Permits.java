package io.github.distributedsupervisor.internal.transactions;

import io.github.distributedsupervisor.internal.support.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lets work wait without a thread until an {@link AdmissionRule} admits it. Any thread. */
public final class Permits {

    /** The group of all turns that are neither a durable message nor a scheduled run. No type can have such a name. */
    public static final String CALLS = "~calls";

    /** The group of the turns that have run their method, and block a thread until they have committed. */
    public static final String FINISHING = "~finishing";

    private final AdmissionRule<Permit> rule;
    private final AtomicLong numbers = new AtomicLong();

    public Permits(AdmissionRule.Limits limits) {
        this.rule = new AdmissionRule<>(limits, Comparator.comparingLong(permit -> permit.number));
    }

    /** Without a reserve. */
    public Permits(int count) {
        this(new AdmissionRule.Limits(count, group -> count, group -> 0));
    }

    /**
     * Turns share half of a pool. A quarter is the reserve, whose last connection is for calls. Listeners can take one
     * more of it, so the reserve has a third one for messages and runs, if the application then keeps two.
     */
    public static Permits ofConnections(int poolSize) {
        int shared = Math.max(1, poolSize / 2);
        int rest = poolSize - shared;
        int reserve = Math.max(rest / 2, Math.min(3, rest - 2));
        return new Permits(new AdmissionRule.Limits(shared, group -> shared, group -> reserve, CALLS));
    }

    /** Durable messages share half of the threads of children. A quarter is the reserve, and the rest stays free for calls. */
    public static Permits ofReceivers(Settings settings, MessagePolicies policies) {
        int shared = mostReceivers(settings);
        return new Permits(
                new AdmissionRule.Limits(shared, type -> policies.of(type).concurrency(), type -> shared / 2));
    }

    public static int mostReceivers(Settings settings) {
        return settings.virtualThreads() ? Integer.MAX_VALUE : Math.max(1, settings.childThreads() / 2);
    }

    /** The listener hears of the end of a wait, on the thread that has released another permit. It must not block */
    public Permit permit(String group, Consumer<Permit> listener) {
        return new Permit(group, listener);
    }

    public synchronized int waiting(String group) {
        return rule.waiting(group);
    }

    synchronized int waiting() {
        return rule.waiting();
    }

    public synchronized boolean hasRoom(String group) {
        return rule.hasRoom(group);
    }

    /** One request for a place. */
    public final class Permit {
        private final long number = numbers.incrementAndGet();
        private final String group;
        private final Consumer<Permit> listener;
        private volatile boolean granted;
        private int withdrawals;

        private Permit(String group, Consumer<Permit> listener) {
            this.group = group;
            this.listener = listener;
        }

        /** Returns false when it has to wait. */
        public boolean acquire() {
            synchronized (Permits.this) {
                granted = rule.add(group, this);
                return granted;
            }
        }

        public boolean isGranted() {
            return granted;
        }

        /** Ends its wait unless it is granted. If it is acquired again, it is still ahead of later requests. */
        public boolean withdraw() {
            synchronized (Permits.this) {
                if (granted) {
                    return false;
                }
                rule.remove(group, this); // frees no place
                withdrawals++;
                return true;
            }
        }

        public int withdrawals() {
            synchronized (Permits.this) {
                return withdrawals;
            }
        }

        public void forgetWithdrawals() {
            synchronized (Permits.this) {
                withdrawals = 0;
            }
        }

        /** Whether it waits, and gets the next place of its group. */
        public boolean isNext() {
            synchronized (Permits.this) {
                return rule.isNext(group, this);
            }
        }

        public boolean isFor(Permits permits, String other) {
            return Permits.this.equals(permits) && other.equals(group);
        }

        /** A slow message must not inherit what is reserved for calls. */
        public boolean serves(@Nullable Permits permits, String other) {
            return Permits.this.equals(permits) && (other.equals(group) || other.equals(CALLS));
        }

        /** Frees its place, or ends its wait. May be called again. */
        public void release() {
            List<Permit> next;
            synchronized (Permits.this) {
                granted = false;
                next = rule.remove(group, this);
                next.forEach(each -> each.granted = true);
            }
            next.forEach(each -> each.listener.accept(each));
        }
    }
}
