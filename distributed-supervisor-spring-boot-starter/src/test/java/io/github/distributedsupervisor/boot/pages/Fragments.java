package io.github.distributedsupervisor.boot.pages;

import com.hazelcast.config.Config;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.ChildSpec;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.RecommendedHazelcastSettings;
import io.github.distributedsupervisor.Schedule;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.github.distributedsupervisor.operations.SavedState;
import java.time.Duration;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Sinks;
import reactor.util.retry.Retry;

/** Keeps short fragments of the pages compiling. They never run, because their features have tests of their own. */
final class Fragments {

    private Fragments() {}

    static class JobsAndListeners {
        record Order(String customer) {}

        interface Customer {
            void place(Order order);
        }

        DistributedSupervisor supervisor;

        @Scheduled(cron = "${invoices.cron}")
        @OncePerCluster("invoiceJobs.send")
        void sendInvoices() {}

        @Scheduled(cron = "0 0 6 1 * *")
        @SchedulerLock(name = "billing")
        @OncePerCluster("billing")
        void bill() {}

        @DurableEventListener(value = "confirmation-mail", timeout = "30s")
        void send(Order event) {}

        @JmsListener(destination = "orders")
        @OncePerCluster("orders")
        void receive(Order order) {
            supervisor.entity("customer", order.customer(), Customer.class).place(order);
        }

        @Bean
        @OncePerCluster("fix-session")
        SmartLifecycle fixSession() {
            return new FixSession();
        }

        static class FixSession implements SmartLifecycle {
            @Override
            public void start() {}

            @Override
            public void stop() {}

            @Override
            public boolean isRunning() {
                return false;
            }
        }
    }

    static class Operations {
        interface CartState {
            CartState without(String article);
        }

        record Payment(String holder, @Sensitive String card) {}

        interface Payments {
            void charge(long cents, @Sensitive String card);
        }

        String password;

        void repeat(DistributedSupervisor supervisor) {
            MessageOperations messages = supervisor.operations().messages();
            messages.pause("mail");
            messages.repeatAll("mail");
            messages.resume("mail");
        }

        void repair(DistributedSupervisor supervisor) {
            SavedState saved = supervisor.operations().state("cart:ann").orElseThrow();
            CartState cart = (CartState) saved.value();
            supervisor.operations().replaceState("cart:ann", saved.version(), cart.without("recalled-item"));
            supervisor.releaseFromQuarantine("cart:ann");
            supervisor.operations().purge("cart:ann");
        }

        void changePassword(HikariDataSource pool, String user) {
            pool.getHikariConfigMXBean().setCredentials(Credentials.of(user, password));
            pool.getHikariPoolMXBean().softEvictConnections();
        }

        @Bean
        ApplicationRunner clusterEvents(DistributedSupervisor supervisor, ApplicationEventPublisher publisher) {
            return arguments -> supervisor.operations().onHistoryEvent(publisher::publishEvent);
        }

        @EventListener
        void alarm(HistoryEvent event) {
            if (event.kind() == HistoryEvent.Kind.QUARANTINED) {
                System.err.println(event);
            }
        }

        @Bean
        DistributedSupervisorCustomizer tenantOfChildren() {
            return builder -> builder.deriveContext(
                    "tenant", (type, id) -> type.equals("cart") ? id.substring(0, id.indexOf('/')) : null);
        }

        @Bean(defaultCandidate = false)
        DataSource supervisorStoreDataSource() {
            return DataSourceBuilder.create()
                    .url("jdbc:postgresql://db/app")
                    .username("supervisor")
                    .password(password)
                    .build();
        }

        @Bean
        HazelcastConfigCustomizer serializableClasses() {
            return config -> config.getSerializationConfig()
                    .getJavaSerializationFilterConfig()
                    .getWhitelist()
                    .addPackages("com.acme.cache");
        }
    }

    static class Workers {
        interface Room {
            int join(String user);
        }

        static class RoomChild implements Child {}

        static class ReportChild implements Child {}

        static class SubscriptionChild implements Child {}

        @SupervisedEntity(value = "cart", expireAfter = "30d", fastFailover = true)
        static class CartChild implements Child {}

        int startAndCall(Config config) {
            HazelcastInstance hazelcast = Hazelcast.newHazelcastInstance(RecommendedHazelcastSettings.applyTo(config));
            DistributedSupervisor supervisor = DistributedSupervisor.builder(hazelcast)
                    .childType(RoomChild.class)
                    .build();
            supervisor.startChild(
                    ChildSpec.of(ReportChild.class).name("report-2026").args(2026));
            supervisor.update(ChildSpec.of(ReportChild.class).name("report").args(2027));
            supervisor.startChild(ChildSpec.of(SubscriptionChild.class)
                    .name("subscription-42")
                    .schedule("bill", Schedule.cron("0 0 6 1 * *", ZoneId.of("Europe/Berlin")))
                    .passivateAfter(Duration.ofMinutes(10)));
            Room room = supervisor.child("room:1", Room.class);
            int users = room.join("ann");
            return users;
        }
    }

    static class Streams {
        interface Line {
            long id();

            boolean isFor(String reader);
        }

        interface Chat {
            Flux<Line> lines(long after);
        }

        DistributedSupervisor supervisor;
        Sinks.Many<Line> lines;

        Flux<Line> resume(Chat chat) {
            AtomicLong last = new AtomicLong();
            Flux<Line> lines = Flux.defer(() -> chat.lines(last.get()))
                    .doOnNext(line -> last.set(line.id()))
                    .retryWhen(Retry.fixedDelay(100, Duration.ofMillis(500)).filter(StreamEndedException::isTemporary));
            return lines;
        }

        @GetMapping("/chats/{id}")
        Flux<ServerSentEvent<Object>> lines(
                @PathVariable String id, @RequestHeader(name = "Last-Event-ID", defaultValue = "0") long after) {
            Flux<Line> lines = supervisor.entity("chat", id, Chat.class).lines(after);
            return ServerSentEvents.of(lines.map(
                    line -> ServerSentEvent.builder(line).id("" + line.id()).build()));
        }

        public Flux<Line> lines() {
            String reader =
                    SecurityContextHolder.getContext().getAuthentication().getName();
            return lines.asFlux().filter(line -> line.isFor(reader));
        }
    }
}
