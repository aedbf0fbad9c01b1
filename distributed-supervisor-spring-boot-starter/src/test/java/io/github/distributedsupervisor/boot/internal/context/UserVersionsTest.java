package io.github.distributedsupervisor.boot.internal.context;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.FormerName;
import io.github.distributedsupervisor.RemovedFields;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.internal.bridge.ApplicationClasses;
import io.github.distributedsupervisor.internal.bridge.UserHeader;
import io.github.distributedsupervisor.internal.codec.DefaultCodec;
import java.time.Instant;
import java.util.Base64;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.oauth2.server.resource.authentication.JwtAuthenticationToken;

/** A user between nodes with other versions of the application or the library. */
class UserVersionsTest {

    /** {@link #ofJwt} in the first format. Stored events have such bytes after the times of the login. */
    private static final String STORED =
            "AQEIAgEKCAEGAAQBKgMACVJPTEVfVVNFUgYACAcWJBcbHSgrAQMAA2FubgoIAQcBBgAHBSAjLBohAAQKAAMwLjADEgwJAAMDAANzdWIDNAMAA2lhdAQKNQMABmdyb3VwcwoIAQQBAAE3DAkAAQMAA2FsZwMABVJTMjU2AAcEBwQ=";

    record Customer(String name, String phone) {}

    record WithMore(String name, String phone, String city) {}

    record WithLess(String name) {}

    record WithRenamed(String name, @FormerName("phone") String mobile) {}

    record WithOtherType(String name, long phone) {}

    record WithDefault(String name, String phone, String city) {
        WithDefault(String name, String phone) {
            this(name, phone, "London");
        }
    }

    static final class WithInitializer {
        String name = "";
        String phone = "";
        List<String> cities = List.of("London");
    }

    static final class WithUnknownValue {
        final String name;
        final String phone;
        final String city;

        WithUnknownValue(Customer customer) {
            this.name = customer.name();
            this.phone = customer.phone();
            this.city = "London";
        }
    }

    record WithSuspect(String name, String mobile) {}

    @RemovedFields("phone")
    record WithReplaced(String name, String city) {}

    record Address(String city) {}

    record WithAddresses(String name, List<Object> addresses, String phone) {}

    enum Level {
        LOW
    }

    enum NewLevel {
        @FormerName("LOW")
        BASIC
    }

    record Rated(int points, List<String> tags, Object level) {}

    record RatedWider(long points, List<String> tags, Object level) {}

    record RatedByNumbers(int points, List<Long> tags, Object level) {}

    static final class Clerk extends User {
        final long id;

        Clerk(long id) {
            super("ann", "hunter2", AuthorityUtils.createAuthorityList("ROLE_USER"));
            this.id = id;
        }
    }

    static final class NewClerk extends User {
        final long id;
        final String desk;
        final List<String> shifts = List.of("early");

        NewClerk(String username, String password, Collection<GrantedAuthority> authorities, long id, String desk) {
            super(username, password, authorities);
            this.id = id;
            this.desk = desk;
        }
    }

    record Login(long id, String email, @Nullable String password) {}

    private static final Customer ANN = new Customer("ann", "0123");
    private static final ClassLoader LOADER = UserVersionsTest.class.getClassLoader();
    private static final ApplicationClasses CODEC =
            new DefaultCodec(LOADER, Set.of(UserVersionsTest.class.getPackageName())).classesOf(LOADER);

    private final SecurityPropagator users = new SecurityPropagator(SecurityContextHolder::getContextHolderStrategy);
    private final PrincipalPropagator principals = new PrincipalPropagator(users);
    private final Authentication ann = loggedIn(ANN);

    @AfterEach
    void logOut() {
        users.restore(null).run();
    }

    private static ApplicationClasses classes(UnaryOperator<String> renames) {
        return new ApplicationClasses(CODEC.loader(), CODEC.allowed(), renames, CODEC.versions());
    }

    private static UserCopies node(UnaryOperator<String> renames) {
        return new UserCopies(classes(renames));
    }

    private static UnaryOperator<String> renaming(Class<?> saved, String today) {
        return name -> name.equals(saved.getName()) ? today : name;
    }

    private static Authentication loggedIn(Object principal) {
        return new TestingAuthenticationToken(principal, "", "ROLE_USER");
    }

    private static Authentication read(Object principal, UnaryOperator<String> renames) {
        Authentication user = loggedIn(principal);
        return node(renames).read(node(name -> name).write(user), user).user();
    }

    private static <T> T readAs(Class<T> today, Object principal) {
        return today.cast(Objects.requireNonNull(
                read(principal, renaming(principal.getClass(), today.getName())).getPrincipal()));
    }

