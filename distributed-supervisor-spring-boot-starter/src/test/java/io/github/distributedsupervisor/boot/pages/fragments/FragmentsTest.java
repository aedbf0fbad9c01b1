package io.github.distributedsupervisor.boot.pages.fragments;

import static io.github.distributedsupervisor.boot.Clusters.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.core.HazelcastInstance;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.util.Credentials;
import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.EntityChild;
import io.github.distributedsupervisor.Sensitive;
import io.github.distributedsupervisor.SupervisedChild;
import io.github.distributedsupervisor.SupervisedEntity;
import io.github.distributedsupervisor.boot.DistributedSupervisorCustomizer;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.once.OncePerCluster;
import io.github.distributedsupervisor.boot.web.ServerSentEvents;
import io.github.distributedsupervisor.exception.OtherTenantException;
import io.github.distributedsupervisor.exception.StreamEndedException;
import io.github.distributedsupervisor.operations.FailedMessage;
import io.github.distributedsupervisor.operations.HistoryEvent;
import io.github.distributedsupervisor.operations.MessageOperations;
import io.micrometer.context.ThreadLocalAccessor;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import net.javacrumbs.shedlock.spring.annotation.SchedulerLock;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.hazelcast.autoconfigure.HazelcastConfigCustomizer;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.event.EventListener;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jms.annotation.JmsListener;
import org.springframework.scheduling.annotation.EnableScheduling;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.security.authentication.UsernamePasswordAuthenticationToken;
import org.springframework.security.core.context.SecurityContextHolder;
import org.springframework.test.annotation.DirtiesContext;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestHeader;
import reactor.core.publisher.Flux;
import reactor.util.retry.Retry;

/** Runs the short fragments of the pages on a real node. */
@SpringBootTest(
        classes = FragmentsTest.Application.class,
        webEnvironment = SpringBootTest.WebEnvironment.NONE,
        properties = {
            "invoices.cron=* * * * * *",
            "distributed-supervisor.propagate=security,tenant",
            "distributed-supervisor.messages.max-attempts=1"
        })
@DirtiesContext
class FragmentsTest {

    private static final ThreadLocal<String> TENANT = new ThreadLocal<>();
    private static final List<String> DONE = new CopyOnWriteArrayList<>();
    private static final AtomicBoolean MAIL_IS_DOWN = new AtomicBoolean(true);

    @Autowired
    DistributedSupervisor supervisor;

    @Autowired
    ApplicationEventPublisher events;

    record Order(String customer) {}

    record Mail(String to) {}

    record Payment(String holder, @Sensitive String card) {}

    record Line(long id, String reader) {
        boolean isFor(String name) {
            return reader.equals(name);
        }
    }

    interface Cart {
        String tenant();

        void charge(long cents, @Sensitive String card);

        void pay(Payment payment);
    }

    @SupervisedEntity(value = "cart", expireAfter = "30d", fastFailover = true)
    static class CartChild extends EntityChild<String> implements Cart {
        CartChild() {
            super("");
        }

        @Override
        public String tenant() {
            return TENANT.get();
        }

        @Override
        public void charge(long cents, String card) {
            throw new IllegalStateException("the provider is down");
        }

        @Override
        public void pay(Payment payment) {
            throw new IllegalStateException("the provider is down");
        }
    }

    interface Chat {
        Flux<Line> lines(long after);

        Flux<Line> lines();
    }

    @SupervisedChild(value = "chat", onDemand = true)
    static class ChatChild implements Chat, Child {
        private final Lines lines = new Lines(List.of(new Line(1, "ann"), new Line(2, "bob")));

        record Lines(List<Line> all) {
            Flux<Line> asFlux() {
                return Flux.fromIterable(all);
            }
        }

        @Override
        public Flux<Line> lines(long after) {
            return lines.asFlux().filter(line -> line.id() > after);
        }

        @Override
        public Flux<Line> lines() {
            String reader =
                    SecurityContextHolder.getContext().getAuthentication().getName();
            return lines.asFlux().filter(line -> line.isFor(reader));
        }
    }

    interface Customer {
        void place(Order order);
    }

