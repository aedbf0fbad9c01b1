package io.github.distributedsupervisor.boot.internal.setup.member;

import java.time.Duration;
import java.time.Instant;

/**
 * When the certificate of this node, or that of one of its authorities, expires.
 *
 * @param remaining negative once it has expired
 */
public record CertificateExpiry(String subject, Instant expires, Duration remaining, Validity validity) {

    /** How urgent the renewal is. */
    public enum Validity {
        VALID,
        EXPIRES_SOON,
        EXPIRED
    }

    static CertificateExpiry of(String subject, Instant expires, Instant now, Duration threshold) {
        Duration remaining = Duration.between(now, expires);
        Validity whileValid = remaining.compareTo(threshold) <= 0 ? Validity.EXPIRES_SOON : Validity.VALID;
        return new CertificateExpiry(
                subject, expires, remaining, remaining.isNegative() ? Validity.EXPIRED : whileValid);
    }
}
