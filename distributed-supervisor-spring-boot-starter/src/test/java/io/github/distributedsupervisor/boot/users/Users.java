package io.github.distributedsupervisor.boot.users;

import static org.junit.jupiter.api.Named.named;

import java.math.BigDecimal;
import java.net.MalformedURLException;
import java.net.URI;
import java.net.URL;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Named;
import org.springframework.mock.web.MockHttpServletRequest;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.authentication.ott.OneTimeTokenAuthentication;
import org.springframework.security.core.AuthenticatedPrincipal;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.CredentialsContainer;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.authority.SimpleGrantedAuthority;
import org.springframework.security.core.context.SecurityContext;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.oauth2.client.authentication.OAuth2AuthenticationToken;
import org.springframework.security.oauth2.core.OAuth2AccessToken;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.OidcUserInfo;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUserAuthority;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.oauth2.core.user.OAuth2UserAuthority;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.BearerTokenAuthentication;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationConverter;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;
import org.springframework.security.oauth2.server.resource.introspection.OAuth2IntrospectionAuthenticatedPrincipal;
import org.springframework.security.test.web.servlet.request.SecurityMockMvcRequestPostProcessors;
import org.springframework.security.web.authentication.WebAuthenticationDetails;
import org.springframework.security.web.authentication.preauth.PreAuthenticatedAuthenticationToken;
import org.springframework.security.web.authentication.switchuser.SwitchUserGrantedAuthority;
import org.springframework.util.LinkedCaseInsensitiveMap;

/** Users as the logins of Spring Security and of applications create them. Each credential begins with {@link #SECRET}. */
final class Users {

    static final String SECRET = "hunter2";
    static final String PASSWORD = SECRET + "-password";
    static final String TOKEN = SECRET + "-opaque-token";
    static final Instant ISSUED = Instant.parse("2026-01-01T00:00:00.123Z");

    static final List<GrantedAuthority> ROLES = List.of(
            new SimpleGrantedAuthority("ROLE_USER"),
            FactorGrantedAuthority.withFactor("PASSWORD").issuedAt(ISSUED).build());

    private Users() {}

    record Address(String street, int number) {}

    record Customer(String name, @Nullable String phone) implements AuthenticatedPrincipal {
        @Override
        public String getName() {
            return name;
        }
    }

    record Profile(
            List<Address> addresses,
            Map<String, BigDecimal> limits,
            Optional<LocalDate> born,
            EnumSet<DayOfWeek> days,
            Set<String> tags,
            Instant passwordChangedAt,
            int tokenVersion,
            int maxSessions) {}

    record Scope(String area) implements GrantedAuthority {
        @Override
        public String getAuthority() {
            return "AREA_" + area;
        }
    }

    static class Employee extends User {
        private final String phone = "+44 20 7946 0000".strip();
        private final Profile profile = new Profile(
                List.of(new Address("High Street", 7)),
                Map.of("daily", new BigDecimal("10.50")),
                Optional.of(LocalDate.of(1990, 2, 3)),
                EnumSet.of(DayOfWeek.MONDAY),
                new TreeSet<>(Set.of("b", "a")),
                ISSUED,
                3,
                2);

        Employee() {
            super("ann", PASSWORD, true, true, false, true, ROLES);
        }

        String phone() {
            return phone;
        }

        Profile profile() {
            return profile;
        }
    }

    /** Only Spring's interfaces tell that its fields are credentials. */
    static final class Clerk implements UserDetails, CredentialsContainer {
        final String desk;
        final String hidden;
        final String hiddenAgain;
        char @Nullable [] hiddenPin = (SECRET + "-pin").toCharArray();
        final String hiddenPinAgain;

        Clerk(String desk) {
            this.desk = desk;
            this.hidden = SECRET + "-hash";
            this.hiddenAgain = hidden;
            this.hiddenPinAgain = SECRET + "-pin";
        }

        @Override
        public Collection<GrantedAuthority> getAuthorities() {
            return ROLES;
        }

        @Override
        public String getPassword() {
            return hidden;
        }

        @Override
        public String getUsername() {
            return "ann";
        }

