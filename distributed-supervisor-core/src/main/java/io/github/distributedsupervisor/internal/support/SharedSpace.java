package io.github.distributedsupervisor.internal.support;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A limit in bytes that several message queues of a node share. A queue may use at most as much as is free. So a single
 * queue can fill only half of the space, and the others can still accept messages.
 */
public final class SharedSpace {

    public static final SharedSpace ENDLESS = new SharedSpace(Long.MAX_VALUE / 4);

    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public SharedSpace(long limit) {
        this.limit = limit;
    }

    public long limit() {
        return limit;
    }

    /** How many bytes are in use. */
    public long used() {
        return used.get();
    }

    /** Creates the part of one queue. */
    public Part part() {
        return new Part();
    }

    /** The part of one queue. Thread-safe. */
    public final class Part {

        private final AtomicLong own = new AtomicLong();

        private Part() {}

        /**
         * Reserves space for a message. Returns false when there is not enough. When no other message uses the space,
         * even one above the limit is accepted.
         */
        public boolean reserve(long size) {
            long before = own.getAndAdd(size);
            long all = used.addAndGet(size);
            if (before + all <= limit || all == size) {
                return true;
            }
            release(size);
            return false;
        }

        /** Counts a message that is in memory already, even above the limit. */
        public void add(long size) {
            own.addAndGet(size);
            used.addAndGet(size);
        }

        /** Whether this queue uses more than is free. */
        public boolean isExceeded() {
            return own.get() + used.get() > limit;
        }

        public void release(long size) {
            add(-size);
        }
    }
}
