package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.boot.actuate.RoleViews.SummaryWithRole;
import io.github.distributedsupervisor.boot.actuate.SupervisorViews.Outcome;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Adds the role of this node to {@link SupervisorEndpoint#summary}, whose type is fixed, and parameters that only the web needs. */
@EndpointWebExtension(endpoint = SupervisorEndpoint.class)
@RegisterReflectionForBinding(SummaryWithRole.class)
final class SupervisorWebExtension {

    private final Supervisors supervisors;
    private final SupervisorEndpoint endpoint;

    SupervisorWebExtension(Supervisors supervisors, SupervisorEndpoint endpoint) {
        this.supervisors = supervisors;
        this.endpoint = endpoint;
    }

    @ReadOperation
    @Nullable
    Object about(
            @Selector String topic,
            @Selector String subject,
            @Nullable String supervisor,
            @Nullable String type,
            @Nullable String after,
            @Nullable String id,
            @Nullable String key,
            @Nullable String tenant) {
        String name = topic.equals("messages") ? subject : TypedNames.nameOf(subject, id, tenant);
        return endpoint.about(topic, name, supervisor, type, key, tenant, after);
    }

    @WriteOperation
    WebEndpointResponse<Outcome> actOnNode(
            @Selector String topic,
            @Selector String node,
            String action,
            @Nullable String supervisor,
            @Nullable String key,
            @Nullable String tenant,
            SecurityContext security) {
        return endpoint.actOnNode(topic, node, action, key, tenant, supervisor, security);
    }

    @ReadOperation
    @Nullable
    Object child(@Selector String child, @Nullable String supervisor, @Nullable String id, @Nullable String tenant) {
        return endpoint.child(TypedNames.nameOf(child, id, tenant), supervisor);
    }

    @WriteOperation
    WebEndpointResponse<Outcome> act(
            @Selector String child,
            String action,
            @Nullable String node,
            @Nullable String schedule,
            @Nullable String supervisor,
            @Nullable String id,
            @Nullable String tenant,
            SecurityContext security) {
        boolean assigns = action.equals(ChildActions.ASSIGN_TENANT);
        String name = TypedNames.nameOf(child, id, assigns ? null : tenant);
        return endpoint.act(name, action, node, schedule, assigns ? tenant : null, supervisor, security);
    }

    @DeleteOperation
    WebEndpointResponse<Outcome> terminate(
            @Selector String child,
            @Nullable String supervisor,
            @Nullable String id,
            @Nullable String tenant,
            SecurityContext security) {
        return endpoint.terminate(TypedNames.nameOf(child, id, tenant), supervisor, security);
    }

    @ReadOperation
    @Nullable
    Object summary(
            @Nullable String supervisor,
            @Nullable String prefix,
            @Nullable String contains,
            @Nullable ChildStatus status,
            @Nullable String type,
            @Nullable String node,
            @Nullable Integer limit,
            @Nullable String after,
            @Nullable Integer events,
            @Nullable String sort,
            @Nullable String tenant) {
        return RoleViews.withRole(
                supervisors.find(supervisor),
                () -> endpoint.summary(
                        supervisor, prefix, contains, status, type, node, limit, after, events, sort, tenant));
    }
}
