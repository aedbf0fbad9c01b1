package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.spi.ContextPropagator;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.Principal;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.AuthenticationTrustResolver;
import org.springframework.security.authentication.AuthenticationTrustResolverImpl;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolderStrategy;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.util.StringUtils;

/**
 * Carries who the user of Spring Security is: the name, the authorities, and how the user has logged in. Receipts depend on these
 * texts, and release 0.7 reads them. {@link AuthenticationPropagator} replaces the user that is made of them with a true copy.
 */
public final class SecurityPropagator implements ContextPropagator {

    public static final String NAME = "security";

    /** The user in the Reactor context of the subscriber that sends a message on this thread. */
    static final ThreadLocal<Authentication> OF_SUBSCRIBER = new ThreadLocal<>();

    /** The user of the message that a child handles on this thread. */
    static final ThreadLocal<Authentication> OF_MESSAGE = new ThreadLocal<>();

    /** The name with which that user has arrived. That of a copy may differ, if it is the text of the principal. */
    private static final ThreadLocal<String> SENT_NAME = new ThreadLocal<>();

    private static final AuthenticationTrustResolver TRUST = new AuthenticationTrustResolverImpl();

    private final Supplier<SecurityContextHolderStrategy> holder;

    private enum Login {
        FULL,
        REMEMBERED,
        ANONYMOUS,
        NONE
    }

    public SecurityPropagator(Supplier<SecurityContextHolderStrategy> holder) {
        this.holder = holder;
        ReactorUser.enable();
    }

    @Override
    public String name() {
        return NAME;
    }

    /** Returns texts: the kind of login, whether the principal is a {@link UserDetails}, the name, the authorities. */
    @Override
    public @Nullable Object capture() {
        Authentication user = described();
        if (user == null) {
            return null;
        }
        List<String> texts = new ArrayList<>();
        texts.add(loginOf(user).name());
        texts.add(String.valueOf(user.getPrincipal() instanceof UserDetails));
        texts.add(sentNameOf(user));
        Objects.requireNonNullElse(user.getAuthorities(), List.<GrantedAuthority>of()).stream()
                .map(GrantedAuthority::getAuthority)
                .filter(StringUtils::hasText)
                .forEach(texts::add);
        return texts;
    }

    @Nullable
    Authentication current() {
        Authentication ofSubscriber = OF_SUBSCRIBER.get();
        return ofSubscriber != null
                ? ofSubscriber
                : UnavailableUser.in(holder.get().getContext());
    }

    /** Like {@link #current}, but for a user without a true copy, it is the one that the texts of its message describe. */
    @Nullable
    Authentication described() {
        Authentication user = current();
        UnavailableUser unavailable = UnavailableUser.behind(user);
        return unavailable != null ? unavailable.described() : user;
    }

    /** The name under which a user travels, which is the same on each hop. */
    @SuppressWarnings("ReferenceEquality") // equals would run code of the principal
    static String sentNameOf(Authentication user) {
        String arrived = user == OF_MESSAGE.get() ? SENT_NAME.get() : null;
        return arrived != null ? arrived : nameOf(user);
    }

    /**
     * Spring names a principal that has no name by its {@code toString()}. That text may show a password, or differ for
     * each request, and the name of a token may be the token itself. Such a user gets a hash for a name.
     */
    private static String nameOf(Authentication user) {
        String name = Objects.toString(user.getName(), "");
        Object principal = user.getPrincipal();
        if (Credentials.mayBeIn(name)
                || (!(user instanceof UsernamePasswordAuthenticationToken)
                        && (name.equals(user.getCredentials()) || Credentials.keepsAsOne(user, name)))) {
            return hashOf(name);
        }
        if (principal == null
                || hasName(principal)
                || isNameOfEntity(name, principal)
                || !name.equals(principal.toString())) {
            return name;
        }
        boolean isAddress =
                name.equals(principal.getClass().getName() + "@" + Integer.toHexString(principal.hashCode()));
        if (!isAddress && !Credentials.mayBeIn(principal)) {
            return name;
        }
        List<String> fields = Credentials.plainFieldsOf(principal);
        return fields.stream().anyMatch(field -> field.endsWith("=" + name))
                ? name
                : hashOf(fields.isEmpty() ? name : fields.toString());
    }

    /** Whether Spring takes the name from the principal, and not from its {@code toString()}. */
    static boolean hasName(Object principal) {
        return principal instanceof String
                || principal instanceof UserDetails
                || principal instanceof AuthenticatedPrincipal
                || principal instanceof Principal;
    }

    /** Spares an entity its {@code toString()}, which may load its associations. */
    private static boolean isNameOfEntity(String name, Object principal) {
        return UserShape.of(principal.getClass()).persistent()
                && Credentials.plainFieldsOf(principal).stream().anyMatch(field -> field.endsWith("=" + name));
    }

    private static String hashOf(String text) {
        try {
            byte[] hash = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("each JVM has SHA-256", e);
        }
    }

    /** The same user may repeat a call after another kind of login, or with other authorities. */
    @Override
    public Object identityOf(Object value) {
        List<?> texts = (List<?>) value;
        Login login = Login.valueOf((String) texts.get(0));
        return List.of((login == Login.REMEMBERED ? Login.FULL : login).name(), texts.get(2));
    }

    private static Login loginOf(Authentication user) {
        if (!user.isAuthenticated()) {
            return Login.NONE;
        }
        if (TRUST.isAnonymous(user)) {
            return Login.ANONYMOUS;
        }
        return TRUST.isRememberMe(user) ? Login.REMEMBERED : Login.FULL;
    }

    @Override
    public Runnable restore(@Nullable Object value) {
        SecurityContextHolderStrategy strategy = holder.get();
        if (strategy.getClass().getName().endsWith(".GlobalSecurityContextHolderStrategy")) {
            return () -> {}; // all threads share one user, whom a child must not replace. The class is not public
        }
        if (value == null) {
            strategy.clearContext(); // new threads may inherit an empty context, and would share it
        } else {
            List<String> texts =
                    ((List<?>) value).stream().map(String.class::cast).toList();
            enter(userOf(texts));
            SENT_NAME.set(texts.get(2));
        }
        return () -> {
            OF_MESSAGE.remove();
            SENT_NAME.remove();
            strategy.clearContext();
        };
    }

    /** Makes this the user of the message, until the result of {@link #restore} is run. */
    void enter(Authentication user) {
        SecurityContextHolderStrategy strategy = holder.get();
        OF_MESSAGE.set(user);
        strategy.setContext(UnavailableUser.contextOf(user, strategy::createEmptyContext));
    }

    private static Authentication userOf(List<String> texts) {
        String name = texts.get(2);
        List<GrantedAuthority> authorities = AuthorityUtils.createAuthorityList(texts.subList(3, texts.size()));
        Object principal = name;
        if (Boolean.parseBoolean(texts.get(1)) && !name.isEmpty()) {
            User details = new User(name, "", authorities);
            details.eraseCredentials();
            principal = details;
        }
        return switch (Login.valueOf(texts.get(0))) {
            case FULL -> UsernamePasswordAuthenticationToken.authenticated(principal, null, authorities);
            case REMEMBERED -> new RememberMeAuthenticationToken(NAME, principal, authorities);
            case ANONYMOUS -> new AnonymousAuthenticationToken(NAME, principal, authorities);
            case NONE -> UsernamePasswordAuthenticationToken.unauthenticated(principal, null);
        };
    }
}
