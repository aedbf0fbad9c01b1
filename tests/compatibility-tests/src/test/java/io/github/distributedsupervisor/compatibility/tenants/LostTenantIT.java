package io.github.distributedsupervisor.compatibility.tenants;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.LostTenantException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.micrometer.context.ContextRegistry;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.annotations.TenantId;
import org.hibernate.context.spi.CurrentTenantIdentifierResolver;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.annotation.Transactional;

/** Hibernate's resolver reads a tenant that does not travel, and falls back to "public". */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class LostTenantIT {

    private static final ThreadLocal<String> PLAIN = new ThreadLocal<>();
    private static final ThreadLocal<String> CARRIED = new ThreadLocal<>();
    private static final List<String> MAILS = new CopyOnWriteArrayList<>();

    @Entity(name = "shop_memo")
    static class Memo {

        @Id
        @GeneratedValue
        @Nullable
        Long id;

        @TenantId
        @Nullable
        String tenant;

        String content = "";
    }

    static class Memos {

        private final EntityManager entities;

        Memos(EntityManager entities) {
            this.entities = entities;
        }

        @Transactional
        public void write(String content) {
            Memo memo = new Memo();
            memo.content = content;
            entities.persist(memo);
        }
    }

    record Placed(String text) {}

    record Paid(String text) {}

    record Mailed(String text) {}

    record Forwarded(String text) {}

    record Addressed(String tenant, String text) {}

    static class Listeners {

        private final Memos memos;
        private final ApplicationEventPublisher events;

        Listeners(Memos memos, ApplicationEventPublisher events) {
            this.memos = memos;
            this.events = events;
        }

        @Transactional
        @DurableEventListener("placed")
        public void placed(Placed event) {
            memos.write(event.text());
        }

        @DurableEventListener("paid")
        public void paid(Paid event) {
            memos.write(event.text());
        }

        @DurableEventListener("mailed")
        public void mailed(Mailed event) {
            MAILS.add(event.text());
        }

        @DurableEventListener("forwarded")
        public void forwarded(Forwarded event) {
            events.publishEvent(new Placed(event.text()));
        }

        @DurableEventListener("addressed")
        public void addressed(Addressed event) {
            PLAIN.set(event.tenant());
            try {
                memos.write(event.text());
            } finally {
                PLAIN.remove();
            }
        }
    }

    interface Shop {
        void note(String text);

        void mail(String text);

        int mails();
    }

    @SupervisedEntity("shop")
    static class ShopEntity extends EntityChild<Integer> implements Shop {

        private final Memos memos;
        private final ApplicationEventPublisher events;

        ShopEntity(Memos memos, ApplicationEventPublisher events) {
            super(0);
            this.memos = memos;
            this.events = events;
        }

        @Override
        @Transactional
        public void note(String text) {
            memos.write(text);
        }

        @Override
        public void mail(String text) {
            setState(state() + 1);
            events.publishEvent(new Mailed(text));
        }

        @Override
        public int mails() {
            return state();
        }
    }

    static class Resolver implements CurrentTenantIdentifierResolver<String> {

        static volatile boolean readsCarried;

        @Override
        public String resolveCurrentTenantIdentifier() {
            String tenant = Objects.requireNonNullElse((readsCarried ? CARRIED : PLAIN).get(), "public");
            if (tenant.isEmpty()) {
                throw new IllegalStateException("no tenant");
            }
            return tenant;
        }

        @Override
        public boolean validateExistingCurrentSessions() {
            return false;
        }
    }

    @EnableAutoConfiguration
    @Import({Memos.class, Listeners.class, Resolver.class})
    static class Application {

        @Bean
        DistributedSupervisorCustomizer tenantOfShops() {
            return builder -> builder.deriveContext("tenant", (type, id) -> id.equals("derived") ? "initech" : null);
        }
    }

    private final ConfigurableApplicationContext context = start();
    private final DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);

    private static ConfigurableApplicationContext start(String... properties) {
        ContextRegistry.getInstance().registerThreadLocalAccessor("tenant", CARRIED);
        return new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .registerShutdownHook(false)
                .properties(
                        "spring.datasource.url=jdbc:h2:mem:" + UUID.randomUUID(),
                        "spring.jpa.hibernate.ddl-auto=create-drop",
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID(),
                        "distributed-supervisor.cluster.port="
                                + (23_000 + 10 * ThreadLocalRandom.current().nextInt(900)))
                .properties(properties)
                .run();
    }

    @AfterEach
    void leave() {
        PLAIN.remove();
        CARRIED.remove();
        Resolver.readsCarried = false;
    }

    @AfterAll
    void stop() {
        ContextRegistry.getInstance().removeThreadLocalAccessor("tenant");
        context.close();
    }

    /** Its caller has a tenant that travels, which the resolver need not read. */
    private Shop shop(String id) {
        CARRIED.set(Objects.requireNonNullElse(CARRIED.get(), "carried"));
        return supervisor.entity(Shop.class, id);
    }

    private static List<@Nullable String> tenantsOf(String text, ConfigurableApplicationContext context) {
        return context.getBean(JdbcTemplate.class)
                .queryForList("select tenant from shop_memo where content = ?", String.class, text);
    }

    private void awaitMemo(String text, String tenant) {
        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(tenantsOf(text, context)).containsExactly(tenant));
    }

    private void assertRefused(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOf(LostTenantException.class)
                .hasMessageContainingAll("'public'", "'acme'", "ThreadLocalAccessor bean");
    }

    /** Each test has its own tenant, which the failure names. It counts as an attempt, so it ends as a dead letter. */
    private void assertKeptAsFailed(String tenant, Runnable send) {
        PLAIN.set(tenant);
        send.run();

        await().atMost(Duration.ofMinutes(1))
                .until(() -> !tenantsOf(tenant, context).isEmpty() || hasFailed(tenant));
        assertThat(tenantsOf(tenant, context)).isEmpty();
    }

    private boolean hasFailed(String tenant) {
        for (FailedMessage failed : supervisor.operations().messages().failed(100)) {
            String cause = failed.cause();
            if (failed.attempts() > 0 && cause.contains("'" + tenant + "'") && cause.contains("ThreadLocalAccessor")) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aCallFails() {
        PLAIN.set("acme");
        assertRefused(() -> shop("called").note("called"));

        PLAIN.remove();
        shop("called").note("called");
        assertThat(tenantsOf("called", context)).containsExactly("public");
    }

    @Test
    void aCallFailsIfTheResolverDoesNotReadTheTenantOfTheOwner() {
        CARRIED.set("acme");
        PLAIN.set("acme");
        shop("owned").mails();

        assertRefused(() -> shop("owned").note("owned"));
    }

    @Test
    void aMessageIsKept() {
        CARRIED.set("carried");
        assertKeptAsFailed(
                "message", () -> supervisor.messages().to(Shop.class, "sent").note("message"));
    }

    @Test
    void theEventOfATransactionalListenerIsKept() {
        assertKeptAsFailed("placed", () -> context.publishEvent(new Placed("placed")));
    }

    @Test
    void theEventOfAListenerThatCallsAServiceIsKept() {
        assertKeptAsFailed("paid", () -> context.publishEvent(new Paid("paid")));
    }

    @Test
    void theLossIsNoticedBehindAListenerWithoutHibernate() {
        assertKeptAsFailed("forwarded", () -> context.publishEvent(new Forwarded("forwarded")));
    }

    @Test
    void workWithoutHibernateRuns() {
        PLAIN.set("acme");

        shop("mailing").mail("call");
        supervisor.messages().to(Shop.class, "mailing").mail("message");

        await().atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(MAILS).contains("call", "message"));
        assertThat(shop("mailing").mails()).isEqualTo(2);
    }

    @Test
    void aListenerMaySetTheTenantItself() {
        PLAIN.set("acme");

        context.publishEvent(new Addressed("acme", "same"));
        context.publishEvent(new Addressed("globex", "other"));

        awaitMemo("same", "acme");
        awaitMemo("other", "globex");
    }

    @Test
    void aSenderWhoseResolverThrowsIsNotChecked() {
        PLAIN.set("");

        context.publishEvent(new Placed("unchecked"));

        awaitMemo("unchecked", "public");
    }

    @Test
    void aTenantFromTheRegistryArrives() {
        Resolver.readsCarried = true;
        CARRIED.set("acme");
        context.publishEvent(new Placed("event"));
        shop("of-acme").note("by acme");
        CARRIED.set("initech");
        shop("derived").note("derived");

        awaitMemo("event", "acme");
        awaitMemo("by acme", "acme");
        awaitMemo("derived", "initech");
    }

    @Test
    void aPropertyAllowsTheDifference() {
        try (ConfigurableApplicationContext other = start("distributed-supervisor.propagate-except=database-tenant")) {
            PLAIN.set("acme");
            CARRIED.set("carried");

            other.getBean(DistributedSupervisor.class).entity(Shop.class, "1").note("allowed");

            assertThat(tenantsOf("allowed", other)).containsExactly("public");
        }
    }
}
