package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.test.AutoConfigureTestSupervisor;
import io.micrometer.context.ThreadLocalAccessor;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.TestingAuthenticationToken;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.test.context.junit.jupiter.SpringJUnitConfig;

/** What an entity sees of its caller in an application without settings. */
@SpringJUnitConfig(DefaultContextTest.Application.class)
class DefaultContextTest {

    private static final ThreadLocal<Object> TENANT = new ThreadLocal<>();
    private static final ThreadLocal<Object> REGION = new ThreadLocal<>();
    private static final ThreadLocal<Object> TOKEN = new ThreadLocal<>();
    private static final ThreadLocal<Object> SHOP = new ThreadLocal<>();

    record Accessor(Object key, ThreadLocal<Object> local) implements ThreadLocalAccessor<Object> {

        @Override
        public Object getValue() {
            return Objects.requireNonNull(local.get(), "this holder refuses to return nothing");
        }

        @Override
        public void setValue(Object value) {
            local.set(value);
        }

        @Override
        public void setValue() {
            local.remove();
        }
    }

    record Login(String name, String password) {}

    static final class Member {
        final long id;

        Member(long id) {
            this.id = id;
        }
    }

    interface Counter {
        String user();

        String values();

        Map<String, String> mdc();

        String locale();

        int draw(@RequestKey String key);
    }

    @SupervisedEntity(value = "counter", sharedByTenants = true)
    static class CounterEntity extends EntityChild<Integer> implements Counter {

        CounterEntity() {
            super(0);
        }

        @Override
        public String user() {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            return user == null ? "nobody" : user.getName();
        }

        @Override
        public String values() {
            return TENANT.get() + " " + REGION.get() + " " + TOKEN.get() + " " + SHOP.get();
        }

        @Override
        public Map<String, String> mdc() {
            Map<String, String> entries =
                    new TreeMap<>(Objects.requireNonNullElse(MDC.getCopyOfContextMap(), Map.of()));
            entries.keySet().removeAll(List.of("supervisor", "child", "incarnation"));
            return entries;
        }

        @Override
        public String locale() {
            return LocaleContextHolder.getLocale() + " "
                    + LocaleContextHolder.getTimeZone().getID();
        }

        @Override
        public int draw(String key) {
            setState(state() + 1);
            return state();
        }
    }

    @AutoConfigureTestSupervisor
    static class Application {

        @Bean
        @Scope("prototype")
        CounterEntity counter() {
            return new CounterEntity();
        }

        @Bean
        Accessor tenant() {
            return new Accessor("tenantId", TENANT);
        }

        @Bean
        Accessor region() {
            return new Accessor("region", REGION);
        }

        @Bean
        Accessor token() {
            return new Accessor("accessToken", TOKEN);
        }

        @Bean
        Accessor shop(DistributedSupervisor supervisor) {
            return new Accessor("shop", SHOP);
        }
    }

    private static final ApplicationContextRunner RUNNER =
            new ApplicationContextRunner().withUserConfiguration(Application.class);

    private Counter counter;

    @BeforeEach
    void create(@Autowired DistributedSupervisor supervisor) {
        counter = counterOf(supervisor);
    }

    private static Counter counterOf(DistributedSupervisor supervisor) {
        return supervisor.entity(Counter.class, UUID.randomUUID().toString());
    }

    @AfterEach
    void leave() {
        List.of(TENANT, REGION, TOKEN, SHOP).forEach(ThreadLocal::remove);
        SecurityContextHolder.clearContext();
        LocaleContextHolder.resetLocaleContext();
        MDC.clear();
    }

    private static void logIn(Object principal) {
        logInWith(new TestingAuthenticationToken(principal, "hunter2", "USER"));
    }

    private static void logInWith(Authentication user) {
        SecurityContextHolder.getContext().setAuthentication(user);
    }

    private static void enter() {
        logIn("ann");
        LocaleContextHolder.setLocale(Locale.CANADA_FRENCH);
        LocaleContextHolder.setTimeZone(TimeZone.getTimeZone("America/Halifax"));
        MDC.put("request", "1");
        TENANT.set("acme");
        REGION.set("north");
        SHOP.set("main");
    }

    private static List<Object> seenBy(Counter counter) {
        return List.of(counter.user(), counter.locale(), counter.mdc(), counter.values());
    }

    @Test
    void theUserTheLocaleTheMdcAndEachAccessorBeanArriveAndEndWithTheirTurn() {
        List<Object> nothing = seenBy(counter);
        enter();

        assertThat(seenBy(counter))
                .containsExactly("ann", "fr_CA America/Halifax", Map.of("request", "1"), "acme north null main");

        leave();
        assertThat(seenBy(counter)).isEqualTo(nothing);
    }

