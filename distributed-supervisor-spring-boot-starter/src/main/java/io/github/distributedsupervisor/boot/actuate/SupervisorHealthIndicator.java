package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.internal.jdbc.pool.PoolProblem;
import io.github.distributedsupervisor.operations.AuditReport;
import io.github.distributedsupervisor.operations.MessageBacklog;
import io.github.distributedsupervisor.operations.NodeReport;
import io.github.distributedsupervisor.operations.NodeRole;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;

/**
 * Shows whether this node can run children. Sends no requests to other nodes.
 *
 * <p>Crashed children do not change the status. The details contain their number, but no names. A store that does not
 * answer has a status of its own, with which the node stays in service: its children continue, and other nodes would
 * have the same problem.
 */
final class SupervisorHealthIndicator extends AbstractHealthIndicator {

    /** Does not change the status of the application or the answer to a probe. */
    static final Status STORE_BEHIND =
            new Status("STORE_BEHIND", "Children go on, but the store does not have their last changes");

    /** A standby is ready, or an update to another version of Hazelcast would never begin. */
    static final Status STANDBY =
            new Status("STANDBY", "This node runs only the entities that it calls, until it takes over");

    /** The detail that exists only where the database decides which nodes run children. */
    static final String ROLE = "role";

    /** The detail that exists only while a node without a database has no lease. */
    static final String REASON = "reason";

    private final Supervisors supervisors;
    private final PoolProblem pool;

    SupervisorHealthIndicator(Supervisors supervisors, PoolProblem pool) {
        super("The supervisor does not answer");
        this.supervisors = supervisors;
        this.pool = pool;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        boolean serves = true;
        Optional<String> ofPool = pool.current();
        ofPool.ifPresent(problem -> builder.withDetail("connection-pool", problem));
        boolean stored = ofPool.isEmpty();
        boolean anyStandby = false;
        for (DistributedSupervisor supervisor : supervisors.all()) {
            NodeReport report = supervisor.operations().local();
            Optional<NodeRole> role = supervisor.operations().role();
            boolean standby =
                    role.filter(each -> each.kind() == NodeRole.Kind.STANDBY).isPresent();
            anyStandby |= standby;
            serves &= !report.leaving() && (standby || report.lease().held());
            stored &= report.store().behindSince() == null;
            Map<String, Object> details =
                    details(report, supervisor.statistics().audit());
            role.ifPresent(each -> details.put(ROLE, details(each)));
            if (role.isEmpty() && !report.leaving() && !report.lease().held()) {
                details.put(REASON, reason(report.lease()));
            }
            MessageBacklog backlog = MessageViews.operationsOf(supervisor).recentBacklog();
            if (!backlog.equals(MessageBacklog.NONE)) {
                details.put("messages", MessageViews.detailsOf(backlog));
            }
            builder.withDetail(supervisor.name(), details);
        }
        builder.status(!serves ? Status.OUT_OF_SERVICE : anyStandby ? STANDBY : stored ? Status.UP : STORE_BEHIND);
    }

    private static String reason(NodeReport.Lease lease) {
        return "This node runs no children until " + lease.needed() + " nodes reach each other. Start the missing ones,"
                + " or accept the losses if they certainly do not run and min-nodes allows fewer";
    }

    private static Map<String, Object> details(NodeRole role) {
        Map<String, Object> details = new TreeMap<>();
        details.put("kind", role.kind());
        details.put("since", role.since());
        details.put("reason", role.reason());
        details.put("term", role.term());
        details.put("address", role.address());
        details.put("active-nodes", role.activeNodes());
        if (role.remaining() != null) {
            details.put("remaining", role.remaining().truncatedTo(ChronoUnit.MILLIS));
        }
        if (role.databaseProblem() != null) {
            details.put("database-problem", role.databaseProblem());
        }
        return details;
    }

    private static Map<String, Object> details(NodeReport report, AuditReport audit) {
        Map<String, Object> details = new TreeMap<>();
        for (Detail detail : Detail.values()) {
            details.put(detail.key(), detail.value.apply(report, audit));
        }
        for (ChildStatus status : ChildStatus.values()) {
            details.put(
                    status.name().toLowerCase(Locale.ROOT), report.children().of(status));
        }
        return details;
    }

    private static Map<String, Object> details(NodeReport.Store store) {
        Map<String, Object> details = new TreeMap<>();
        details.put("unsaved", store.unsaved());
        if (store.behindSince() != null) {
            details.put("behind-since", store.behindSince());
        }
        if (store.problem() != null) {
            details.put("problem", store.problem());
        }
        return details;
    }

    /** The details of each supervisor, in addition to the number of its children in each status. */
    enum Detail {
        LEAVING(
                "Whether this node gives its children away; then it is out of service.",
                (report, audit) -> report.leaving()),
        LEASE(
                "Whether enough other nodes confirm this one; else it runs no workers, jobs or listeners and, unless it is a standby, is out of service.",
                (report, audit) -> report.lease().held()),
        NEEDED(
                "How many nodes must be together for children to run, this one included.",
                (report, audit) -> report.lease().needed()),
        CHILDREN(
                "How many children run on this node.",
                (report, audit) -> report.children().hosted()),
        STORE(
                "How many changes the store does not have yet; since when it is behind, and why, if it is.",
                (report, audit) -> details(report.store())),
        AUDIT(
                "How many children that this node coordinates were missing, ran twice, or ran without a record for"
                        + " more than two sweeps.",
                (report, audit) ->
                        Map.of("missing", audit.missing(), "duplicate", audit.duplicate(), "orphan", audit.orphan()));

        private final String description;
        private final BiFunction<NodeReport, AuditReport, Object> value;

        Detail(String description, BiFunction<NodeReport, AuditReport, Object> value) {
            this.description = description;
            this.value = value;
        }

        String key() {
            return name().toLowerCase(Locale.ROOT);
        }

        String description() {
            return description;
        }
    }
}
