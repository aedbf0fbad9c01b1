package io.github.distributedsupervisor.boot.features;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Cast;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.exception.InvalidMessageException;
import io.github.distributedsupervisor.exception.MessageTooLargeException;
import io.micrometer.context.ContextRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.slf4j.MDC;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.AvailabilityState;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Scope;
import org.springframework.context.event.EventListener;
import org.springframework.security.access.AccessDeniedException;
import org.springframework.security.access.prepost.PostAuthorize;
import org.springframework.security.access.prepost.PreAuthorize;
import org.springframework.security.authentication.AnonymousAuthenticationToken;
import org.springframework.security.authentication.RememberMeAuthenticationToken;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.config.annotation.method.configuration.EnableMethodSecurity;
import org.springframework.security.config.annotation.method.configuration.EnableReactiveMethodSecurity;
import org.springframework.security.core.Authentication;
import org.springframework.security.core.AuthenticationException;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.ReactiveSecurityContextHolder;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.security.core.userdetails.User;
import org.springframework.security.core.userdetails.UserDetails;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

/** The user, the MDC and the tenant of a caller reach a child as they reach a bean. */
@Tag("slow")
class CallerContextTest {

    private static final String PROPAGATE = "distributed-supervisor.propagate=";
    private static final ThreadLocal<Object> TENANT = new ThreadLocal<>();

    record Tenant(String id) {}

    record Rang() implements AvailabilityState {}

    interface Desk {
        String seen();

        CompletableFuture<String> seenLater();

        Mono<String> seenMono();

        CompletableFuture<String> seenByTimer();

        @Cast
        void note();

        String noted();

        String forAdmins();

        String forUsers();

        String forFreshLogins();

        String secrets();

        @Nullable
        String child();
    }

    static class DeskChild implements Desk, Child {
        private @Nullable ChildContext context;
        private String noted = "";

        @Override
        @PreAuthorize("hasRole('ADMIN')") // as if the class had it
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public String seen() {
            Authentication user = SecurityContextHolder.getContext().getAuthentication();
            return (user == null ? null : user.getName()) + " " + MDC.get("request") + " " + TENANT.get();
        }

        @Override
        public CompletableFuture<String> seenLater() {
            return CompletableFuture.completedFuture(seen());
        }

        @Override
        public Mono<String> seenMono() {
            return Mono.just(seen());
        }

        @Override
        public CompletableFuture<String> seenByTimer() {
            CompletableFuture<String> seen = new CompletableFuture<>();
            Objects.requireNonNull(context).schedule(Duration.ZERO, () -> seen.complete(seen()));
            return seen;
        }

        @Override
        @EventListener(AvailabilityChangeEvent.class)
        public void note() {
            noted = seen();
        }

        @Override
        public String noted() {
            return noted;
        }

        @Override
        @PreAuthorize("hasRole('ADMIN') and principal.username == authentication.name")
        public String forAdmins() {
            return "yes";
        }

        @Override
        @PreAuthorize("isAuthenticated()")
        public String forUsers() {
            return "yes";
        }

        @Override
        @PreAuthorize("isFullyAuthenticated()")
        public String forFreshLogins() {
            return "yes";
        }

        @Override
        public String secrets() {
            Authentication user =
                    Objects.requireNonNull(SecurityContextHolder.getContext().getAuthentication());
            UserDetails details = (UserDetails) Objects.requireNonNull(user.getPrincipal());
            return user.getCredentials() + " " + details.getPassword() + " " + user.getDetails();
        }

        @Override
        public @Nullable String child() {
            return MDC.get("child");
        }
    }

    @SupervisedChild(value = "desk", reentrant = true)
    static class ReentrantDeskChild extends DeskChild {}

    @EnableMethodSecurity
    static class Office {
        @Bean
        @Scope("prototype")
        ReentrantDeskChild desk() {
            return new ReentrantDeskChild();
        }
    }

    interface Safe {
        Mono<String> open();

        Mono<String> peek();

        Mono<String> failHalfway();
    }

    static class SafeChild implements Safe, Child {
        private int opened;

        @Override
        @PreAuthorize("hasRole('ADMIN')")
        public Mono<String> open() {
            return Mono.fromSupplier(() -> "opened " + ++opened);
        }

        @Override
        @PostAuthorize("returnObject == 'nothing'")
        public Mono<String> peek() {
            return Mono.just("gold");
        }

        @Override
        @PostAuthorize("permitAll()")
        public Mono<String> failHalfway() {
            return Mono.error(new AccessDeniedException("by a bean that the method has called"));
        }
    }

    @EnableReactiveMethodSecurity
    static class Bank {
        @Bean
        @Scope("prototype")
        SafeChild safe() {
            return new SafeChild();
        }
    }

    private static Applications applications;

