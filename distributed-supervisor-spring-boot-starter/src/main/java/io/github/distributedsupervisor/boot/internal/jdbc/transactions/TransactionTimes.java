package io.github.distributedsupervisor.boot.internal.jdbc.transactions;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Compares the times of one transaction with its limit. A server may end an idle transaction by closing its socket,
 * which looks like an outage. Only the times tell them apart. Used on the thread of the transaction.
 */
final class TransactionTimes {

    /** A statement fails sooner than this on a connection that was closed before it began. */
    private static final long AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Half of the shortest limit that a transaction can have. */
    private static final long YOUNG_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    private final long limitNanos;
    private final LongSupplier nanos;
    private final long began;
    private long lastStatement;
    private long gapBeforeIt;
    private boolean closedWhileIdle;

    TransactionTimes(int limitSeconds, LongSupplier nanos) {
        this.limitNanos = TimeUnit.SECONDS.toNanos(limitSeconds);
        this.nanos = nanos;
        this.began = nanos.getAsLong();
        this.lastStatement = began;
    }

    void statementBegins() {
        long now = nanos.getAsLong();
        gapBeforeIt = now - lastStatement;
        lastStatement = now;
    }

    boolean isYoung() {
        return nanos.getAsLong() - began < YOUNG_NANOS;
    }

    boolean isOverdue() {
        return nanos.getAsLong() - began >= limitNanos;
    }

    /** For a lost connection: whether the first statement after too long a gap has found it so. The answer stays. */
    boolean wasClosedWhileIdle() {
        closedWhileIdle |= gapBeforeIt >= limitNanos && nanos.getAsLong() - lastStatement < AT_ONCE_NANOS;
        return closedWhileIdle;
    }
}
