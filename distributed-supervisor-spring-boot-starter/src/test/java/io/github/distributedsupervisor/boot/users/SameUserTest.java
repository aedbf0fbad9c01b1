package io.github.distributedsupervisor.boot.users;

import static io.github.distributedsupervisor.boot.users.Office.logIn;
import static io.github.distributedsupervisor.boot.users.Users.loggedIn;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.users.Office.Auditor;
import io.github.distributedsupervisor.boot.users.Office.Desk;
import io.github.distributedsupervisor.boot.users.Office.Filed;
import io.github.distributedsupervisor.boot.users.Users.Clerk;
import io.github.distributedsupervisor.boot.users.Users.Connected;
import io.github.distributedsupervisor.boot.users.Users.Customer;
import io.github.distributedsupervisor.boot.users.Users.Employee;
import io.github.distributedsupervisor.boot.users.Users.FinalToken;
import io.github.distributedsupervisor.boot.users.Users.ShopToken;
import io.github.distributedsupervisor.exception.PrincipalUnavailableException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.github.distributedsupervisor.test.TestSupervisor;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.annotation.Import;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.GrantedAuthority;
import org.springframework.security.core.authority.FactorGrantedAuthority;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.oauth2.jwt.Jwt;
import org.springframework.security.test.context.support.WithMockUser;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** An entity and a durable listener see the same user as a bean, or fail when they use it. */
@SpringJUnitConfig(SameUserTest.Application.class)
class SameUserTest {

    @AutoConfigureTestSupervisor
    @Import(Office.class)
    static class Application {}

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    TestSupervisor kit;

    @Autowired
    ApplicationEventPublisher events;

    @Autowired
    Auditor bean;

    @AfterEach
    void logOut() {
        SecurityContextHolder.clearContext();
    }

    private Desk desk() {
        return supervisor.entity(Desk.class, "first");
    }

