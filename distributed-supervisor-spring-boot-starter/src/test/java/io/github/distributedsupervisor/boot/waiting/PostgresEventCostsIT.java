package io.github.distributedsupervisor.boot.waiting;

import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.autoconfigure.PostgresServers;
import io.github.distributedsupervisor.operations.MessageOperations;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.support.TransactionTemplate;

/** Counts the pages that two nodes read in the table of messages, beside some waiting events and ten times as many. */
@EnabledIfSystemProperty(named = "postgresql.programs", matches = "true")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PostgresEventCostsIT {
    private static final int WATCHED_SECONDS = 10;
    private static final AtomicInteger HANDLED = new AtomicInteger();

    private final List<ConfigurableApplicationContext> nodes = new ArrayList<>();
    private PostgresServers servers;
    private JdbcTemplate sql;

    record Notice(String endpoint, boolean fails) {}

    record Booking(String account) {}

    @EnableAutoConfiguration
    static class Application {
        @DurableEventListener(value = "webhook", key = "#event.endpoint")
        void send(Notice event) throws IOException {
            if (event.fails()) {
                throw new IOException("503");
            }
            HANDLED.incrementAndGet();
        }

        @Transactional
        @DurableEventListener(value = "booking", key = "#event.account")
        void book(Booking event) {
            HANDLED.incrementAndGet();
        }
    }

    @BeforeAll
    void start() {
        servers = new PostgresServers();
        servers.restart("-c shared_preload_libraries=pg_stat_statements -c fsync=off");
        sql = new JdbcTemplate(new SingleConnectionDataSource(servers.url(), "postgres", "", true));
        sql.execute("CREATE EXTENSION pg_stat_statements");
        for (int i = 0; i < 2; i++) {
            nodes.add(new SpringApplicationBuilder(Application.class)
                    .web(WebApplicationType.NONE)
                    .properties(
                            "spring.datasource.url=" + servers.url(),
                            "spring.datasource.username=postgres",
                            "distributed-supervisor.cluster.interface=127.0.0.1",
                            "distributed-supervisor.lease=20s",
                            "distributed-supervisor.sweep-interval=2s",
                            "distributed-supervisor.messages.initial-delay=1h",
                            "distributed-supervisor.messages.max-delay=1h",
                            "logging.level.io.github.distributedsupervisor=off")
                    .run());
        }
    }

    @AfterEach
    void clear() {
        sql.execute("DELETE FROM supervised_message");
        sql.execute("VACUUM ANALYZE supervised_message");
        soon().until(() -> messages().recentBacklog().delayed()
                        + messages().recentBacklog().due()
                == 0);
    }

    @AfterAll
    void stop() {
        nodes.forEach(ConfigurableApplicationContext::close);
        servers.close();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(20));
    }

    private DistributedSupervisor supervisor() {
        return nodes.get(0).getBean(DistributedSupervisor.class);
    }

    private MessageOperations messages() {
        return supervisor().operations().messages();
    }

    private void publish(Stream<?> events) {
        nodes.get(0)
                .getBean(TransactionTemplate.class)
                .executeWithoutResult(
                        status -> supervisor().messages().inBulk(() -> events.forEach(nodes.get(0)::publishEvent)));
    }

    /** Copies the newest row. */
    private void multiply(int copies) {
        String columns = "cluster_name, supervisor_name, receiver, due_at, due_since, content, event_key";
        sql.update(
                "INSERT INTO supervised_message (" + columns + ") SELECT " + columns + " FROM supervised_message,"
                        + " generate_series(1, ?) WHERE id = (SELECT max(id) FROM supervised_message)",
                copies);
    }

    private long pagesOf(String what, int times, Runnable work) {
        sql.execute("SELECT pg_stat_statements_reset()");
        work.run();
        List<Long> pages = sql.query(
                "SELECT shared_blks_hit + shared_blks_read AS pages, calls, query FROM pg_stat_statements"
                        + " WHERE query LIKE '%supervised_message%' AND query NOT LIKE '%pg_%' || 'index%' ORDER BY pages DESC",
                (row, number) -> {
                    if (number < 4) {
                        System.out.println(
                                "  " + row.getLong(1) + " pages in " + row.getLong(2) + " calls: " + row.getString(3));
                    }
                    return row.getLong(1);
                });
        long each = pages.stream().mapToLong(Long::longValue).sum() / times;
        System.out.println("SEEN pages " + what + ": " + each);
        return each;
    }

    /** A count needs a period, because it is about what does not happen. The first one lets the nodes learn. */
    private long idle(String what) {
        Runnable period =
                () -> soon().pollDelay(Duration.ofSeconds(WATCHED_SECONDS)).until(() -> true);
        period.run();
        return pagesOf("a second beside " + what, WATCHED_SECONDS, period);
    }

    private long ofHealthyEvent(String what) {
        return pagesOf("of an event beside " + what, 30, () -> {
            for (int i = 0; i < 30; i++) {
                int before = HANDLED.get();
                nodes.get(i % 2).publishEvent(new Notice("healthy" + i, false));
                soon().until(() -> HANDLED.get() > before);
            }
        });
    }

    private void holdKeys(int from, int to) {
        publish(IntStream.range(2 * from, 2 * to).mapToObj(i -> new Notice("broken" + i / 2, i % 2 == 0)));
        soon().until(() -> messages().retryingByType().getOrDefault("webhook", 0L) == to);
    }

    @Test
    void aWaitingKeyCostsNothingUntilItIsDue() {
        holdKeys(0, 1);
        long idle = idle("one waiting key");
        long event = ofHealthyEvent("one waiting key");
        for (int keys : List.of(100, 1_000)) {
            holdKeys(keys == 100 ? 1 : 100, keys);
            idle(keys + " waiting keys");
            ofHealthyEvent(keys + " waiting keys");
        }
    }

    @Test
    void anEventCostsTheSameWhateverTheBacklogOfItsKey() {
        for (int backlog : List.of(10_000, 100_000)) {
            messages().pause("booking");
            publish(IntStream.range(0, 20).mapToObj(i -> new Booking("account" + i % 5)));
            multiply(backlog);
            int before = HANDLED.get();
            messages().resume("booking");
            soon().until(() -> HANDLED.get() > before + 50);
            long began = System.nanoTime();
            pagesOf(
                    "of an event in a backlog of " + backlog,
                    300,
                    () -> soon().until(() -> HANDLED.get() > before + 350));
            System.out.println("SEEN ms " + (System.nanoTime() - began) / 1000000);
            clear();
        }
    }

    @Test
    void delayedEventsCostNothingUntilTheyAreDue() {
        supervisor().events().after(Duration.ofDays(1)).publish(new Notice("later", false));
        for (int delayed : List.of(10_000, 90_000)) {
            multiply(delayed);
            idle(delayed + " delayed events");
            pagesOf("of a purge", 1, () -> supervisor().operations().purge("nobody"));
        }
    }
}
