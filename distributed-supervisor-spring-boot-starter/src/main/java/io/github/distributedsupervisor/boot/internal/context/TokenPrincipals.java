package io.github.distributedsupervisor.boot.internal.context;

import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.OidcUserInfo;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.oauth2.core.user.OAuth2User;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.util.ClassUtils;

/** Gives a {@code Jwt}, an {@code OidcUser} or an {@code OAuth2User} the form that release 0.7 sends and reads: its claims. */
final class TokenPrincipals {

    private static final String JWT = "jwt";
    private static final String OIDC = "oidc";
    private static final String OAUTH = "oauth2";

    private static final boolean HAS_JWT = isPresent("org.springframework.security.oauth2.jwt.Jwt");
    private static final boolean HAS_USERS = isPresent("org.springframework.security.oauth2.core.user.OAuth2User");

    private TokenPrincipals() {}

    private static boolean isPresent(String name) {
        return ClassUtils.isPresent(name, TokenPrincipals.class.getClassLoader());
    }

    /** Returns the kind of principal, its claims and, for a user, the claim that has its name. Null for other principals. */
    static @Nullable List<Object> toSend(Object principal) {
        List<Object> ofJwt = HAS_JWT ? Jwts.toSend(principal) : null;
        return ofJwt == null && HAS_USERS ? Users.toSend(principal) : ofJwt;
    }

    static Object received(List<?> sent, Collection<? extends GrantedAuthority> authorities) {
        boolean isJwt = sent.get(0).equals(JWT);
        if (!(isJwt ? HAS_JWT : HAS_USERS)) {
            throw new IllegalStateException("this node lacks the classes of Spring Security for OAuth 2");
        }
        Map<String, Object> claims = new LinkedHashMap<>();
        ((Map<?, ?>) sent.get(1)).forEach((key, value) -> claims.put((String) key, value));
        return isJwt ? Jwts.of(claims) : Users.of(sent.get(0).equals(OIDC), claims, (String) sent.get(2), authorities);
    }

    private static Map<String, Object> withoutCredentials(Map<?, ?> claims) {
        Map<String, Object> kept = new LinkedHashMap<>();
        claims.forEach((key, value) -> {
            if (value != null && !Credentials.isNamedBy(String.valueOf(key))) {
                Object plain = plain(value);
                if (!Credentials.mayBeIn(plain)) {
                    kept.put(String.valueOf(key), plain);
                }
            }
        });
        return kept;
    }

    /** Parsers have their own classes for maps and lists. Spring converts a text to a URL when one is asked for. */
    private static Object plain(Object value) {
        if (value instanceof Map<?, ?> map) {
            return withoutCredentials(map);
        }
        if (value instanceof Collection<?> elements) {
            return elements.stream()
                    .filter(element -> element != null)
                    .map(TokenPrincipals::plain)
                    .toList();
        }
        return value instanceof Number || value instanceof Boolean || value instanceof Instant
                ? value
                : value.toString();
    }

    /** Loaded only with spring-security-oauth2-jose. */
    private static final class Jwts {

        static @Nullable List<Object> toSend(Object principal) {
            return principal instanceof Jwt jwt ? List.of(JWT, withoutCredentials(jwt.getClaims())) : null;
        }

        static Object of(Map<String, Object> claims) {
            return Jwt.withTokenValue(UserFormat.NO_CREDENTIAL)
                    .header("alg", "none")
                    .claims(all -> all.putAll(claims))
                    .build();
        }
    }

    /** Loaded only with spring-security-oauth2-core. */
    private static final class Users {

        static @Nullable List<Object> toSend(Object principal) {
            if (!(principal instanceof OAuth2User user)) {
                return null;
            }
            Map<String, Object> claims = withoutCredentials(user.getAttributes());
            return claims.entrySet().stream()
                    .filter(claim -> claim.getValue().toString().equals(user.getName()))
                    .findFirst()
                    .map(name -> List.of(user instanceof OidcUser ? OIDC : OAUTH, claims, name.getKey()))
                    .orElse(null);
        }

        static Object of(
                boolean isOidc,
                Map<String, Object> claims,
                String nameKey,
                Collection<? extends GrantedAuthority> authorities) {
            if (!isOidc) {
                return new DefaultOAuth2User(authorities, claims, nameKey);
            }
            OidcIdToken token = OidcIdToken.withTokenValue(UserFormat.NO_CREDENTIAL)
                    .claims(all -> all.putAll(claims))
                    .build();
            return new DefaultOidcUser(authorities, token, new OidcUserInfo(claims), nameKey);
        }
    }
}
