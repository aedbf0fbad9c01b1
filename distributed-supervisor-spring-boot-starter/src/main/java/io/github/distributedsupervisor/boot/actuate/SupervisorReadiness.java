package io.github.distributedsupervisor.boot.actuate;

import org.springframework.boot.health.contributor.AbstractHealthIndicator;
import org.springframework.boot.health.contributor.Health;

/** Shows why the supervisor keeps this node out of service. {@link NodeProbe} has the rules. */
final class SupervisorReadiness extends AbstractHealthIndicator {

    private final NodeProbe probe;

    SupervisorReadiness(NodeProbe probe) {
        super("The supervisor does not answer");
        this.probe = probe;
    }

    @Override
    protected void doHealthCheck(Health.Builder builder) {
        probe.whyNotReady().ifPresentOrElse(reason -> builder.outOfService().withDetail("reason", reason), builder::up);
    }
}