    private Authentication annWhereCustomerIs(String today) {
        return read(ANN, renaming(Customer.class, today));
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
    void anAddedFieldGetsItsInitialValue() {
        assertThat(readAs(WithMore.class, ANN).city()).isNull();
        assertThat(readAs(WithDefault.class, ANN)).isEqualTo(new WithDefault("ann", "0123", "London"));
        assertThat(readAs(WithInitializer.class, ANN))
                .extracting("name", "phone", "cities")
                .containsExactly("ann", "0123", List.of("London"));
        assertThat(readAs(WithReplaced.class, ANN)).extracting("name", "city").containsExactly("ann", null);
    }

    @Test
    void aSubclassOfUserGainsFieldsAlthoughItsConstructorNeedsAPassword() {
        assertThat(readAs(NewClerk.class, new Clerk(7)))
                .extracting("username", "password", "id", "desk", "shifts")
                .containsExactly("ann", null, 7L, null, List.of("early"));
    }

    @Test
    void anOlderNodeFindsARenamedFieldAndSkipsOneOfAClassThatItLacks() {
        assertThat(readAs(Customer.class, new WithRenamed("ann", "0123"))).isEqualTo(ANN);

        WithAddresses newer = new WithAddresses("ann", List.of(new Address("London"), Level.LOW), "0123");
        assertThat(read(
                                newer,
                                name -> name.equals(WithAddresses.class.getName())
                                        ? Customer.class.getName()
                                        : name.replace("Test$", "Test$Gone"))
                        .getPrincipal())
                .isEqualTo(ANN);
        assertThatThrownBy(read(newer, renaming(Address.class, "com.shop.Gone"))::getPrincipal)
                .hasMessageContaining("this node lacks the class");
    }

    @Test
    void anOlderNodePassesOnTheFieldsThatItHasSkipped() {
        WithMore newer = new WithMore("ann", "0123", "London");
        AuthenticationPropagator older = new AuthenticationPropagator(users);
        older.use(classes(renaming(WithMore.class, Customer.class.getName())));
        users.restore(List.of("FULL", "false", "ann", "ROLE_USER"));
        Runnable leave = older.restore(node(name -> name).write(loggedIn(newer)));
        byte[] passedOn = (byte[]) Objects.requireNonNull(older.capture());
        leave.run();

        assertThat(node(name -> name).read(passedOn, ann).user().getPrincipal()).isEqualTo(newer);
    }

    @Test
    void numbersAndConstantsAreConvertedButElementsAreNot() {
        Rated saved = new Rated(7, List.of("a"), Level.LOW);

        assertThat(readAs(RatedWider.class, saved)).isEqualTo(new RatedWider(7, List.of("a"), Level.LOW));
        assertThat(read(saved, renaming(Level.class, NewLevel.class.getName())).getPrincipal())
                .isEqualTo(new Rated(7, List.of("a"), NewLevel.BASIC));
        assertThatThrownBy(() -> readAs(RatedByNumbers.class, saved))
                .isInstanceOf(PrincipalUnavailableException.class)
                .hasMessageContaining("'tags'");
    }

    @Test
    void aClassThatTheCodecRefusesIsNotCreated() {
        UserCopies node = new UserCopies(new DefaultCodec(LOADER, Set.of()).classesOf(LOADER));
        for (Object principal : List.of(new Clerk(7), Level.LOW, EnumSet.noneOf(Level.class))) {
            Authentication sent = loggedIn(principal);

            assertThatThrownBy(node.read(node(name -> name).write(sent), sent).user()::getPrincipal)
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContaining("message-packages");
        }
    }

    @Test
    void aChangedMissingOrForbiddenClassThrowsWhenItIsUsed() {
        assertUnavailable(WithSuspect.class.getName(), "@FormerName(\"phone\")");
        assertUnavailable(WithUnknownValue.class.getName(), "Add a constructor");
        assertUnavailable(WithOtherType.class.getName(), "which its type cannot hold");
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
            Authentication user = node.read(whole.substring(0, length).getBytes(ISO_8859_1), ann)
                    .user();

            assertThatThrownBy(user::getPrincipal).isInstanceOf(PrincipalUnavailableException.class);
        }
    }

    @Test
    void storedBytesOpenWhole() {
        Authentication user = node(name -> name)
                .read(UserHeader.valueOf(new byte[0], Base64.getDecoder().decode(STORED)), ofJwt())
                .user();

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

        SecurityContextHolder.getContext().setAuthentication(ann);
        assertThat(principals.capture()).as("that release sends no phone").isNull();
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
