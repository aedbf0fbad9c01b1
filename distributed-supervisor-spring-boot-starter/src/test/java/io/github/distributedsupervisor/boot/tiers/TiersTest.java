package io.github.distributedsupervisor.boot.tiers;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.internal.jdbc.StoreDatabase;
import io.github.distributedsupervisor.boot.internal.jdbc.members.ListenerClasses;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Owner;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import io.github.distributedsupervisor.boot.tierslibrary.ParcelSent;
import io.github.distributedsupervisor.operations.MessageBacklog;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBooleanProperty;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Profile;
import org.springframework.context.event.EventListener;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Component;
import org.springframework.transaction.support.TransactionTemplate;

/** Processes with different beans share a cluster. */
@Tag("slow")
class TiersTest {

    private final List<String> database = Clusters.hasServer() ? Clusters.server() : Clusters.h2();
    private final String cluster = UUID.randomUUID().toString();
    private final Deque<ConfigurableApplicationContext> started = new ArrayDeque<>();

    @EnableAutoConfiguration
    static class Application {}

    record OrderPlaced(int number) {}

    @Profile("worker")
    static class Mailer {
        final List<OrderPlaced> sent = new CopyOnWriteArrayList<>();

        void send(OrderPlaced event) {
            sent.add(event);
        }
    }

    @Profile("worker")
    @Component
    static class OrderMails {
        private final Mailer mailer;

        OrderMails(Mailer mailer) {
            this.mailer = mailer;
        }

        @DurableEventListener("confirmation-mail")
        void send(OrderPlaced event) {
            mailer.send(event);
        }
    }

    /** The same listener without a profile, so that each tier has its bean. */
    @Component
    static class Confirmations {
        private final ObjectProvider<Mailer> mailer;

        Confirmations(ObjectProvider<Mailer> mailer) {
            this.mailer = mailer;
        }

        @DurableEventListener("confirmation-mail")
        void send(OrderPlaced event) {
            mailer.getObject().send(event);
        }
    }

    static class Invoices {
        final List<Integer> written = new CopyOnWriteArrayList<>();

        @DurableEventListener(value = "invoice", condition = "#event.number() > @limits.smallest()")
        void write(OrderPlaced event) {
            written.add(event.number());
        }
    }

    record Limits(int smallest) {}

    static class Billing {
        @Bean
        @ConditionalOnBooleanProperty("invoices")
        Invoices invoices() {
            return new Invoices();
        }

        @Bean
        Limits limits() {
            return new Limits(2);
        }
    }

    @Profile("laptop")
    static class Preview {
        @DurableEventListener("preview")
        void show(OrderPlaced event) {}
    }

    /** Stands for the old version of a class whose listener is durable on the workers. */
    static class Unconverted {
        @EventListener
        void count(OrderPlaced event) {}
    }

    @Profile("worker")
    static class Tracking {
        final List<ParcelSent> seen = new CopyOnWriteArrayList<>();

        @DurableEventListener("tracking")
        void note(ParcelSent event) {
            seen.add(event);
        }
    }

    @Profile("worker")
    static class Filtered {
        @DurableEventListener(value = "filtered", condition = "@onlyOnWorkers.wants(#event)")
        void note(ParcelSent event) {}
    }

    static class Seed {
        Seed(ApplicationEventPublisher events) {
            events.publishEvent(new OrderPlaced(0));
        }
    }

    @AfterEach
    void stop() {
        started.forEach(ConfigurableApplicationContext::close);
    }

    private ConfigurableApplicationContext start(String profile, String role, Class<?>... beans) {
        started.push(new SpringApplicationBuilder(Application.class)
                .sources(beans)
                .sources(Mailer.class, OrderMails.class, Billing.class, Preview.class)
                .profiles(profile)
                .web(WebApplicationType.NONE)
                .properties(database.toArray(String[]::new))
                .properties(
                        "invoices=" + profile.equals("worker"),
                        "distributed-supervisor.role=" + role,
                        "distributed-supervisor.cluster.name=" + cluster,
                        "distributed-supervisor.cluster.port=24860",
                        "distributed-supervisor.store.initialize-schema=always")
                .run());
        return started.getFirst();
    }

    private static List<OrderPlaced> publishFive(ConfigurableApplicationContext web) {
        List<OrderPlaced> events =
                IntStream.range(0, 5).mapToObj(OrderPlaced::new).toList();
        events.forEach(web::publishEvent);
        return events;
    }

    private static void awaitMails(ConfigurableApplicationContext worker, List<OrderPlaced> events) {
        await().until(() -> worker.getBean(DistributedSupervisor.class)
                .operations()
                .messages()
                .backlog()
                .equals(MessageBacklog.NONE));
        assertThat(worker.getBean(Mailer.class).sent).containsExactlyInAnyOrderElementsOf(events);
        assertThat(worker.getBean(Invoices.class).written).containsExactlyInAnyOrder(3, 4);
    }

    private List<String> waiting(ConfigurableApplicationContext process) {
        return process.getBean(JdbcTemplate.class)
                .queryForList("SELECT receiver FROM supervised_message WHERE cluster_name = ?", String.class, cluster);
    }

    @ParameterizedTest
    @ValueSource(strings = {"node", "client"})
    void aWebTierSavesTheEventsForTheWorkersAlsoWhileTheyAreDown(String role) {
        ConfigurableApplicationContext web = start("web", role);
        ConfigurableApplicationContext worker = start("worker", "node");
        awaitMails(worker, publishFive(web));

        worker.close();
        web.close();
        ConfigurableApplicationContext next = start("web", role);
        next.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            next.publishEvent(new OrderPlaced(99));
            status.setRollbackOnly();
        });
        List<OrderPlaced> events = publishFive(next);
        await().during(Duration.ofSeconds(3)).until(() -> waiting(next).size() == 7);

        awaitMails(start("worker", "node"), events);
    }

    @Test
    void aWebTierSavesAnEventWhoseClassIsInALibrary() {
        ConfigurableApplicationContext web = start("web", "client", Tracking.class);
        ConfigurableApplicationContext worker = start("worker", "node", Tracking.class);

        web.publishEvent(new ParcelSent("17"));

        await().untilAsserted(
                        () -> assertThat(worker.getBean(Tracking.class).seen).containsExactly(new ParcelSent("17")));
    }

    @Test
    void aConditionWhoseBeanThePublisherLacksIsRefusedWithTheRemedy() {
        start("worker", "node", Filtered.class);
        ConfigurableApplicationContext web = start("web", "client", Filtered.class);

        assertThatThrownBy(() -> web.publishEvent(new ParcelSent("17")))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("Filtered.note", "the bean 'onlyOnWorkers'", "move the check");
    }

    @Test
    void savesOnceForEachListenerThatBothTheClusterAndTheOwnClassesHave() {
        ConfigurableApplicationContext worker = start("worker", "node");
        new ListenerClasses(
                        worker.getBean(StoreDatabase.class).statements(),
                        new Tables("supervised_child"),
                        new Owner(cluster, "default"))
                .renew(List.of(Unconverted.class.getName(), "com.example.OnlyInTheNextVersion"));
        worker.close();

        ConfigurableApplicationContext web = start("web", "client", Confirmations.class, Unconverted.class);
        web.publishEvent(new OrderPlaced(3));

        assertThat(waiting(web)).containsExactlyInAnyOrder("confirmation-mail:events", "invoice:events");
        assertThatThrownBy(() -> start("web", "client", Seed.class))
                .hasStackTraceContaining("OrderMails.send would miss a");
    }
}
