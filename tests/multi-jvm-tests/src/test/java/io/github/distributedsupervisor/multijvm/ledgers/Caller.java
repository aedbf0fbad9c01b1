package io.github.distributedsupervisor.multijvm.ledgers;

import java.util.Objects;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;

/** The tenant and the user of a thread. */
public final class Caller {

    /** Stands for no tenant and for no user in commands and tables. */
    public static final String NONE = "-";

    static final ThreadLocal<@Nullable String> TENANT = new ThreadLocal<>();

    private Caller() {}

    public static String userOf(String tenant) {
        return "clerk-of-" + tenant;
    }

    /** Works like a request of the tenant's user, or like a job, which has no user. */
    static long as(String tenant, boolean loggedIn, LongSupplier work) {
        TENANT.set(tenant.equals(NONE) ? null : tenant);
        if (loggedIn) {
            UserDetails user = User.withUsername(userOf(tenant))
                    .password("{noop}secret")
                    .roles("CLERK")
                    .build();
            SecurityContextHolder.getContext()
                    .setAuthentication(
                            UsernamePasswordAuthenticationToken.authenticated(user, null, user.getAuthorities()));
        }
        try {
            return work.getAsLong();
        } finally {
            TENANT.remove();
            SecurityContextHolder.clearContext();
        }
    }

    static String tenant() {
        return Objects.requireNonNullElse(TENANT.get(), NONE);
    }

    static String user() {
        Authentication user = SecurityContextHolder.getContext().getAuthentication();
        return user == null ? NONE : user.getName();
    }
}
