package io.github.distributedsupervisor.boot.actuate;

import io.github.distributedsupervisor.boot.internal.setup.member.OwnMember;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;

/**
 * Adds the member's certificate to the details. It leaves the status alone: open connections outlast the certificate, and a
 * node that a probe restarts could not come back.
 */
record CertificateHealth(HealthIndicator supervisors, OwnMember member) implements HealthIndicator {

    @Override
    public Health health() {
        Health health = Objects.requireNonNull(supervisors.health());
        Health.Builder builder = Health.status(health.getStatus()).withDetails(health.getDetails());
        member.certificateExpiry()
                .ifPresent(expiry -> builder.withDetail(
                        "member-certificate",
                        Map.of(
                                "subject",
                                expiry.subject(),
                                "expires",
                                expiry.expires(),
                                "validity",
                                expiry.validity())));
        return builder.build();
    }
}
