package io.github.distributedsupervisor.boot.webhooks;

import static io.github.distributedsupervisor.boot.webhooks.Endpoints.upTo;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.DurableEvents;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.micrometer.context.ThreadLocalAccessor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** The rows and the markers of names in an application with tenants. */
@Tag("slow")
class TenantNamesTest extends Nodes {

    private static final Duration LONG = Duration.ofDays(1);
    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

    record Ping(int number) {}

    static class Tenant implements ThreadLocalAccessor<String> {

        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public @Nullable String getValue() {
            return TENANT.get();
        }

        @Override
        public void setValue(String tenant) {
            TENANT.set(tenant);
        }

        @Override
        public void setValue() {
            TENANT.remove();
        }
    }

    static class Listener {
        private final Endpoints endpoints;

        Listener(Endpoints endpoints) {
            this.endpoints = endpoints;
        }

        @Bean
        static Tenant tenant() {
            return new Tenant();
        }

        @DurableEventListener("ping")
        void ping(Ping event) throws Exception {
            endpoints.call("ping", event.number());
        }
    }

    private ConfigurableApplicationContext node;
    private DurableEvents events;
    private TransactionTemplate transaction;

    @BeforeEach
    void begin() {
        node = start(Listener.class);
        events = node.getBean(DistributedSupervisor.class).events();
        transaction = node.getBean(TransactionTemplate.class);
    }

    private static void runAs(String tenant, Runnable work) {
        TENANT.set(tenant);
        try {
            work.run();
        } finally {
            TENANT.remove();
        }
    }

    /** Includes the markers. */
    private List<Long> namedRows() {
        return node.getBean(JdbcTemplate.class)
                .queryForList(
                        "select id from supervised_message where message_name is not null and cluster_name = ?",
                        Long.class,
                        node.getEnvironment().getProperty("distributed-supervisor.cluster.name"));
    }

    @Test
    void aTenantCancelsAndReplacesOnlyItsOwnEvents() {
        messages(node).pause("ping");
        runAs("beta", () -> events.named("own").publish(new Ping(1)));

        runAs("acme", () -> {
            events.named("delayed").after(LONG).publish(new Ping(2));
            events.named("due").publish(new Ping(3));
            events.named("replaced").publish(new Ping(4));
            List.of("delayed", "due", "own").forEach(events::cancel);
            events.named("replaced").publish(new Ping(5));
        });
        assertThatThrownBy(() -> events.cancel("replaced")).isInstanceOf(OtherTenantException.class);
        messages(node).resume("ping");

        await().untilAsserted(() -> assertThat(namedRows()).isEmpty());
        assertThat(endpoints.acceptedBy("ping")).containsExactlyInAnyOrder(1, 5);
    }

    @Test
    void theMarkersOfATenantRollBack() {
        transaction.executeWithoutResult(status -> {
            runAs("acme", () -> events.named("a").after(LONG).publish(new Ping(1)));
            assertThat(namedRows()).hasSize(3);
            runAs("acme", () -> events.cancel("a"));
            assertThat(namedRows()).hasSize(5);
            status.setRollbackOnly();
        });

        assertThat(namedRows()).isEmpty();
    }

    @Test
    void tenantsWithTheSameNamesNeverFailAndLeaveOnlyTheirOwnRows() {
        ExecutorService threads = Executors.newFixedThreadPool(4);
        Runnable publisher = () -> upTo(30).forEach(round -> transaction.executeWithoutResult(status -> {
            List<Integer> names = new ArrayList<>(upTo(5));
            Collections.shuffle(names);
            for (int name : names) {
                events.cancel("other" + name);
                events.named("n" + name).after(LONG).publish(new Ping(round));
            }
        }));

        upTo(4).stream()
                .map(tenant -> CompletableFuture.runAsync(() -> runAs("t" + tenant, publisher), threads))
                .toList()
                .forEach(CompletableFuture::join);
        threads.shutdown();

        await().untilAsserted(() -> assertThat(namedRows()).hasSize(4 * 5));
    }
}