    @BeforeAll
    static void start() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        applications = new Applications(2, Office.class, ReentrantDeskChild.class, PROPAGATE + "tenant");
    }

    @AfterEach
    void clear() {
        leave();
        applications.clear();
    }

    @AfterAll
    static void stop() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        applications.close();
    }

    private static Authentication user(String role) {
        UserDetails ann = User.withUsername("ann").password("hash").roles(role).build();
        UsernamePasswordAuthenticationToken token =
                UsernamePasswordAuthenticationToken.authenticated(ann, "hunter2", ann.getAuthorities());
        token.setDetails("session");
        return token;
    }

    private static void enter(Authentication user) {
        SecurityContextHolder.getContext().setAuthentication(user);
        MDC.put("request", "r1");
        TENANT.set(new Tenant("acme"));
    }

    private static void leave() {
        SecurityContextHolder.clearContext();
        MDC.clear();
        TENANT.remove();
    }

    @ParameterizedTest
    @EnumSource
    void arrivesWithEachKindOfMessage(Where where) {
        Desk desk = applications.create(where, Desk.class);
        String all = "ann r1 Tenant[id=acme]";
        enter(user("ADMIN"));

        desk.note();

        assertThat(desk.noted()).isEqualTo(all);
        assertThat(desk.seen()).isEqualTo(all);
        assertThat(desk.seenLater().join()).isEqualTo(all);
        assertThat(desk.seenMono().subscribeOn(Schedulers.parallel()).block()).isEqualTo(all);
        TENANT.set("other");
        AvailabilityChangeEvent.publish(applications.context(where), new Rang());
        assertThat(desk.noted()).isEqualTo("ann r1 other");
    }

    @ParameterizedTest
    @EnumSource
    void endsWithItsMessage(Where where) {
        Desk desk = applications.create(where, Desk.class);
        enter(user("ADMIN"));
        if (where != Where.PLAIN_BEAN) {
            MDC.put("child", "the caller");
            assertThat(desk.child()).isEqualTo(applications.lastChild());
            assertThat(desk.seenByTimer().join()).isEqualTo("null null null");
        }
        assertThat(desk.forAdmins()).isEqualTo("yes");

        leave();

        assertThat(desk.seen()).isEqualTo("null null null");
        assertThatThrownBy(desk::forAdmins).isInstanceOf(AuthenticationException.class);
    }

    @ParameterizedTest
    @EnumSource
    void nobodyGainsRights(Where where) {
        Desk desk = applications.create(where, Desk.class);

        enter(user("USER"));
        assertThat(desk.forFreshLogins()).isEqualTo("yes");
        assertThatThrownBy(desk::forAdmins).isInstanceOf(AccessDeniedException.class);
        enter(new RememberMeAuthenticationToken("key", "ann", List.of()));
        assertThat(desk.forUsers()).isEqualTo("yes");
        assertThatThrownBy(desk::forFreshLogins).isInstanceOf(AccessDeniedException.class);
        enter(new AnonymousAuthenticationToken("key", "nobody", AuthorityUtils.createAuthorityList("ROLE_ANONYMOUS")));
        assertThatThrownBy(desk::forUsers).isInstanceOf(AccessDeniedException.class);
        enter(UsernamePasswordAuthenticationToken.unauthenticated("ann", "guess"));
        assertThatThrownBy(desk::forUsers).isInstanceOf(AccessDeniedException.class);
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_CHILD", "REMOTE_CHILD"})
    void credentialsStayWithTheCaller(Where where) {
        Desk desk = applications.create(where, Desk.class);
        enter(user("ADMIN"));

        assertThat(desk.secrets()).isEqualTo("null null null");
    }

    @ParameterizedTest
    @EnumSource(names = {"LOCAL_CHILD", "REMOTE_CHILD"})
    void valueThatCannotBeSentFailsTheCall(Where where) {
        Desk desk = applications.create(where, Desk.class);

        TENANT.set(Thread.currentThread());
        assertThatThrownBy(desk::seen)
                .isInstanceOf(InvalidMessageException.class)
                .hasMessageContaining("'tenant'");
        TENANT.set("x".repeat(2_000_000));
        assertThatThrownBy(desk::seen).isInstanceOf(MessageTooLargeException.class);
    }

    @Test
    void anUnlistedValueOfTheRegistryArrivesAndAnExceptedOneDoesNot() {
        try (Applications onlyMdc = new Applications(
                1, Office.class, ReentrantDeskChild.class, "distributed-supervisor.propagate-except=security")) {
            Desk desk = onlyMdc.create(Where.LOCAL_CHILD, Desk.class);
            enter(user("ADMIN"));

            assertThat(desk.seen()).isEqualTo("null r1 Tenant[id=acme]");
        }
    }

    @Test
    void unknownNameFailsTheStart() {
        assertThatThrownBy(() ->
                        new Applications(1, Office.class, ReentrantDeskChild.class, PROPAGATE + "tennant").close())
                .hasStackTraceContaining("'tennant'")
                .hasStackTraceContaining("tenant");
    }

    @Test
    void userOfAReactorContextArrives() {
        try (Applications reactive = new Applications(2, Bank.class, SafeChild.class)) {
            for (Where where : Where.values()) {
                Safe safe = reactive.create(where, Safe.class);
                Mono<String> asAdmin =
                        safe.open().contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("ADMIN")));
                Mono<String> asUser =
                        safe.open().contextWrite(ReactiveSecurityContextHolder.withAuthentication(user("USER")));

                assertThat(asAdmin.block()).isEqualTo("opened 1");
                assertThatThrownBy(asUser::block).isInstanceOf(AccessDeniedException.class);
                assertThatThrownBy(safe.open()::block).isInstanceOf(AccessDeniedException.class);
                assertThatThrownBy(safe.peek()::block).isInstanceOf(AccessDeniedException.class);
                assertThat(asAdmin.block()).isEqualTo("opened 2");
                if (where != Where.PLAIN_BEAN) {
                    assertThatThrownBy(safe.failHalfway()::block).hasMessageContaining("crashed");
                }
            }
        }
    }
}
