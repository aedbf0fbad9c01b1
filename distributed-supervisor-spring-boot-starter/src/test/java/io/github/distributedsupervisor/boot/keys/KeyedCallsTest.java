package io.github.distributedsupervisor.boot.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildContext;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.ChildStatus;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.Durable;
import io.github.distributedsupervisor.RequestKey;
import io.github.distributedsupervisor.Stateful;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.applications.Applications;
import io.github.distributedsupervisor.exception.ChildNotFoundException;
import io.github.distributedsupervisor.exception.RequestKeyException;
import io.github.distributedsupervisor.internal.support.Time;
import io.github.distributedsupervisor.internal.turn.hosting.ChildWatch;
import io.micrometer.context.ContextRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.authority.AuthorityUtils;
import org.springframework.security.core.context.SecurityContextHolder;

/** Calls with a request key in the recommended set-up, from other users and across restarts with a wrong clock. */
@ExtendWith(OutputCaptureExtension.class)
class KeyedCallsTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final ThreadLocal<String> REQUEST = new ThreadLocal<>();
    private static final String PROPAGATE = "distributed-supervisor.propagate=tenant,request";

    @RegisterExtension
    final Applications applications = new Applications();

    private final String[] mode = {
        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1",
        "distributed-supervisor.cluster.lock-directory=target/locks"
    };

    interface Account {
        int deposit(@RequestKey String key, int cents);

        CompletableFuture<Integer> hold(@RequestKey String key);

        void release();

        int close(@RequestKey String key);

        Instant now();
    }

    @Durable
    static class AccountChild implements Account, Child, Stateful<Integer> {
        private final CompletableFuture<Integer> held = new CompletableFuture<>();
        private ChildContext context;
        private int balance;

        @Override
        public void onStart(ChildContext newContext) {
            context = newContext;
        }

        @Override
        public int deposit(String key, int cents) {
            balance += cents;
            return balance;
        }

        @Override
        public CompletableFuture<Integer> hold(String key) {
            return held;
        }

        @Override
        public void release() {
            held.complete(balance);
        }

        @Override
        public int close(String key) {
            context.terminate();
            return balance;
        }

        @Override
        public Instant now() {
            return context.now();
        }

        @Override
        public Integer captureState() {
            return balance;
        }

        @Override
        public void restoreState(Integer saved) {
            balance = saved;
        }
    }

    static class Bank {
        @Bean
        DistributedSupervisorCustomizer accounts() {
            return builder -> builder.childType("account", arguments -> new ReentrantAccountChild())
                    .onDemand(ChildSpec.of("account")
                            .passivateAfter(Duration.ofSeconds(1))
                            .expireAfter(Duration.ofMinutes(30)));
        }

        @Bean
        HazelcastConfigCustomizer wrongClock(@Value("${clock.ahead:PT0S}") Duration ahead) {
            Time clock = new Time() {
                @Override
                public long epochMillis() {
                    return System.currentTimeMillis() + ahead.toMillis();
                }

                @Override
                public long nanos() {
                    return System.nanoTime();
                }
            };
            return config -> config.getUserContext().put(ChildWatch.KEY, new ChildWatch() {
                @Override
                public Time clock() {
                    return clock;
                }
            });
        }
    }

    @SupervisedChild(value = "account", reentrant = true)
    static class ReentrantAccountChild extends AccountChild {}

    @BeforeEach
    void register() {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", TENANT);
        ContextRegistry.getInstance().registerThreadLocalAccessor("request", REQUEST);
    }

    @AfterEach
    void clear() {
        List.of("tenant", "request").forEach(ContextRegistry.getInstance()::removeThreadLocalAccessor);
        SecurityContextHolder.clearContext();
        TENANT.remove();
        REQUEST.remove();
        MDC.clear();
    }

    private ConfigurableApplicationContext start(String... properties) {
        Stream<String> usual =
                Stream.of("distributed-supervisor.call-timeout=60s", "distributed-supervisor.sweep-interval=200ms");
        return applications.start(
                Bank.class,
                Stream.of(Stream.of(mode), usual, Stream.of(properties))
                        .flatMap(each -> each)
                        .toArray(String[]::new));
    }

    private static Account account(ConfigurableApplicationContext node, String id) {
        return node.getBean(DistributedSupervisor.class).entity("account", id, Account.class);
    }

    private static void enter(String user, String tenant, String... roles) {
        SecurityContextHolder.getContext()
                .setAuthentication(
                        user == null
                                ? null
                                : UsernamePasswordAuthenticationToken.authenticated(
                                        user, null, AuthorityUtils.createAuthorityList(roles)));
        TENANT.set(tenant);
        REQUEST.set(String.valueOf(System.nanoTime()));
        MDC.put("request", REQUEST.get());
    }

    private static void assertOnlyAnnGets(Runnable call) {
        enter("bob", "acme");
        assertThatThrownBy(call::run).hasStackTraceContaining("context 'security'");
        enter(null, "acme");
        assertThatThrownBy(call::run).hasStackTraceContaining("context 'security'");
        enter("ann", "acme", "ROLE_PROMOTED");
    }

    @Test
    void receiptGoesOnlyToTheUserAndTenantThatMadeIt() {
        ConfigurableApplicationContext earlier = start("distributed-supervisor.propagate-except=all");
        enter("ann", "acme");
        account(earlier, "7").deposit("before", 1);
        enter("bob", "acme");
        assertThat(account(earlier, "7").deposit("before", 1)).isEqualTo(1);
        earlier.close();

        ConfigurableApplicationContext node = start(PROPAGATE);
        DistributedSupervisor supervisor = node.getBean(DistributedSupervisor.class);
        Account account = supervisor.existingEntity("account", "7", Account.class);
        enter("ann", "acme");
        assertThat(account.deposit("before", 1))
                .as("a receipt without an owner")
                .isEqualTo(1);
        assertThat(account.deposit("1", 5)).isEqualTo(6);
        await().until(() -> supervisor.whereis("account:7").orElseThrow().status() == ChildStatus.PASSIVE);
        assertOnlyAnnGets(() -> account.deposit("1", 5));
        assertThat(account.deposit("1", 5)).isEqualTo(6);

        CompletableFuture<Integer> running = account.hold("2");
        assertOnlyAnnGets(() -> account.hold("2").join());
        CompletableFuture<Integer> repeated = account.hold("2");
        account.release();
        assertThat(List.of(running.join(), repeated.join())).containsOnly(6);

        enter("ann", "other");
        assertThat(account.deposit("1", 5)).as("a request of its own").isEqualTo(11);
        assertThat(account.deposit("back", -5)).isEqualTo(6);
        assertThat(account.deposit("1", 5)).isEqualTo(11);
        enter("ann", "acme");

        assertThat(account.close("3")).isEqualTo(6);
        assertOnlyAnnGets(() -> account.close("3"));
        assertThat(account.close("3")).as("from the tombstone").isEqualTo(6);
        enter("bob", "acme");
        assertThatThrownBy(() -> account.close("3")).isInstanceOf(RequestKeyException.class);
        enter("ann", "other");
        assertThatThrownBy(() -> account.close("3")).isInstanceOf(ChildNotFoundException.class);
    }

    @Test
    void onlyNodeRestartsWithAWrongClockAndForgetsNothing(CapturedOutput output) {
        ConfigurableApplicationContext behind = start("clock.ahead=-PT1H");
        DistributedSupervisor first = behind.getBean(DistributedSupervisor.class);
        assertThat(account(behind, "7").deposit("1", 5)).isEqualTo(5);
        await().until(() -> first.whereis("account:7").orElseThrow().status() == ChildStatus.PASSIVE);
        behind.close();

        Account account = account(start("clock.ahead=PT1H"), "7");
        assertThat(account.deposit("1", 5)).as("the repetition").isEqualTo(5);
        assertThat(account.deposit("2", 1)).as("the child has not expired").isEqualTo(6);
        assertThat(account.now())
                .isBetween(Instant.now().minusSeconds(60), Instant.now().plusSeconds(60));
        assertThat(output).contains("is PT1H behind that of the database", "is PT1H ahead of that of the database");
    }
}