        /** Fails the second time. */
        @Override
        public void eraseCredentials() {
            Arrays.fill(Objects.requireNonNull(hiddenPin), ' ');
            hiddenPin = null;
        }
    }

    record Member(long id, OidcUser login) implements AuthenticatedPrincipal {
        @Override
        public String getName() {
            return login.getName();
        }
    }

    static class ShopToken extends AbstractAuthenticationToken {
        private final Object principal;
        private final String shop;
        private final String hidden;

        ShopToken(Object principal, String shop) {
            super(ROLES);
            this.principal = principal;
            this.shop = shop;
            this.hidden = TOKEN;
            setAuthenticated(true);
        }

        String shop() {
            return shop;
        }

        @Override
        public Object getCredentials() {
            return hidden;
        }

        @Override
        public Object getPrincipal() {
            return principal;
        }
    }

    static final class FinalToken extends ShopToken {
        FinalToken(Object principal) {
            super(principal, "main");
        }
    }

    static Authentication loggedIn(Object principal) {
        UsernamePasswordAuthenticationToken user =
                UsernamePasswordAuthenticationToken.authenticated(principal, PASSWORD, ROLES);
        user.setDetails(new WebAuthenticationDetails("127.0.0.1", SECRET + "-session"));
        return user;
    }

    static Jwt.Builder jwt() {
        return Jwt.withTokenValue(TOKEN)
                .header("alg", "RS256")
                .subject("ann")
                .issuedAt(ISSUED)
                .expiresAt(ISSUED.plusSeconds(300))
                .claim("iss", issuer())
                .claim("scope", "read write")
                .claim("level", 3L)
                .claim("verified", true)
                .claim("realm_access", Map.of("roles", List.of("user")));
    }

    /** What a resource server makes of a token. */
    static Authentication ofResourceServer(Jwt jwt) {
        return new JwtAuthenticationConverter().convert(jwt);
    }

    private static URL issuer() {
        try {
            return URI.create("https://localhost/realm").toURL();
        } catch (MalformedURLException e) {
            throw new AssertionError(e);
        }
    }

    private static OidcUser oidcUser() {
        OidcIdToken token = new OidcIdToken(
                TOKEN, ISSUED, ISSUED.plusSeconds(60), jwt().build().getClaims());
        OidcUserInfo info = new OidcUserInfo(Map.of("sub", "ann", "email", "ann@acme.example"));
        return new DefaultOidcUser(List.of(new OidcUserAuthority(token, info)), token, info, "email");
    }

    private static Authentication ofOAuth2() {
        Map<String, Object> attributes = new HashMap<>(Map.of("id", 7, "login", "ann"));
        attributes.put("company", null);
        List<GrantedAuthority> authorities = List.of(new OAuth2UserAuthority(attributes, "id"));
        return new OAuth2AuthenticationToken(new DefaultOAuth2User(authorities, attributes, "id"), authorities, "hub");
    }

    private static Authentication ofMockMvc() {
        MockHttpServletRequest request = new MockHttpServletRequest();
        SecurityMockMvcRequestPostProcessors.jwt().postProcessRequest(request);
        return Collections.list(request.getAttributeNames()).stream()
                .map(request::getAttribute)
                .filter(SecurityContext.class::isInstance)
                .map(context -> Objects.requireNonNull(((SecurityContext) context).getAuthentication()))
                .findFirst()
                .orElseThrow();
    }

