package io.github.distributedsupervisor.internal.transport;

import io.github.distributedsupervisor.internal.support.LogText;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.event.Level;

/** Logs failed handshakes. Peers try again and again, so each peer and cause gets one line in five minutes. */
final class FailureLog {

    static final int MOST_LINES = 100;
    static final long PERIOD_NANOS = TimeUnit.MINUTES.toNanos(5);

    private static final Logger LOG = LogText.logger(FailureLog.class);

    private final LongSupplier nanos;
    private final Set<String> told = new HashSet<>();
    private long since;

    FailureLog(LongSupplier nanos) {
        this.nanos = nanos;
        this.since = nanos.getAsLong();
    }

    /** The peer is a host without a port if it has connected to this node, because that port changes each time. */
    void tell(Level level, String node, String peer, TlsFailure failure) {
        if (isNews(peer + " " + failure.kind())) {
            LOG.atLevel(level).log("node {} has no TLS connection with {}: {}", node, peer, failure.text());
        }
    }

    private synchronized boolean isNews(String key) {
        long now = nanos.getAsLong();
        if (now - since >= PERIOD_NANOS) {
            told.clear();
            since = now;
        }
        return told.size() < MOST_LINES && told.add(key);
    }
}
