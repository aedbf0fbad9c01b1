package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.boot.actuate.RoleViews.SummaryWithRole;
import org.jspecify.annotations.Nullable;
import org.springframework.aot.hint.annotation.RegisterReflectionForBinding;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.web.annotation.EndpointWebExtension;

/** Adds the role of this node to {@link SupervisorEndpoint#summary}, whose type is fixed, and parameters to {@code about}. */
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
            @Nullable String after) {
        return endpoint.about(topic, subject, supervisor, type, after);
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
            @Nullable String sort) {
        return RoleViews.withRole(
                supervisors.find(supervisor),
                () -> endpoint.summary(supervisor, prefix, contains, status, type, node, limit, after, events, sort));
    }
}