    @SupervisedEntity("customer")
    static class CustomerChild extends EntityChild<String> implements Customer {
        CustomerChild() {
            super("");
        }

        @Override
        public void place(Order order) {
            DONE.add("placed for " + id());
        }
    }

    static class Tenant implements ThreadLocalAccessor<String> {
        @Override
        public Object key() {
            return "tenant";
        }

        @Override
        public String getValue() {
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

    static class FixSession implements SmartLifecycle {
        private volatile boolean running;

        @Override
        public void start() {
            running = true;
            DONE.add("session");
        }

        @Override
        public void stop() {
            running = false;
        }

        @Override
        public boolean isRunning() {
            return running;
        }
    }

    static class JobsAndListeners {
        @Scheduled(cron = "${invoices.cron}")
        @OncePerCluster("invoiceJobs.send")
        void sendInvoices() {
            DONE.add("invoices");
        }

        @Scheduled(cron = "0 0 6 1 * *")
        @SchedulerLock(name = "billing")
        @OncePerCluster("billing")
        void bill() {}

        @DurableEventListener(value = "confirmation-mail", timeout = "30s")
        void send(Order event) {
            DONE.add("confirmed to " + event.customer());
        }

        @DurableEventListener("mail")
        void send(Mail event) {
            if (MAIL_IS_DOWN.get()) {
                throw new IllegalStateException("the provider is down");
            }
            DONE.add("mailed to " + event.to());
        }
    }

    @EnableAutoConfiguration
    @EnableScheduling
    @Import({Tenant.class, JobsAndListeners.class})
    static class Application {
        @Bean
        @OncePerCluster("fix-session")
        SmartLifecycle fixSession() {
            return new FixSession();
        }

        @Bean
        ApplicationRunner clusterEvents(DistributedSupervisor supervisor, ApplicationEventPublisher publisher) {
            return arguments -> supervisor.operations().onHistoryEvent(publisher::publishEvent);
        }

        @EventListener
        void alarm(HistoryEvent event) {
            if (event.kind() == HistoryEvent.Kind.QUARANTINED) {
                DONE.add("alarm");
            }
            DONE.add("history");
        }

        @Bean
        DistributedSupervisorCustomizer tenantOfChildren() {
            return builder -> builder.deriveContext(
                    "tenant", (type, id) -> type.equals("cart") ? id.substring(0, id.indexOf('/')) : null);
        }

        @Bean
        HazelcastConfigCustomizer serializableClasses() {
            return config -> config.getSerializationConfig()
                    .getJavaSerializationFilterConfig()
                    .getWhitelist()
                    .addPackages("com.acme.cache");
        }
    }

    /** These need a broker, a web server or another host as beans, so the tests call their methods. */
    record Edges(DistributedSupervisor supervisor, String password) {
        @JmsListener(destination = "orders")
        @OncePerCluster("orders")
        void receive(Order order) {
            supervisor.entity("customer", order.customer(), Customer.class).place(order);
        }

        @GetMapping("/chats/{id}")
        Flux<ServerSentEvent<Object>> lines(
                @PathVariable String id, @RequestHeader(name = "Last-Event-ID", defaultValue = "0") long after) {
            Flux<Line> lines = supervisor.entity("chat", id, Chat.class).lines(after);
            return ServerSentEvents.of(lines.map(
                    line -> ServerSentEvent.builder(line).id("" + line.id()).build()));
        }

        @Bean(defaultCandidate = false)
        DataSource supervisorStoreDataSource() {
            return DataSourceBuilder.create()
                    .url("jdbc:postgresql://db/app")
                    .username("supervisor")
                    .password(password)
                    .build();
        }
    }

    @Test
    void jobsBeansAndListenersRun() {
        TENANT.set("acme");
        events.publishEvent(new Order("ann"));
        new Edges(supervisor, "").receive(new Order("bob"));

        await().untilAsserted(() ->
                assertThat(DONE).contains("invoices", "session", "confirmed to ann", "placed for bob", "history"));
        assertThat(supervisor.whereis("billing")).isPresent();
    }

    @Test
    void anOperatorRepeatsFailedEvents() {
        events.publishEvent(new Mail("ann"));
        await().until(() -> !failuresOf("mail:events").isEmpty());
        MAIL_IS_DOWN.set(false);

        MessageOperations messages = supervisor.operations().messages();
        messages.pause("mail");
        messages.repeatAll("mail");
        messages.resume("mail");

        await().until(() -> DONE.contains("mailed to ann"));
    }

    @AfterEach
    void leaveTenant() {
        TENANT.remove();
    }

    @Test
    void aCartRunsForTheTenantOfItsId() {
        TENANT.set("acme");
        assertThat(supervisor.entity(Cart.class, "acme/17").tenant()).isEqualTo("acme");

        TENANT.set("globex");
        assertThatThrownBy(supervisor.entity(Cart.class, "acme/17")::tenant).isInstanceOf(OtherTenantException.class);
    }

    @Test
    void operatorsSeeNoCard() {
        TENANT.set("acme");
        supervisor.messages().to(Cart.class, "acme/1").charge(250, "4111");
        supervisor.messages().to(Cart.class, "acme/2").pay(new Payment("Ann", "4111"));

        await().untilAsserted(() -> assertThat(failuresOf("cart:").toString())
                .contains("250", "Ann")
                .doesNotContain("4111"));
    }

    private List<String> failuresOf(String receiver) {
        return supervisor.operations().messages().failed(10).stream()
                .filter(each -> each.receiver().startsWith(receiver))
                .map(FailedMessage::arguments)
                .toList();
    }

    @Test
    void streamsResumeAfterTheLastLine() {
        Chat chat = supervisor.entity("chat", "lobby", Chat.class);
        AtomicLong last = new AtomicLong();
        Flux<Line> lines = Flux.defer(() -> chat.lines(last.get()))
                .doOnNext(line -> last.set(line.id()))
                .retryWhen(Retry.fixedDelay(100, Duration.ofMillis(500)).filter(StreamEndedException::isTemporary));

        assertThat(lines.map(Line::id).toIterable()).containsExactly(1L, 2L);
        assertThat(lines.toIterable()).isEmpty();
        assertThat(new Edges(supervisor, "")
                        .lines("lobby", 1)
                        .mapNotNull(ServerSentEvent::id)
                        .toIterable())
                .containsExactly("2");
    }

    @Test
    void aStreamHasOnlyTheLinesOfItsSubscriber() {
        SecurityContextHolder.getContext()
                .setAuthentication(UsernamePasswordAuthenticationToken.authenticated("bob", "", List.of()));
        try {
            assertThat(supervisor.entity("chat", "lobby", Chat.class).lines().toIterable())
                    .containsExactly(new Line(2, "bob"));
        } finally {
            SecurityContextHolder.clearContext();
        }
    }

    @Test
    void thePoolChangesItsUser(@Autowired HikariDataSource pool, @Autowired JdbcClient jdbc) {
        String user = "NEXT";
        String password = "secret";
        jdbc.sql("CREATE USER next PASSWORD 'secret' ADMIN").update();

        pool.getHikariConfigMXBean().setCredentials(Credentials.of(user, password));
        pool.getHikariPoolMXBean().softEvictConnections();

        await().until(() -> jdbc.sql("SELECT CURRENT_USER").query(String.class).single(), user::equals);
        TENANT.set("acme");
        assertThat(supervisor.entity(Cart.class, "acme/18").tenant()).isEqualTo("acme");
    }

    @Test
    void theCustomizerReachesTheMember(@Autowired HazelcastInstance member) {
        assertThat(member.getConfig()
                        .getSerializationConfig()
                        .getJavaSerializationFilterConfig()
                        .getWhitelist()
                        .getPackages())
                .contains("com.acme.cache");
    }

    @Test
    void theSeparateDataSourceIsAPoolThatHasNotConnected() {
        try (HikariDataSource pool = (HikariDataSource) new Edges(supervisor, "secret").supervisorStoreDataSource()) {
            assertThat(pool.getUsername()).isEqualTo("supervisor");
            assertThat(pool.isRunning()).isFalse();
        }
    }
}
