package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.security.authentication.AbstractAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import org.springframework.security.oauth2.core.oidc.OidcIdToken;
import org.springframework.security.oauth2.core.oidc.user.DefaultOidcUser;
import org.springframework.security.oauth2.core.oidc.user.OidcUser;
import org.springframework.security.oauth2.core.user.DefaultOAuth2User;
import org.springframework.security.oauth2.core.user.OAuth2User;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** What an {@code AuditorAware} that casts the principal finds in an entity. */
@SpringJUnitConfig(PrincipalsTest.Application.class)
class PrincipalsTest {

    private static final String SECRET = "hunter2";
    private static final List<GrantedAuthority> ROLES = AuthorityUtils.createAuthorityList("ROLE_USER");
    private static final AtomicReference<@Nullable Authentication> SEEN = new AtomicReference<>();

    record Login(long id, String email, @Nullable String password) {}

    record Client(String name, @Nullable String key) {}

    record Wrapper(String kind, Login login) {}

    @Retention(RetentionPolicy.RUNTIME)
    @interface Entity {}

    @Entity
    record Row(long id, String password) {}

    static final class Details implements UserDetails {
        final Long id = 7L;
        private final String username = "ann";
        private final String password;
        private final Collection<? extends GrantedAuthority> authorities = ROLES;

        Details(String password) {
            this.password = password;
        }

        @Override
        public Collection<? extends GrantedAuthority> getAuthorities() {
            return authorities;
        }

        @Override
        public String getPassword() {
            return password;
        }

        @Override
        public String getUsername() {
            return username;
        }
    }

    static final class Employee extends User {
        final long id;

        Employee(long id) {
            super("ann", SECRET, ROLES);
            this.id = id;
        }
    }

    static final class KeyToken extends AbstractAuthenticationToken {
        private final String apiKey;

        KeyToken(String apiKey) {
            super(ROLES);
            this.apiKey = apiKey;
            setAuthenticated(true);
        }

        @Override
        public @Nullable Object getCredentials() {
            return null;
        }

        @Override
        public Object getPrincipal() {
            return apiKey;
        }
    }

    interface Audited {
        void look();

        void lookFromOther();
    }

    @SupervisedEntity("audited")
    static class AuditedEntity extends EntityChild<Integer> implements Audited {

        private final transient DistributedSupervisor supervisor;

        AuditedEntity(DistributedSupervisor supervisor) {
            super(0);
            this.supervisor = supervisor;
        }

        @Override
        public void look() {
            SEEN.set(SecurityContextHolder.getContext().getAuthentication());
        }

