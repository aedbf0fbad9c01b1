package io.github.distributedsupervisor.boot.internal.jdbc.connections;

import io.github.distributedsupervisor.internal.support.BackOff;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Remembers why the database takes no changes, so that callers learn it, and keeps this node from flooding it. Any thread. */
public final class WriteRefusalTracker {

    /** Longer than the pause before a save is repeated. */
    private static final long KEPT_MILLIS = 5_000;

    private static final int LONGEST_TEXT = 300;

    private final LongSupplier millis;
    private final Pause writes = new Pause(BackOff.doubling(25, 800));
    private final Pause logins = new Pause(BackOff.doubling(125, 4_000));

    private String text = "";
    private long textMillis;
    private long failedMillis;
    private @Nullable RuntimeException ofAllWrites;

    /** Lets a write that succeeds take no lock. */
    private volatile boolean backsOff;

    /** A pause that doubles while its cause returns. */
    private static final class Pause {

        private final BackOff backOff;
        private long pauseMillis;
        private long sinceMillis;

        Pause(BackOff backOff) {
            this.backOff = backOff;
        }

        boolean pauses(long now) {
            return pauseMillis > 0 && now - sinceMillis < pauseMillis;
        }

        /** Returns false if a pause is under way already. */
        boolean begin(long now) {
            if (pauses(now)) {
                return false;
            }
            boolean returns = pauseMillis > 0 && now - sinceMillis < pauseMillis + KEPT_MILLIS;
            pauseMillis = backOff.after(returns ? pauseMillis : 0);
            sinceMillis = now;
            return true;
        }

        void end() {
            pauseMillis = 0;
        }
    }

    WriteRefusalTracker(LongSupplier millis) {
        this.millis = millis;
    }

    /** Notes a change that has failed. Only the first line is kept, because the details can quote a row. */
    synchronized void failed(RuntimeException failure) {
        failedMillis = millis.getAsLong();
        if (text.isEmpty() || failedMillis - textMillis > KEPT_MILLIS) {
            String line =
                    String.valueOf(failure.getMessage()).lines().findFirst().orElse("?");
            text = "the supervisor cannot write to the database: "
                    + line.substring(0, Math.min(LONGEST_TEXT, line.length()));
            textMillis = failedMillis;
        }
    }

    /** Notes a failure that each other change would meet too. */
    synchronized void failedForAll(RuntimeException failure) {
        ofAllWrites = failure;
        backsOff = true;
        writes.begin(millis.getAsLong());
    }

    void succeeded() {
        if (backsOff) {
            synchronized (this) {
                backsOff = false;
                writes.end();
                logins.end();
            }
        }
    }

    /** The failure that a change gets without being sent; null when it is to be sent. */
    @Nullable
    RuntimeException withoutTrying() {
        if (!backsOff) {
            return null;
        }
        synchronized (this) {
            return writes.pauses(millis.getAsLong()) ? ofAllWrites : null;
        }
    }

    /** Whether a connection to a read-only server is given up now, because a new one may lead to a new primary. */
    synchronized boolean logsInAgain() {
        backsOff = true;
        return logins.begin(millis.getAsLong());
    }

    public synchronized Optional<String> latest() {
        return text.isEmpty() || millis.getAsLong() - failedMillis > KEPT_MILLIS ? Optional.empty() : Optional.of(text);
    }
}
