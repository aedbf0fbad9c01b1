package io.github.distributedsupervisor.internal.support;

/** The clock of the supervisor. Tests replace it. */
public interface Time {

    /** The system clock. */
    Time SYSTEM = new Time() {
        @Override
        public long epochMillis() {
            return System.currentTimeMillis();
        }

        @Override
        public long nanos() {
            return System.nanoTime();
        }
    };

    /** Milliseconds since 1970; may jump. */
    long epochMillis();

    /** The time by which receipts expire. It follows a jump only later, because the timeouts of their callers do not jump. */
    default long receiptMillis() {
        return epochMillis();
    }

    /** Nanoseconds since an arbitrary point in time; never goes back. */
    long nanos();

    default long millis() {
        return nanos() / 1_000_000;
    }
}