        @Override
        public void lookFromOther() {
            supervisor.entity(Audited.class, "other").look();
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {

        @Bean
        @Scope("prototype")
        AuditedEntity audited(DistributedSupervisor supervisor) {
            return new AuditedEntity(supervisor);
        }
    }

    @Autowired
    DistributedSupervisor supervisor;

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    private static Authentication ann(Object principal) {
        return new TestingAuthenticationToken(principal, SECRET, ROLES) {
            @Override
            public String getName() {
                return "ann";
            }
        };
    }

    /** The user passes through two entities. */
    private static Authentication seen(DistributedSupervisor supervisor, Authentication user) {
        SecurityContextHolder.getContext().setAuthentication(user);
        supervisor.entity(Audited.class, "first").lookFromOther();
        return Objects.requireNonNull(SEEN.getAndSet(null));
    }

    private <T> T arrived(Object principal, Class<T> type) {
        Authentication user = seen(supervisor, ann(principal));
        assertThat(user.getName()).isEqualTo("ann");
        assertThat(user.getCredentials()).isNull();
        assertThat(user.getPrincipal()).isInstanceOf(type);
        return type.cast(Objects.requireNonNull(user.getPrincipal()));
    }

    @Test
    void springsUserArrivesWithoutItsPassword() {
        assertThat(arrived(new User("ann", SECRET, ROLES), User.class).getPassword())
                .isNull();
    }

    @Test
    void aJwtArrivesWithItsClaimsButWithoutTheToken() throws Exception {
        Instant issued = Instant.parse("2026-01-01T00:00:00Z");
        Jwt sent = Jwt.withTokenValue(SECRET)
                .header("alg", "RS256")
                .subject("ann")
                .issuedAt(issued)
                .claim("iss", URI.create("https://id.example").toURL())
                .claim("realm_access", Map.of("roles", List.of("user"), "refresh_token", SECRET))
                .claim("upstream", "Bearer " + SECRET + SECRET)
                .build();

        Jwt jwt = arrived(sent, Jwt.class);

        assertThat(jwt.getSubject()).isEqualTo("ann");
        assertThat(jwt.getIssuedAt()).isEqualTo(issued);
        assertThat(jwt.getIssuer()).hasToString("https://id.example");
        assertThat(jwt.getClaimAsMap("realm_access")).isEqualTo(Map.of("roles", List.of("user")));
        assertThat(jwt.getTokenValue() + jwt.getClaims()).doesNotContain(SECRET);
    }

    @Test
    void usersOfOAuthArriveWithTheirClaimsButWithoutTheToken() {
        OidcIdToken token = OidcIdToken.withTokenValue(SECRET)
                .subject("7")
                .claim("preferred_username", "ann")
                .build();

        OidcUser oidc = arrived(new DefaultOidcUser(ROLES, token, "preferred_username"), OidcUser.class);
        OAuth2User oauth =
                arrived(new DefaultOAuth2User(ROLES, Map.of("id", 7, "login", "ann"), "login"), OAuth2User.class);

        assertThat(oidc.getSubject()).isEqualTo("7");
        assertThat(oidc.getName()).isEqualTo("ann");
        assertThat(oidc.getIdToken().getTokenValue()).doesNotContain(SECRET);
        assertThat(oauth.getAttributes()).isEqualTo(Map.of("id", 7, "login", "ann"));
    }

    @Test
    void aRecordOfTheApplicationArrivesWithoutItsPassword() {
        assertThat(arrived(new Login(7, "ann@acme.example", SECRET), Login.class))
                .isEqualTo(new Login(7, "ann@acme.example", null));
    }

    @Test
    void userDetailsOfTheApplicationArriveWithoutTheirPassword() {
        Details sent = new Details(SECRET);
        Details details = arrived(sent, Details.class);

        assertThat(details.id).isEqualTo(7);
        assertThat(details.getPassword()).isNull();
        assertThat(details.getAuthorities()).isEqualTo(ROLES);
        assertThat(sent.getPassword()).isEqualTo(SECRET);
    }

    @Test
    void aSubclassOfSpringsUserArrivesWithoutItsPassword() {
        Employee employee = arrived(new Employee(7), Employee.class);

        assertThat(employee.id).isEqualTo(7);
        assertThat(employee.getPassword()).isNull();
        assertThat(employee.getAuthorities()).containsExactlyElementsOf(ROLES);
    }

    @Test
    void aWrapperArrivesWithoutThePasswordInIt() {
        assertThat(arrived(new Wrapper("web", new Login(7, "ann", SECRET)), Wrapper.class))
                .isEqualTo(new Wrapper("web", new Login(7, "ann", null)));
    }

    @Test
    void aFieldWithTheCredentialsOfTheLoginIsEmptyWhateverItsName() {
        assertThat(arrived(new Client("ann", SECRET), Client.class)).isEqualTo(new Client("ann", null));
    }

    @Test
    void aPrincipalThatCouldBeSavedWithoutItsPasswordThrows() {
        Authentication user = seen(supervisor, ann(new Row(7, SECRET)));

        assertThat(user.getName()).isEqualTo("ann");
        assertThatThrownBy(user::getPrincipal).isInstanceOf(PrincipalUnavailableException.class);
    }

    @Test
    void thePrincipalCanBeHeldBack() {
        new ApplicationContextRunner()
                .withUserConfiguration(Application.class)
                .withPropertyValues("distributed-supervisor.propagate-except=security-principal")
                .run(context -> assertThat(seen(context.getBean(DistributedSupervisor.class), ann(new Employee(7)))
                                .getPrincipal())
                        .isExactlyInstanceOf(User.class));
    }

    @Test
    void aNameThatIsAKeyOrATokenDoesNotTravel() {
        for (Authentication user :
                List.of(new KeyToken(SECRET), new TestingAuthenticationToken("eyJhbGci." + SECRET, "", ROLES))) {
            assertThat(seen(supervisor, user).toString()).doesNotContain(SECRET);
        }
    }

    @Test
    void usersThatDifferOnlyInAWrappedObjectHaveDifferentNames() {
        assertThat(nameOf(new Login(7, "ann", SECRET)))
                .isEqualTo(nameOf(new Login(7, "ann", "another password")))
                .isNotEqualTo(nameOf(new Login(8, "bob", SECRET)));
    }

    private String nameOf(Login login) {
        return seen(supervisor, new TestingAuthenticationToken(new Wrapper("web", login), "", ROLES))
                .getName();
    }
}
