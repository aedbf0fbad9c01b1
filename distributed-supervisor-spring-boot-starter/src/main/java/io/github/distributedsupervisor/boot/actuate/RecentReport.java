package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.internal.bridge.FailingRuns;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Keeps the report of this node for a second, because each scrape reads it once for each of many gauges. */
final class RecentReport {

    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final SupervisorOperations operations;
    private @Nullable NodeReport report;
    private Map<String, Duration> failingRuns = Map.of();
    private long madeNanos;

    RecentReport(SupervisorOperations operations) {
        this.operations = operations;
    }

    synchronized NodeReport get() {
        long now = System.nanoTime();
        NodeReport current = report;
        if (current == null || now - madeNanos > KEPT_NANOS) {
            current = operations.local();
            report = current;
            failingRuns = operations instanceof FailingRuns runs ? runs.agesOfFailingRuns() : Map.of();
            madeNanos = now;
        }
        return current;
    }

    synchronized Duration ageOfFailingRuns(String type) {
        get();
        return failingRuns.getOrDefault(type, Duration.ZERO);
    }
}
