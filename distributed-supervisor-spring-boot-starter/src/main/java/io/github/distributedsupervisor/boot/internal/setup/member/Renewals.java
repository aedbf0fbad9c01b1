package io.github.distributedsupervisor.boot.internal.setup.member;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import io.github.distributedsupervisor.boot.internal.setup.member.CertificateExpiry.Validity;
import io.github.distributedsupervisor.internal.support.LogText;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Keeps the credentials for new connections. It applies reloaded ones once they are valid, and warns before they expire. */
final class Renewals {

    private static final Logger LOGGER = LogText.logger(Renewals.class);
    private static final Duration REPEAT = Duration.ofDays(1);

    private record Waiting(Credentials credentials, Instant until) {}

    private record Warning(Validity validity, Instant at) {}

    private final Supplier<Instant> clock;
    private final Duration threshold;
    private volatile Credentials current;
    private @Nullable Waiting waiting;
    private @Nullable Warning lastWarning;

    Renewals(Credentials first, Duration threshold, Supplier<Instant> clock) {
        first.check();
        this.current = first;
        this.threshold = threshold;
        this.clock = clock;
    }

    SSLContext context() {
        return current.context();
    }

    Optional<CertificateExpiry> expiry() {
        return current.expiry(clock.get(), threshold);
    }

    /** A bundle that cannot work must not cut a running node off. Its files may also be only half written. */
    synchronized void reload(Supplier<Credentials> loader) {
        try {
            applyOrWait(loader.get());
        } catch (InvalidSupervisorSetupException e) {
            LOGGER.error("This node keeps its earlier certificates after a reload. {} {}", e.getMessage(), e.action());
        }
    }

    private void applyOrWait(Credentials next) {
        Optional<Instant> begin = next.nextBeginAfter(clock.get());
        try {
            next.check();
        } catch (InvalidSupervisorSetupException e) {
            waiting = new Waiting(next, begin.orElseThrow(() -> e));
            LOGGER.warn(
                    "The reloaded SSL bundle '{}' is not valid before {}. This node applies it then.",
                    next.name(),
                    waiting.until());
            return;
        }
        current = next;
        waiting = null;
        lastWarning = null;
        LOGGER.info("New connections between members use the reloaded SSL bundle '{}'.", next.name());
    }

    /** Does what is due. It is called regularly, because the clock can be set while a timer waits. */
    synchronized void tick() {
        Waiting due = waiting;
        if (due != null && clock.get().isAfter(due.until())) {
            waiting = null;
            reload(due::credentials);
        }
        expiry().filter(expiry -> expiry.validity() != Validity.VALID).ifPresent(this::warn);
    }

    private void warn(CertificateExpiry expiry) {
        Instant now = clock.get();
        if (lastWarning != null
                && lastWarning.validity() == expiry.validity()
                && now.isBefore(lastWarning.at().plus(REPEAT))) {
            return;
        }
        lastWarning = new Warning(expiry.validity(), now);
        String text =
                "The certificate '{}' of the SSL bundle '{}' {} at {}. Without a valid one, no node can start or connect."
                        + " Renew it, and restart this node unless the bundle has 'reload-on-update'.";
        if (expiry.validity() == Validity.EXPIRED) {
            LOGGER.error(text, expiry.subject(), current.name(), "has expired", expiry.expires());
        } else {
            LOGGER.warn(text, expiry.subject(), current.name(), "expires", expiry.expires());
        }
    }
}
