package io.github.distributedsupervisor.boot.internal.context;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/** A user between nodes with other versions of the application or the library. */
class UserVersionsTest {

    /** {@link #ofJwt} in the first format. Stored events have such bytes. */
    private static final String STORED =
            "AQEIAgEKCAEGAAQBKgMACVJPTEVfVVNFUgYACAcWJBcbHSgrAQMAA2FubgoIAQcBBgAHBSAjLBohAAQKAAMwLjADEgwJAAMDAANzdWIDNAMAA2lhdAQKNQMABmdyb3VwcwoIAQQBAAE3DAkAAQMAA2FsZwMABVJTMjU2AAcEBwQ=";

    record Customer(String name, String phone) {}

    record WithMore(String name, String phone, String city) {}

    record WithLess(String name) {}

    record WithRenamed(String name, @FormerName("phone") String mobile) {}

    record WithOtherType(String name, long phone) {}

    record Login(long id, String email, @Nullable String password) {}

    private final SecurityPropagator users = new SecurityPropagator(SecurityContextHolder::getContextHolderStrategy);
    private final PrincipalPropagator principals = new PrincipalPropagator(users);
    private final Authentication ann = new TestingAuthenticationToken(new Customer("ann", "0123"), "", "ROLE_USER");

    @AfterEach
    void logOut() {
        users.restore(null).run();
    }

    private static UserCopies node(UnaryOperator<String> renames) {
        String own = UserVersionsTest.class.getName();
        return new UserCopies(
                new ApplicationClasses(UserVersionsTest.class.getClassLoader(), name -> name.startsWith(own), renames));
    }

    private Authentication annWhereCustomerIs(String today) {
        return node(name -> name.equals(Customer.class.getName()) ? today : name)
                .read(node(name -> name).write(ann), ann);
    }

    private static Authentication ofJwt() {
        Jwt jwt = Jwt.withTokenValue("hunter2")
                .header("alg", "RS256")
                .subject("ann")
                .issuedAt(Instant.EPOCH)
                .claim("groups", List.of(7L))
                .build();
        return new JwtAuthenticationToken(jwt, AuthorityUtils.createAuthorityList("ROLE_USER"));
    }

    @Test
    void aRemovedOrRenamedFieldLeavesATrueCopy() {
        assertThat(annWhereCustomerIs(WithLess.class.getName()).getPrincipal()).isEqualTo(new WithLess("ann"));
        assertThat(annWhereCustomerIs(WithRenamed.class.getName()).getPrincipal())
                .isEqualTo(new WithRenamed("ann", "0123"));
    }

    @Test
    void aChangedMissingOrForbiddenClassThrowsWhenItIsUsed() {
        assertUnavailable(WithMore.class.getName(), "city is new");
        assertUnavailable(WithOtherType.class.getName(), "copying it has failed");
        assertUnavailable("com.shop.Gone", "this node lacks the class");
        assertUnavailable(AuthorityUtils.class.getName(), "message-packages");
    }

    private void assertUnavailable(String today, String reason) {
        Authentication user = annWhereCustomerIs(today);

        assertThat(user).isInstanceOf(TestingAuthenticationToken.class);
        assertThat(user.getName()).isEqualTo(ann.getName());
        assertThatThrownBy(user::getPrincipal)
                .isInstanceOf(PrincipalUnavailableException.class)
                .hasMessageContaining(reason);
    }

    @Test
    void damagedBytesThrowWhenThePrincipalIsUsed() {
        UserCopies node = node(name -> name);
        String whole = new String(node.write(ann), ISO_8859_1);
        for (int length = 0; length < whole.length(); length++) {
            Authentication user = node.read(whole.substring(0, length).getBytes(ISO_8859_1), ann);

            assertThatThrownBy(user::getPrincipal).isInstanceOf(PrincipalUnavailableException.class);
        }
    }

    @Test
    void storedBytesOpenWhole() {
        Authentication user = node(name -> name).read(Base64.getDecoder().decode(STORED), ofJwt());

        assertThat(user)
                .isExactlyInstanceOf(JwtAuthenticationToken.class)
                .usingRecursiveComparison()
                .ignoringFieldsMatchingRegexes(".*tokenValue")
                .isEqualTo(ofJwt());
    }

    @Test
    void nodesOfTheEarlierReleaseGetTheirForms() {
        SecurityContextHolder.getContext().setAuthentication(ofJwt());
        assertThat(users.capture()).isEqualTo(List.of("FULL", "false", "ann", "ROLE_USER"));
        assertThat(principals.capture())
                .isEqualTo(List.of("jwt", ((JwtAuthenticationToken) ofJwt()).getTokenAttributes()));

        SecurityContextHolder.getContext()
                .setAuthentication(
                        new TestingAuthenticationToken(new Login(7, "ann@acme.example", "hunter2"), "", "ROLE_USER"));
        assertThat(principals.capture()).isEqualTo(new Login(7, "ann@acme.example", null));
    }

    @Test
    void aMessageOfTheEarlierReleaseGivesWhatItGaveThereAndIsPassedOnAsItIs() {
        AuthenticationPropagator copies = new AuthenticationPropagator(users);
        List<String> texts = List.of("FULL", "false", "ann", "ROLE_USER");
        Login login = new Login(7, "ann@acme.example", null);
        users.restore(texts);
        principals.restore(login);
        copies.restore(null);

        Authentication user =
                Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication());
        assertThat(user).isInstanceOf(UsernamePasswordAuthenticationToken.class);
        assertThat(user.getPrincipal()).isEqualTo(login);
        assertThat(users.capture()).isEqualTo(texts);
        assertThat(principals.capture()).isEqualTo(login);
        assertThat(copies.capture()).isNull();
    }
}
