package io.github.distributedsupervisor.internal.host;

import io.github.distributedsupervisor.ChildInfo;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.cluster.NodeDirectory;
import io.github.distributedsupervisor.internal.placement.decisions.ClusterView;
import io.github.distributedsupervisor.internal.records.ChildRecord;
import io.github.distributedsupervisor.internal.records.Phase;
import io.github.distributedsupervisor.internal.records.Recurrence;
import io.github.distributedsupervisor.internal.records.SleepingChildren;
import io.github.distributedsupervisor.internal.records.StoredSpec;
import io.github.distributedsupervisor.internal.records.StoredSpec.PastRun;
import io.github.distributedsupervisor.internal.records.StoredSpec.PlannedRun;
import io.github.distributedsupervisor.internal.time.RunPlanner;
import io.github.distributedsupervisor.operations.ChildReport.RunReport;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Converts records into the types of the public API. */
public record ChildDescriptions(NodeDirectory directory, long sweepMillis) {

    /** Describes many children, and looks up each node only once. */
    public Function<ChildRecord, ChildInfo> ofMany() {
        Map<String, Optional<SupervisorNode>> nodes = new HashMap<>();
        return record -> describe(record, host -> nodes.computeIfAbsent(host, directory::nodeOf));
    }

    public ChildInfo describe(ChildRecord record) {
        return describe(record, directory::nodeOf);
    }

    private ChildInfo describe(ChildRecord record, Function<String, Optional<SupervisorNode>> nodes) {
        String host = record.host();
        SupervisorNode node = host == null ? null : nodes.apply(host).orElse(null);
        return describe(
                record,
                isDueWithoutNode(record)
                        ? ChildStatus.WAITING
                        : statusOf(
                                record,
                                host != null && node == null && !directory.hasLivingHolder(record),
                                directory::view),
                node);
    }

    public static ChildInfo describe(ChildRecord record, ChildStatus status, @Nullable SupervisorNode node) {
        return new ChildInfo(
                record.name(),
                record.spec().type(),
                status,
                node,
                record.incarnation(),
                record.history().restarts(),
                record.spec().restart(),
                record.spec().pin(),
                record.history().lastFailures());
    }

    private boolean isDueWithoutNode(ChildRecord record) {
        return record.phase() == Phase.PASSIVE
                && RunPlanner.isDue(
                        record.spec(), directory.epochMillis() + SleepingChildren.SWEEPS_AHEAD * sweepMillis)
                && directory.view().placementOf(record.spec()) == null;
    }

    /** The status according to the record alone, even if its host is gone. */
    public static ChildStatus statusOf(ChildRecord record) {
        return switch (record.phase()) {
            case STARTING -> ChildStatus.STARTING;
            case RUNNING -> ChildStatus.RUNNING;
            case RESTARTING -> ChildStatus.RESTARTING;
            case STOPPING, REMOVED -> ChildStatus.STOPPING;
            case RELEASED -> ChildStatus.MOVING;
            case QUARANTINED -> ChildStatus.QUARANTINED;
            case PASSIVE -> ChildStatus.PASSIVE;
            case UNREADABLE -> ChildStatus.UNREADABLE;
        };
    }

    /**
     * The status according to the record and the members of the cluster.
     *
     * @param unhosted whether the record names a host that is gone
     * @param view called only for a child that runs on no node, because each call creates a new view
     */
    public static ChildStatus statusOf(ChildRecord record, boolean unhosted, Supplier<ClusterView> view) {
        boolean onItsWay = unhosted || record.phase() == Phase.RELEASED;
        if (onItsWay && view.get().placementOf(record.spec()) == null) {
            return ChildStatus.WAITING;
        }
        return unhosted ? ChildStatus.FAILING_OVER : statusOf(record);
    }

    /** The schedules and reminders of a child. */
    public static List<ScheduleReport> schedulesOf(StoredSpec spec) {
        Map<String, Recurrence> recurring =
                Recurrence.among(spec.runs().stream().map(PlannedRun::name));
        return spec.runs().stream()
                .filter(run -> !Recurrence.isEntry(run.name()))
                .map(run -> {
                    Recurrence recurrence = run.isReminder() ? recurring.get(run.name()) : null;
                    return describe(recurrence == null ? run : recurrence.asScheduled(run.next(), run.last()));
                })
                .toList();
    }

    private static ScheduleReport describe(PlannedRun run) {
        PastRun last = run.shownLast();
        return new ScheduleReport(
                run.name(),
                run.isReminder() ? null : Schedule.parse(run.schedule()).missed(run.missed()),
                run.next() == RunPlanner.NEVER ? null : Instant.ofEpochMilli(run.next()),
                last == null ? null : describe(last));
    }

    static RunReport describe(PastRun run) {
        return new RunReport(
                Instant.ofEpochMilli(run.scheduledFor()),
                Instant.ofEpochMilli(run.firedAt()),
                Instant.ofEpochMilli(run.endedAt()),
                run.failure());
    }
}