    static Stream<Named<Authentication>> copyable() {
        User ann = new User("ann", PASSWORD, ROLES);
        OidcUser oidc = oidcUser();
        OAuth2AccessToken opaque = new OAuth2AccessToken(
                OAuth2AccessToken.TokenType.BEARER, TOKEN, ISSUED, ISSUED.plusSeconds(60), Set.of("read"));
        return Stream.of(
                named("resource server", ofResourceServer(jwt().build())),
                named("JWT with a name", new JwtAuthenticationToken(jwt().build(), ROLES, "Ann")),
                named("jwt() of MockMvc", ofMockMvc()),
                named("OpenID Connect", new OAuth2AuthenticationToken(oidc, oidc.getAuthorities(), "keycloak")),
                named("OAuth 2", ofOAuth2()),
                named(
                        "opaque token",
                        new BearerTokenAuthentication(
                                new OAuth2IntrospectionAuthenticatedPrincipal(
                                        Map.of("sub", "ann", "active", true), ROLES),
                                opaque,
                                ROLES)),
                named("form", loggedIn(ann)),
                named(
                        "name only",
                        UsernamePasswordAuthenticationToken.authenticated("ann", PASSWORD, ROLES.subList(0, 1))),
                named(
                        "password like the name",
                        UsernamePasswordAuthenticationToken.authenticated(
                                new User("admin", "admin", ROLES), "admin", ROLES)),
                named("not logged in", UsernamePasswordAuthenticationToken.unauthenticated("ann", PASSWORD)),
                named("remember me", new RememberMeAuthenticationToken(SECRET, ann, ROLES)),
                named("anonymous", new AnonymousAuthenticationToken(SECRET, "guest", ROLES)),
                named("pre-authenticated", new PreAuthenticatedAuthenticationToken(ann, new Thread(() -> {}), ROLES)),
                named("testing", new TestingAuthenticationToken("ann", PASSWORD, ROLES)),
                named("one-time token", new OneTimeTokenAuthentication(ann, ROLES)),
                named(
                        "switched user",
                        UsernamePasswordAuthenticationToken.authenticated(
                                "bob", null, List.of(new SwitchUserGrantedAuthority("ROLE_PREVIOUS", loggedIn(ann))))),
                named("own authority", new TestingAuthenticationToken("ann", PASSWORD, new Scope("north"))),
                named("own token", new ShopToken(new Customer("ann", "0123"), "main")),
                named("own final token", new FinalToken(new Customer("ann", "0123"))),
                named("record", loggedIn(new Customer("ann", "0123"))),
                named("subclass of User", loggedIn(new Employee())),
                named("declared credentials", loggedIn(new Clerk("front"))),
                named("wrapper of an OidcUser", loggedIn(new Member(7, oidc))));
    }

    /** Has a field that no node can copy. */
    record Connected(String name, Thread worker) implements AuthenticatedPrincipal {
        Connected() {
            this("ann", Thread.currentThread());
        }

        @Override
        public String getName() {
            return name;
        }
    }

    record Manager(String name, String secretary) implements AuthenticatedPrincipal {
        @Override
        public String getName() {
            return name;
        }
    }

    /** Its password is in no single field. */
    record Split(String first, String second) implements UserDetails {
        @Override
        public Collection<GrantedAuthority> getAuthorities() {
            return ROLES;
        }

        @Override
        public String getPassword() {
            return first + second;
        }

        @Override
        public String getUsername() {
            return "ann";
        }
    }

    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Holder(Object content, char[] pin, long secret) implements AuthenticatedPrincipal {
        @Override
        public String getName() {
            return "ann";
        }
    }

    /** Its credential is a primitive number. */
    static class CodeToken extends UsernamePasswordAuthenticationToken {
        private final int code;

        CodeToken(int code) {
            super("ann", null, ROLES);
            this.code = code;
        }

        @Override
        public Object getCredentials() {
            return code;
        }
    }

    /** The name of each is a part of its reason. */
    static Stream<Named<Authentication>> uncopyable() {
        return Stream.of(
                named("java.lang.Thread", loggedIn(new Connected())),
                named("larger than 8 KB", loggedIn(new Customer("ann", "0".repeat(9_000)))),
                named("secretary may hold a credential", loggedIn(new Manager("ann", SECRET))),
                named("would still know its password", loggedIn(new Split(SECRET, "-half"))),
                named("pin may hold a credential", loggedIn(new Holder("", SECRET.toCharArray(), 0))),
                named("secret may hold a credential", loggedIn(new Holder("", new char[0], 471_108))),
                named("CodeToken would still know", new CodeToken(471_108)),
                named(
                        "would not find the same keys",
                        loggedIn(new Holder(new LinkedCaseInsensitiveMap<>(), new char[0], 0))),
                named("no plain value", new ShopToken(new Connected(), "main")),
                named(
                        "8 KB",
                        new JwtAuthenticationToken(
                                jwt().claim("groups", "g".repeat(9_000)).build(), ROLES)));
    }
}
