package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildFailure;
import io.github.distributedsupervisor.ChildId;
import io.github.distributedsupervisor.StartReason;
import io.github.distributedsupervisor.StopReason;
import io.github.distributedsupervisor.SupervisorListener;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Counts events of the children of one supervisor on this node. Called by one thread at a time. */
final class MeteringListener implements SupervisorListener {

    private final List<MeterRegistry> registries;
    private final String supervisor;
    private long lostNodeNanos;
    private boolean lostNode;

    MeteringListener(String supervisor, List<MeterRegistry> registries) {
        this.registries = registries;
        this.supervisor = supervisor;
    }

    @Override
    public void childStarted(ChildId id, String type, StartReason reason) {
        count(SupervisorMeter.CHILD_STARTS, type, reason.name().toLowerCase(Locale.ROOT));
        if (reason == StartReason.FAILOVER && lostNode) {
            record(SupervisorMeter.FAILOVER, Duration.ofNanos(System.nanoTime() - lostNodeNanos));
        }
    }

    @Override
    public void childStopped(ChildId id, String type, StopReason reason, @Nullable Throwable failure) {
        if (failure != null) {
            count(SupervisorMeter.CHILD_FAILURES, type, failure.getClass().getSimpleName());
        }
    }

    @Override
    public void childQuarantined(ChildId id, String type, List<ChildFailure> failures) {
        count(SupervisorMeter.CHILD_QUARANTINES, type);
    }

    @Override
    public void childRan(ChildId id, String type, String schedule, RunReport run) {
        String outcome = run.failure() == null ? "done" : "failed";
        record(SupervisorMeter.CHILD_RUNS, Duration.between(run.firedAt(), run.endedAt()), type, outcome);
        if (run.scheduledFor().isAfter(Instant.EPOCH)) { // Instant.MIN means "at once", and is no delay of centuries
            record(SupervisorMeter.CHILD_RUNS_DELAY, Duration.between(run.scheduledFor(), run.firedAt()), type);
        }
    }

    @Override
    public void nodeDown(SupervisorNode node) {
        lostNode = true;
        lostNodeNanos = System.nanoTime();
    }

    private void record(SupervisorMeter meter, Duration duration, String... tags) {
        registries.forEach(registry -> meter.timer(registry, supervisor, tags).record(duration));
    }

    private void count(SupervisorMeter meter, String... tags) {
        registries.forEach(registry -> meter.increment(registry, supervisor, tags));
    }
}
