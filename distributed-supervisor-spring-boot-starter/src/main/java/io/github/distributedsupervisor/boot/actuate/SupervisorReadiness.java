package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.boot.internal.discovery.CompatibleMembers;
import io.github.distributedsupervisor.operations.NodeRole;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.Status;
import org.springframework.core.env.Environment;

/**
 * Takes a standby out of service while an active node runs that it could join, because its calls fail until then. A node at
 * a listed address is always ready, so one is left. A standby of another Hazelcast version, or one that waits for an
 * operator, is ready too, or the update would never go on.
 *
 * <table>
 *   <caption>Ready</caption>
 *   <tr><th>The node is <th>Ready
 *   <tr><td>active <td>yes
 *   <tr><td>a standby that should be able to join a running active node, for example behind a closed port <td>no:
 *       {@code OUT_OF_SERVICE}
 *   <tr><td>a standby whose active nodes have died <td>yes, because no other node could answer
 *   <tr><td>a standby whose active nodes differ in their Hazelcast version, use of TLS or cluster type <td>yes, so that
 *       the rolling update goes on
 * </table>
 *
 * <p>The contributor takes a node out of service only if a health group includes it, or
 * {@code management.health.supervisor-readiness.enabled} is {@code true}. Otherwise it reports {@code STANDBY} with
 * HTTP 200. Leave it out if your nodes are not meant to reach each other. With your own Hazelcast configuration, it is
 * always {@code UP}.
 *
 * <p>You can add the health indicator to the readiness group, as in
 * {@code readinessState,supervisorReadiness,distributedSupervisor}. It also takes out a node that is drained or
 * {@code CUT_OFF}. During a long outage of the database, that is every node.
 */
final class SupervisorReadiness extends AbstractHealthIndicator {

    static final String NAME = "supervisorReadiness";

    private final Supervisors supervisors;
    private final CompatibleMembers members;
    private final Status apart;

    SupervisorReadiness(Supervisors supervisors, CompatibleMembers members, Environment environment) {
        super("The supervisor does not answer");
        this.supervisors = supervisors;
        this.members = members;
        this.apart = isAskedFor(environment) ? Status.OUT_OF_SERVICE : SupervisorHealthIndicator.STANDBY;
    }

    /** Each contributor also counts for {@code /actuator/health}, which otherwise answers with HTTP 200 on a standby. */
    private static boolean isAskedFor(Environment environment) {
        Binder binder = Binder.get(environment);
        return binder.bind("management.health.supervisor-readiness.enabled", Boolean.class)
                        .orElseGet(() -> false)
                || binder
                        .bind("management.endpoint.health.group", Bindable.mapOf(String.class, String.class))
                        .orElseGet(Map::of)
                        .entrySet()
                        .stream()
                        .anyMatch(each -> each.getKey().contains(".include")
                                && each.getValue().contains(NAME));
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        List<NodeRole> roles = supervisors.all().stream()
                .flatMap(each -> each.operations().role().stream())
                .toList();
        List<String> missed = missed(roles, members.running());
        if (missed.isEmpty()) {
            builder.up();
        } else {
            builder.status(apart)
                    .withDetail(
                            "reason",
                            "this node has not joined the active nodes " + missed
                                    + "; check that their ports can be reached, and that they trust its certificate");
        }
    }

    /** The active nodes that serve requests in the place of this one. */
    static List<String> missed(List<NodeRole> roles, List<String> running) {
        if (roles.stream().anyMatch(role -> role.activeNodes().contains(role.address()))) {
            return List.of();
        }
        return roles.stream()
                .flatMap(role -> role.activeNodes().stream())
                .filter(running::contains)
                .distinct()
                .toList();
    }
}
