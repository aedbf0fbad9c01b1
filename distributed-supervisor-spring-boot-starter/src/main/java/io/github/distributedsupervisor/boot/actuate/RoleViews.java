package io.github.distributedsupervisor.boot.actuate;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Counts;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.HostingNode;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Node;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Summary;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;

/** What the endpoint and the console add where the database decides which nodes run children. */
final class RoleViews {

    private RoleViews() {}

    /** A {@link NodeRole}, with a time that scripts can calculate with. */
    record Role(
            NodeRole.Kind kind,
            Instant since,
            String reason,
            long term,
            String address,
            List<String> activeNodes,
            @Nullable Long remainingMillis,
            @Nullable String databaseProblem) {

        static Role of(NodeRole role) {
            Duration remaining = role.remaining();
            return new Role(
                    role.kind(),
                    role.since(),
                    role.reason(),
                    role.term(),
                    role.address(),
                    role.activeNodes(),
                    remaining == null ? null : remaining.toMillis(),
                    role.databaseProblem());
        }
    }

    /** The fields of a summary, and the role of the node that answers. */
    record SummaryWithRole(Role role, @JsonUnwrapped Summary summary) {}

    /** Returns the summary as it is when the supervisor has no role. A standby tells only what it knows itself. */
    static @Nullable Object withRole(
            @Nullable DistributedSupervisor supervisor, Supplier<@Nullable Summary> ofCluster) {
        if (supervisor == null || supervisor.operations().role().isEmpty()) {
            return ofCluster.get();
        }
        Summary summary = null;
        NodeRole role = supervisor.operations().role().orElseThrow();
        if (role.kind() != NodeRole.Kind.STANDBY) {
            try {
                summary = ofCluster.get();
            } catch (InvalidEndpointRequestException e) {
                role = supervisor.operations().role().orElseThrow();
                if (role.kind() != NodeRole.Kind.STANDBY) {
                    throw e;
                }
            }
        }
        return new SummaryWithRole(Role.of(role), summary == null ? ofStandby(supervisor, role) : summary);
    }

    /** The active nodes count as unreachable, because their children are missing. */
    private static Summary ofStandby(DistributedSupervisor supervisor, NodeRole role) {
        NodeReport local = supervisor.operations().local();
        return new Summary(
                supervisor.name(),
                Node.of(local.node()),
                List.of(HostingNode.of(local.node(), 0, null)),
                local.lease(),
                new Counts(0, 0),
                Map.of(),
                Map.of(),
                List.of(),
                "name",
                null,
                0,
                role.activeNodes(),
                List.of());
    }
}
