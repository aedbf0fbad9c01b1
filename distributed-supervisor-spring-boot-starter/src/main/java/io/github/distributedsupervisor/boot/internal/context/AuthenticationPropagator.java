package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.boot.internal.context.UserCopies.Arrival;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import io.github.distributedsupervisor.internal.support.LogText;
import io.github.distributedsupervisor.spi.ContextPropagator;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.SimpleGrantedAuthority;

/**
 * Carries a true copy of the {@code Authentication} without its credentials, or the reason why there is none. It is restored after
 * {@link SecurityPropagator} and {@link PrincipalPropagator}, and replaces their user.
 *
 * <p>The value is bytes, which each codec can read. A context that cannot be read is left out, and their user would be a stand-in.
 */
public final class AuthenticationPropagator implements ContextPropagator, ApplicationClasses.Aware {

    public static final String NAME = UserHeader.CONTEXT;

    private static final Logger LOGGER = LogText.logger(AuthenticationPropagator.class);

    /** What has arrived with the message that a child handles on this thread. */
    private static final ThreadLocal<Arrival> ARRIVAL = new ThreadLocal<>();

    private final SecurityPropagator users;
    private final AtomicBoolean warned = new AtomicBoolean();
    private volatile @Nullable UserCopies copies;

    public AuthenticationPropagator(SecurityPropagator users) {
        this.users = users;
    }

    @Override
    public void use(ApplicationClasses classes) {
        copies = new UserCopies(classes);
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // equals would run code of the principal
    public @Nullable Object capture() {
        Authentication user = users.current();
        UnavailableUser unavailable = UnavailableUser.behind(user);
        if (unavailable != null) {
            return unavailable.sent();
        }
        if (user == null || isDescribedByTexts(user)) {
            return null;
        }
        Arrival arrival = ARRIVAL.get();
        if (arrival != null && arrival.user() == user && arrival.ofOtherVersion()) {
            return arrival.bytes(); // the next node may have the fields that this one has skipped
        }
        try {
            return Objects.requireNonNull(copies).write(user);
        } catch (RuntimeException | LinkageError e) {
            if (!(e instanceof NoTrueCopy) && arrival != null && arrival.user() == user) {
                return arrival.bytes(); // its eraseCredentials() does not expect that they are gone
            }
            String reason = NoTrueCopy.reasonOf(e);
            if (warned.compareAndSet(false, true)) {
                LOGGER.warn(
                        "Entities and durable listeners get the name and authorities of a {}, but not the principal,"
                                + " because {} Code that uses it there gets a PrincipalUnavailableException.",
                        user.getClass().getName(),
                        reason);
            }
            return Objects.requireNonNull(copies).writeRefusal(user, reason);
        }
    }

    /** Whether the other two propagators say all that is known about the user. */
    private static boolean isDescribedByTexts(Authentication user) {
        Class<?> type = user.getClass();
        return type == PrincipalPropagator.NamedUser.class
                || ((type == UsernamePasswordAuthenticationToken.class || type == AnonymousAuthenticationToken.class)
                        && user.isAuthenticated()
                        && user.getPrincipal() instanceof String
                        && user.getAuthorities().stream().allMatch(SimpleGrantedAuthority.class::isInstance));
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        Authentication described = value == null ? null : SecurityPropagator.OF_MESSAGE.get();
        if (value == null || described == null) {
            return () -> {};
        }
        Arrival arrival = Objects.requireNonNull(copies).read((byte[]) value, described);
        users.enter(arrival.user());
        ARRIVAL.set(arrival);
        return ARRIVAL::remove;
    }
}
