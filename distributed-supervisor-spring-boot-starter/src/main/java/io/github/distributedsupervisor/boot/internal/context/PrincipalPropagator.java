package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.io.Serial;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.userdetails.User;

/**
 * Carries the principal in the form of release 0.7: for the nodes of that release, and from its messages and stored events. It is
 * restored after the {@link SecurityPropagator}, whose user stays as it is when no principal arrives.
 */
public final class PrincipalPropagator implements ContextPropagator {

    public static final String NAME = "security-principal";

    private final SecurityPropagator users;

    public PrincipalPropagator(SecurityPropagator users) {
        this.users = users;
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Returns an object of the application, or a list that describes a principal of OAuth 2. */
    @Override
    public @Nullable Object capture() {
        Authentication user = users.described();
        Object principal = user == null ? null : user.getPrincipal();
        if (principal == null || principal instanceof String || principal.getClass() == User.class) {
            return null;
        }
        Object own = OwnPrincipals.toSend(principal);
        return own != null ? own : TokenPrincipals.toSend(principal);
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        Authentication user = value == null ? null : SecurityPropagator.OF_MESSAGE.get();
        if (value != null && user != null && user.isAuthenticated()) {
            Object principal = value instanceof List<?> sent
                    ? TokenPrincipals.received(sent, user.getAuthorities())
                    : OwnPrincipals.received(value, user.getAuthorities());
            if (user instanceof UsernamePasswordAuthenticationToken) {
                users.enter(new NamedUser(user, principal));
            } else if (user instanceof RememberMeAuthenticationToken) {
                users.enter(new RememberMeAuthenticationToken(NAME, principal, user.getAuthorities()));
            }
        }
        return () -> {};
    }

    /** Keeps the name of the sender, which Spring would otherwise take from the principal's {@code toString()}. */
    static final class NamedUser extends UsernamePasswordAuthenticationToken {

        @Serial
        private static final long serialVersionUID = 1L;

        private final String name;

        NamedUser(Authentication user, Object principal) {
            super(principal, null, user.getAuthorities());
            this.name = user.getName();
        }

        @Override
        public String getName() {
            return name;
        }
    }
}
