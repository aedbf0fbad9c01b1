package io.github.distributedsupervisor.boot.internal.context;

import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import java.io.Serial;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.Advisor;
import org.springframework.aop.framework.Advised;
import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.core.ResolvableType;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.util.ReflectionUtils;

/**
 * A user of whom no true copy has arrived. It answers for the name and the authorities, and throws for all else.
 *
 * <p>It is a proxy of the sender's class, so that code which tests {@code instanceof} takes the same branch as in a bean, and
 * fails there. If that class cannot have a proxy, the test would silently fail. So the {@code SecurityContext} throws instead.
 */
final class UnavailableUser implements MethodInterceptor {

    private final Authentication described;
    private final List<GrantedAuthority> authorities;
    private final String reason;
    private final byte[] sent;

    /** The sender's class, if the proxy is no instance of it. */
    private @Nullable Class<?> lostClass;

    UnavailableUser(Authentication described, List<GrantedAuthority> authorities, String reason, byte[] sent) {
        this.described = described;
        this.authorities = List.copyOf(authorities);
        this.reason = reason;
        this.sent = sent;
    }

    /** Null for any other user. */
    static @Nullable UnavailableUser behind(@Nullable Authentication user) {
        if (user instanceof Advised proxy) {
            for (Advisor advisor : proxy.getAdvisors()) {
                if (advisor.getAdvice() instanceof UnavailableUser unavailable) {
                    return unavailable;
                }
            }
        }
        return null;
    }

    static SecurityContext contextOf(Authentication user, Supplier<SecurityContext> empty) {
        SecurityContext context = hasLostItsClass(user) ? new RefusingContext() : empty.get();
        context.setAuthentication(user);
        return context;
    }

    /** The user in a context, also in one that refuses it to the application. */
    static @Nullable Authentication in(SecurityContext context) {
        return context instanceof RefusingContext refusing ? refusing.user : context.getAuthentication();
    }

    private static boolean hasLostItsClass(@Nullable Authentication user) {
        UnavailableUser unavailable = behind(user);
        return unavailable != null && unavailable.lostClass != null;
    }

    /** The user that the other contexts of the message describe. */
    Authentication described() {
        return described;
    }

    /** What has arrived, and is passed on. The next node may be able to read it. */
    byte[] sent() {
        return sent;
    }

    /** Creates the proxy. */
    Authentication as(Class<?> type) {
        boolean hidden = UserClasses.isOfSpring(type) && !Modifier.isPublic(type.getModifiers());
        if (!type.isInterface() && !hidden) {
            Object proxy = interceptsAllOf(type) ? proxyOf(type) : null;
            if (proxy != null) {
                guardToken(proxy, type);
                return (Authentication) proxy;
            }
            lostClass = type;
        }
        return ProxyFactory.getProxy(Authentication.class, this);
    }

    /** A final method or a visible field would show an empty value. */
    private static boolean interceptsAllOf(Class<?> type) {
        for (Class<?> owner = type;
                owner != Object.class && !UserClasses.isOfSpring(owner);
                owner = owner.getSuperclass()) {
            Stream<Member> exposed = Stream.concat(
                    Stream.of(owner.getDeclaredFields()),
                    Stream.of(owner.getDeclaredMethods()).filter(method -> Modifier.isFinal(method.getModifiers())));
            if (exposed.anyMatch(each -> (each.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == 0)) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Object proxyOf(Class<?> type) {
        if (Modifier.isFinal(type.getModifiers()) || type.isSealed()) {
            return null;
        }
        ProxyFactory factory = new ProxyFactory();
        factory.setTargetClass(type);
        factory.setProxyTargetClass(true);
        factory.addAdvice(this);
        try {
            return factory.getProxy(type.getClassLoader());
        } catch (AopConfigException e) {
            return null; // its constructors are private
        }
    }

    /** Spring's classes for OAuth 2 return their token from a final method. */
    private void guardToken(Object proxy, Class<?> type) {
        for (Field field : Credentials.fieldsOf(type)) {
            if (field.getType().getSimpleName().equals("OAuth2Token")) {
                ReflectionUtils.setField(
                        field,
                        proxy,
                        proxyOf(ResolvableType.forField(field, type).resolve(field.getType())));
            }
        }
    }

    @Override
    public @Nullable Object invoke(MethodInvocation call) {
        if (call.getMethod().getParameterCount() > 0) {
            throw failure();
        }
        return switch (call.getMethod().getName()) {
            case "getName" -> described.getName();
            case "getAuthorities" -> authorities;
            case "isAuthenticated" -> described.isAuthenticated();
            case "getCredentials", "getDetails", "eraseCredentials" -> null;
            case "toString" -> "the user " + described.getName() + " " + authorities + " without its principal";
            default -> throw failure();
        };
    }

    private PrincipalUnavailableException failure() {
        return new PrincipalUnavailableException("the caller's user has no true copy here, because " + reason
                + (lostClass == null
                        ? " Use only getName() and getAuthorities() of the Authentication, or pass what you need as an"
                                + " argument or in the event."
                        : " Its name and authorities are available if " + lostClass.getName()
                                + " can be extended, and has"
                                + " only private fields and no final methods, or if distributed-supervisor.propagate-except"
                                + " lists security-principal."));
    }

    /** Throws for as long as it holds a user that has lost its class. */
    private static final class RefusingContext implements SecurityContext {

        @Serial
        private static final long serialVersionUID = 1L;

        private @Nullable Authentication user;

        @Override
        public @Nullable Authentication getAuthentication() {
            UnavailableUser unavailable = behind(user);
            if (unavailable != null && unavailable.lostClass != null) {
                throw unavailable.failure();
            }
            return user;
        }

        @Override
        public void setAuthentication(@Nullable Authentication newUser) {
            user = newUser;
        }
    }
}