    @Test
    void bobDoesNotGetTheTicketOfAnn() {
        enter();
        assertThat(counter.draw("key")).isOne();

        logIn("bob");
        assertThatThrownBy(() -> counter.draw("key")).isInstanceOf(RequestKeyException.class);

        logIn("ann");
        LocaleContextHolder.setLocale(Locale.ITALY);
        MDC.put("request", "2");
        REGION.set("south");
        assertThat(counter.draw("key")).as("her retry").isOne();
    }

    static Stream<Supplier<Authentication>> users() {
        return Stream.of(
                () -> new AnonymousAuthenticationToken("key", "guest", AuthorityUtils.createAuthorityList("GUEST")),
                () -> new TestingAuthenticationToken(new Login("ann", "hunter2"), "", "USER"),
                () -> new TestingAuthenticationToken(new Member(7), "", "USER"),
                () -> new TestingAuthenticationToken(Map.of("sub", "ann", "token", "hunter2"), "", "USER"),
                () -> new TestingAuthenticationToken("hunter2", "hunter2"));
    }

    @ParameterizedTest
    @MethodSource("users")
    void anyKindOfUserRepeatsItsRequestAndShowsNoCredential(Supplier<Authentication> user) {
        logInWith(user.get());
        assertThat(counter.user()).doesNotContain("hunter2", "nobody");
        assertThat(counter.draw("key")).isOne();

        logInWith(user.get());
        assertThat(counter.draw("key")).isOne();

        for (Object other : List.of(new Login("bob", "hunter2"), new Member(8))) {
            logIn(other);
            assertThatThrownBy(() -> counter.draw("key")).isInstanceOf(RequestKeyException.class);
        }
    }

    static Stream<Object> valuesThatStayBehind() {
        return Stream.of(
                new Thread(() -> {}),
                "x".repeat(2_000_000),
                IntStream.range(0, 5_000).boxed().toList(),
                "Bearer abcdefgh12345678",
                List.of(new Login("ann", "hunter2")),
                Map.of("Authorization", "hunter2"),
                User.withUsername("ann").password("hunter2").build());
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("valuesThatStayBehind")
    void aCallSucceedsWithoutAValueThatIsUnfitToTravel(Object value) {
        TENANT.set("acme");
        REGION.set(value);
        TOKEN.set("hunter2");

        assertThat(counter.values()).isEqualTo("acme null null null");
    }

    @Test
    void noCallRunsWithoutItsTenant() {
        TENANT.set(new Login("acme", "hunter2"));

        assertThatThrownBy(counter::values)
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContainingAll("'tenantId'", "only an id");
    }

    @Test
    void aLargeMdcAndItsCredentialsStayBehind() {
        MDC.setContextMap(Map.of("request", "1", "body", "x".repeat(2_000_000), "Authorization", "hunter2"));
        assertThat(counter.mdc()).isEqualTo(Map.of("request", "1"));

        IntStream.range(0, 5_000).forEach(i -> MDC.put("entry" + i, "value"));
        assertThat(counter.mdc()).isEmpty();

        MDC.put("tenantId", "acme");
        assertThat(counter.mdc()).isEqualTo(Map.of("tenantId", "acme"));
    }

    @Test
    void onlyListedValuesTravelWhenAllAreExcepted() {
        List<Object> nothing = seenBy(counter);
        RUNNER.withPropertyValues(
                        "distributed-supervisor.propagate-except=all",
                        "distributed-supervisor.propagate=accessToken",
                        "distributed-supervisor.tenant-key=none")
                .run(context -> {
                    enter();
                    TOKEN.set("listed");

                    assertThat(seenBy(counterOf(context.getBean(DistributedSupervisor.class))))
                            .containsExactly("nobody", nothing.get(1), Map.of(), "null null listed null");
                });
    }

    @Test
    void aPropertyNamesAnotherKeyForTheTenant() {
        RUNNER.withPropertyValues("distributed-supervisor.tenant-key=region").run(context -> {
            Counter regional = counterOf(context.getBean(DistributedSupervisor.class));
            enter();
            assertThat(regional.draw("key")).isOne();

            TENANT.set("beta");
            assertThat(regional.draw("key")).isOne();
            REGION.set("south");
            assertThat(regional.draw("key")).isEqualTo(2);
        });
    }

    @Test
    void aMisspeltExceptionFailsTheStart() {
        RUNNER.withPropertyValues("distributed-supervisor.propagate-except=regoin")
                .run(context -> assertThat(context).getFailure().hasStackTraceContaining("contains 'regoin'"));
    }

    @Test
    void theLocaleAndTheMdcNeedNeitherSpringSecurityNorMicrometer() {
        RUNNER.withClassLoader(new FilteredClassLoader("org.springframework.security", "io.micrometer.context"))
                .run(context -> {
                    enter();

                    assertThat(seenBy(counterOf(context.getBean(DistributedSupervisor.class))))
                            .containsExactly(
                                    "nobody", "fr_CA America/Halifax", Map.of("request", "1"), "null null null null");
                });
    }
}
