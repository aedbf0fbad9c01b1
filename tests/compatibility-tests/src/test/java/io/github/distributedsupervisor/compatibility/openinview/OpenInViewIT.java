package io.github.distributedsupervisor.compatibility.openinview;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.compatibility.FullPool;
import jakarta.persistence.ElementCollection;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Profile;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

/** A JPA web application with Spring Boot's default, which keeps an entity manager open for each request. */
class OpenInViewIT {

    @Entity(name = "Visitor")
    static class Visitor {
        @Id
        String id = "ann";

        @ElementCollection
        List<String> tags = new ArrayList<>(List.of("lazy"));
    }

    @SupervisedEntity("reader")
    static class Reader extends EntityChild<Integer> implements LongSupplier {
        private final EntityManager entities;

        Reader(EntityManager entities) {
            super(0);
            this.entities = entities;
        }

        @Override
        @Transactional(readOnly = true)
        public long getAsLong() {
            return entities.createQuery("select count(v) from Visitor v", Long.class)
                    .getSingleResult();
        }
    }

    @Profile("writer")
    @SupervisedEntity("writer")
    static class Writer extends EntityChild<Integer> implements Runnable {
        Writer() {
            super(0);
        }

        @Override
        @Transactional
        public void run() {}
    }

    @RestController
    @SpringBootApplication
    static class Application {
        private final EntityManager entities;
        private final DistributedSupervisor supervisor;
        private final FullPool pool = new FullPool();

        Application(EntityManager entities, DistributedSupervisor supervisor) {
            this.entities = entities;
            this.supervisor = supervisor;
        }

        @GetMapping("/visit")
        String visit() {
            Visitor visitor = entities.find(Visitor.class, "ann");
            pool.awaitOtherHolders();
            long visitors = supervisor.entity(LongSupplier.class, "1").getAsLong();
            return visitors + " " + visitor.tags;
        }
    }

    private static ConfigurableApplicationContext start(String... properties) {
        return new SpringApplicationBuilder(Application.class)
                .properties(
                        "server.port=0",
                        "server.address=127.0.0.1",
                        "spring.datasource.url="
                                + System.getProperty("postgresql.url", "jdbc:h2:mem:" + UUID.randomUUID()),
                        "spring.datasource.username=postgres",
                        "spring.jpa.hibernate.ddl-auto=create-drop",
                        "distributed-supervisor.cluster.name=" + UUID.randomUUID())
                .properties(properties)
                .run();
    }

    @Test
    void waitingRequestsLeaveTheirConnectionsToTheEntityAndStillLoadLazily() {
        try (ConfigurableApplicationContext context = start()) {
            context.getBean(TransactionTemplate.class)
                    .executeWithoutResult(
                            status -> context.getBean(EntityManager.class).persist(new Visitor()));
            RestClient client = RestClient.create(
                    "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"));

            List<CompletableFuture<String>> answers = Stream.generate(() -> CompletableFuture.supplyAsync(
                            () -> client.get().uri("/visit").retrieve().body(String.class),
                            task -> new Thread(task).start()))
                    .limit(30)
                    .toList();

            assertThat(answers).map(CompletableFuture::join).containsOnly("1 [lazy]");
        }
    }

    @Test
    void anEntityThatWritesNeedsItSwitchedOff() {
        assertThatThrownBy(() -> start("spring.profiles.active=writer").close())
                .hasMessageContainingAll("[run] of " + Writer.class.getName(), "spring.jpa.open-in-view is on")
                .hasMessageNotContaining(Reader.class.getName());

        start("spring.profiles.active=writer", "spring.jpa.open-in-view=false").close();
    }
}
