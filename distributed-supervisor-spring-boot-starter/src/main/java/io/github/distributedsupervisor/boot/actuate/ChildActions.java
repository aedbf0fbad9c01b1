package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisorNode;
import io.github.distributedsupervisor.internal.bridge.Inventory;
import io.github.distributedsupervisor.operations.ChildReport.ScheduleReport;
import io.github.distributedsupervisor.operations.SupervisorOperations;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The actions on a child that the endpoint offers. */
final class ChildActions {

    static final String ASSIGN_TENANT = "assign-tenant";

    private final DistributedSupervisor supervisor;
    private final SupervisorOperations operations;
    private final String child;

    ChildActions(DistributedSupervisor supervisor, String child) {
        this.supervisor = supervisor;
        this.operations = supervisor.operations();
        this.child = child;
    }

    /**
     * Finds an action. The action returns false when the child is not in a state for it.
     *
     * @throws IllegalArgumentException when there is no such action, or one of its parameters is missing or ambiguous;
     *     the action may throw it too
     */
    BooleanSupplier find(String action, @Nullable String node, @Nullable String schedule, @Nullable String tenant) {
        return switch (action) {
            case "restart" -> () -> operations.restart(child);
            case "start" -> () -> operations instanceof Inventory inventory && inventory.startDeclared(child);
            case "update" -> () -> operations.applyDeclaration(child);
            case "unpin" -> () -> operations.unpin(child);
            case "release" -> () -> supervisor.releaseFromQuarantine(child);
            case "purge" -> () -> operations.purge(child);
            case "pause" -> () -> operations.pauseSchedules(child);
            case "resume" -> () -> operations.resumeSchedules(child);
            case "run-now" -> () -> operations.runNow(child, schedule == null ? onlySchedule() : schedule);
            case ASSIGN_TENANT -> {
                Object value = valueOf(tenant);
                yield () -> operations.assignTenant(child, value);
            }
            case "move" -> {
                SupervisorNode target = SupervisorEndpoint.nodeOf(supervisor, node == null ? "" : node)
                        .orElseThrow(() -> new IllegalArgumentException("'node' is to name a node"));
                yield () -> operations.move(child, target);
            }
            default ->
                throw new IllegalArgumentException(
                        "'action' is to be start, restart, move, unpin, release, run-now, pause, resume, update, purge or assign-tenant");
        };
    }

    private Object valueOf(@Nullable String tenant) {
        if (tenant == null) {
            throw new IllegalArgumentException("'tenant' is missing. Only the web has this parameter");
        }
        return TenantValues.of(
                tenant,
                operations instanceof Inventory inventory ? inventory.tenants().carrier() : null);
    }

    private String onlySchedule() {
        List<String> names = operations.child(child).stream()
                .flatMap(report -> report.schedules().stream())
                .map(ScheduleReport::name)
                .distinct()
                .toList();
        if (names.size() > 1) {
            throw new IllegalArgumentException("'schedule' is to be one of " + names);
        }
        return names.isEmpty() ? "" : names.get(0);
    }
}