    /** Returns the labels under which the auditor has noted the user. */
    private Set<String> sendEachWay(Authentication user) {
        bean.seen.clear();
        logIn(user);
        desk().note("call");
        desk().passOn("call of an entity");
        supervisor.messages().to(Desk.class, "first").note("message");
        events.publishEvent(new Filed("event", false));
        events.publishEvent(new Filed("event of a listener", true));
        SecurityContextHolder.clearContext();
        kit.deliver();
        desk().mono("Mono")
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(user))
                .block();
        desk().flux("Flux")
                .contextWrite(ReactiveSecurityContextHolder.withAuthentication(user))
                .blockLast();
        assertThat(bean.seen).hasSize(7);
        return Set.copyOf(bean.seen.keySet());
    }

    private Authentication afterTwoHops(Authentication user) {
        logIn(user);
        desk().passOn("second hop");
        return bean.user("second hop");
    }

    private <T> T principalAfterTwoHops(Authentication user, Class<T> type) {
        return type.cast(Objects.requireNonNull(afterTwoHops(user).getPrincipal()));
    }

    @Test
    void anAuditorThatTestsForAJwtFindsTheCaller() {
        logIn(Users.ofResourceServer(Users.jwt().build()));

        assertThat(desk().author()).isEqualTo(bean.author()).isEqualTo("ann");
    }

    @Test
    void anAuditorFindsTheCallerWithAndWithoutAPhone() {
        for (Customer customer : List.of(new Customer("ann", null), new Customer("bob", "0123"))) {
            logIn(loggedIn(customer));

            assertThat(desk().author()).isEqualTo(bean.author()).isEqualTo(customer.name());
        }
    }

    @ParameterizedTest
    @MethodSource("io.github.distributedsupervisor.boot.users.Users#copyable")
    void eachWayGivesTheUserOfABean(Authentication user) {
        Set<String> ways = sendEachWay(user);
        logIn(user);
        bean.note("bean");

        ways.forEach(way -> Office.assertSameUser(way, bean.user(way), bean.user("bean")));
    }

    @Test
    @WithMockUser("ann")
    void theUserOfATestArrives() {
        bean.note("bean");
        desk().passOn("entity");

        Office.assertSameUser("entity", bean.user("entity"), bean.user("bean"));
    }

    static Stream<Arguments> uncopyable() {
        return Users.uncopyable().map(user -> Arguments.of(user, user.getName()));
    }

    @ParameterizedTest
    @MethodSource("uncopyable")
    void withoutATrueCopyOnlyThePrincipalThrows(Authentication user, String reason) {
        for (String way : sendEachWay(user)) {
            Authentication seen = bean.user(way);

            assertThat(seen).as(way).isInstanceOf(user.getClass());
            assertThat(seen.getName()).isEqualTo("ann");
            assertThat(List.<GrantedAuthority>copyOf(seen.getAuthorities())).isEqualTo(Users.ROLES);
            assertThatThrownBy(seen::getPrincipal)
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContainingAll(reason, "as an argument");
        }
        logIn(user);
        assertThat(desk().forUsers()).isEqualTo("allowed");
        assertThatThrownBy(desk()::forAdmins).isInstanceOf(AccessDeniedException.class);
        assertThatThrownBy(desk()::author).isInstanceOf(PrincipalUnavailableException.class);
    }

    @Test
    void theOwnMethodsOfATokenWithoutACopyThrow() {
        ShopToken seen = (ShopToken) afterTwoHops(new ShopToken(new Connected(), "main"));

        assertThatThrownBy(seen::shop).isInstanceOf(PrincipalUnavailableException.class);
    }

    @Test
    void aFinalTokenWithoutACopyIsNeverShownAsAnotherClass() {
        for (String way : sendEachWay(new FinalToken(new Connected()))) {
            assertThatThrownBy(() -> bean.user(way))
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContainingAll("FinalToken can be extended", "security-principal");
        }
    }

    @Test
    void declaredCredentialsAreGoneAndTheCallerKeepsThem() {
        Clerk sent = new Clerk("front");
        Clerk copy = principalAfterTwoHops(loggedIn(sent), Clerk.class);

        assertThat(new Object[] {copy.hidden, copy.hiddenAgain, copy.hiddenPin, copy.hiddenPinAgain})
                .containsOnlyNulls();
        assertThat(sent).usingRecursiveComparison().isEqualTo(new Clerk("front"));
    }

    @Test
    void aSubclassOfUserHasItsFields() {
        Employee sent = new Employee();
        Employee copy = principalAfterTwoHops(loggedIn(sent), Employee.class);

        assertThat(copy.phone()).isEqualTo(sent.phone());
        assertThat(copy.profile()).isEqualTo(sent.profile());
        assertThat(copy.getPassword()).isNull();
    }

    @Test
    void aWithheldClaimThrowsInsteadOfBeingAbsent() {
        Jwt sent = Users.jwt()
                .claim("session_state", "s1")
                .claim("upstream", List.of(Users.TOKEN))
                .build();
        Jwt copy = principalAfterTwoHops(Users.ofResourceServer(sent), Jwt.class);

        for (String claim : List.of("session_state", "upstream")) {
            assertThatThrownBy(() -> copy.getClaimAsString(claim))
                    .isInstanceOf(PrincipalUnavailableException.class)
                    .hasMessageContaining(claim);
        }
        assertThat(copy.getClaimAsString("unknown")).isNull();
        assertThat(copy.getClaims().get("level")).isEqualTo(3L);
    }

    record Strict(String login, String password) {
        Strict {
            Objects.requireNonNull(password);
        }
    }

    @Test
    void aRecordThatInsistsOnAPasswordGetsAPlaceholder() {
        assertThat(principalAfterTwoHops(loggedIn(new Strict("ann", Users.PASSWORD)), Strict.class))
                .isEqualTo(new Strict("ann", "not-propagated"));
    }

    static final class Plan {
        static final Plan FREE = new Plan();
    }

    static final class Colleague {
        final List<String> names;
        final Set<Colleague> colleagues = new HashSet<>();
        final Plan plan = Plan.FREE;

        Colleague(String name) {
            this.names = List.of(name);
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Colleague colleague && Objects.equals(names, colleague.names);
        }

        @Override
        public int hashCode() {
            return Objects.hashCode(names);
        }
    }

    @Test
    void cyclesAndConstantsKeepTheirIdentity() {
        Colleague ann = new Colleague("ann");
        Colleague bob = new Colleague("bob");
        ann.colleagues.add(bob);
        bob.colleagues.add(ann);
        Colleague copy = principalAfterTwoHops(loggedIn(ann), Colleague.class);

        assertThat(copy.colleagues.iterator().next().colleagues.contains(copy)).isTrue();
        assertThat(copy.plan).isSameAs(Plan.FREE);
    }

    /** Only the address differs, which the other headers do not show. */
    private static Authentication resident(String street, int loginMinute) {
        GrantedAuthority factor = FactorGrantedAuthority.withFactor("BEARER")
                .issuedAt(Users.ISSUED.plusSeconds(60L * loginMinute))
                .build();
        return UsernamePasswordAuthenticationToken.authenticated(
                new Users.Holder(new Users.Address(street, 7), new char[0], 0), null, List.of(factor));
    }

    @Test
    void theRequestsOfOneUserShareABatchWithTheOldestLogin() {
        bean.seen.clear();
        List<Authentication> requests =
                List.of(resident("North", 2), resident("North", 1), resident("North", 3), resident("South", 0));
        for (int i = 0; i < requests.size(); i++) {
            logIn(requests.get(i));
            events.publishEvent(new Office.Piled("e" + i));
        }
        SecurityContextHolder.clearContext();
        kit.deliver();

        assertThat(bean.seen).containsOnlyKeys("e0 e1 e2", "e3");
        Office.assertSameUser("batch", bean.user("e0 e1 e2"), requests.get(1));
        Office.assertSameUser("alone", bean.user("e3"), requests.get(3));
    }

    @Test
    void anAuthorityMayBeALambda() {
        GrantedAuthority lambda = () -> "ROLE_USER";

        assertThat(afterTwoHops(new TestingAuthenticationToken("ann", "", lambda))
                        .getPrincipal())
                .isEqualTo("ann");
    }
}
