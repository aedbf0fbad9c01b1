package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Node;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.PlannedRun;
import io.github.distributedsupervisor.internal.bridge.DurableListener;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.operations.ChildReport;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The children in the terms of the application, for the console. */
final class WorkViews {

    /** Precedes the name of a job in its type. Stored records have it, so it does not change. */
    private static final String JOB_TYPE = "once-per-cluster:";

    private WorkViews() {}

    enum Kind {
        ENTITY,
        LISTENER,
        JOB,
        WORKER
    }

    /**
     * The answer.
     *
     * @param kinds by type, for the types that a node has
     */
    record Work(Map<String, Kind> kinds, List<Single> jobs, List<Single> listeners) {}

    /**
     * A type that has one child.
     *
     * @param status null while it has none
     * @param trend the last minutes of a listener, oldest first
     */
    record Single(
            String type,
            String name,
            @Nullable ChildStatus status,
            @Nullable Node node,
            boolean paused,
            List<PlannedRun> schedules,
            List<ListenerTrends.Point> trend) {}

    /** The children that do no work although none has failed, by their names. */
    record Halted(List<String> missing, List<String> paused) {

        static Halted of(DistributedSupervisor supervisor) {
            return new Halted(missingOf(supervisor), pausedOf(supervisor));
        }
    }

    static List<String> missingOf(DistributedSupervisor supervisor) {
        return supervisor.operations() instanceof Inventory inventory ? inventory.missingChildren() : List.of();
    }

    static List<String> pausedOf(DistributedSupervisor supervisor) {
        return supervisor.operations() instanceof Inventory inventory ? inventory.pausedChildren() : List.of();
    }

    static Work of(DistributedSupervisor supervisor, ListenerTrends trends) {
        if (!(supervisor.operations() instanceof Inventory inventory)) {
            return new Work(Map.of(), List.of(), List.of()); // a mock in the tests of an application
        }
        Inventory.Types types = inventory.types();
        Map<String, Kind> kinds = new TreeMap<>();
        types.all().forEach(type -> kinds.put(type, kindOf(type, types)));
        Map<String, String> names = new TreeMap<>();
        kinds.forEach((type, kind) -> {
            if (kind == Kind.JOB || kind == Kind.LISTENER) {
                names.put(type, kind == Kind.JOB ? type.substring(JOB_TYPE.length()) : type + ":" + DurableListener.ID);
            }
        });
        Map<String, ChildReport> reports = inventory.reports(names.values()).stream()
                .collect(Collectors.toMap(report -> report.info().name(), report -> report, (one, same) -> one));
        List<Single> all = names.entrySet().stream()
                .map(each -> single(
                        each.getKey(),
                        each.getValue(),
                        reports.get(each.getValue()),
                        trends.of(supervisor.name(), each.getKey())))
                .toList();
        return new Work(
                kinds,
                all.stream().filter(each -> kinds.get(each.type()) == Kind.JOB).toList(),
                all.stream().filter(each -> kinds.get(each.type()) != Kind.JOB).toList());
    }

    private static Kind kindOf(String type, Inventory.Types types) {
        if (type.startsWith(JOB_TYPE)) {
            return Kind.JOB;
        }
        if (types.handled().values().stream().anyMatch(ofNode -> ofNode.containsKey(type))) {
            return Kind.LISTENER;
        }
        return types.onDemand().contains(type) ? Kind.ENTITY : Kind.WORKER;
    }

    private static Single single(
            String type, String name, @Nullable ChildReport report, List<ListenerTrends.Point> trend) {
        return report == null
                ? new Single(type, name, null, null, false, List.of(), trend)
                : new Single(
                        type,
                        name,
                        report.info().status(),
                        Node.of(report.info().node()),
                        report.paused(),
                        report.schedules().stream().map(PlannedRun::of).toList(),
                        trend);
    }
}
