package io.github.distributedsupervisor.boot.waiting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.boot.DurableEventListener;
import io.github.distributedsupervisor.boot.autoconfigure.PostgresServers;
import io.github.distributedsupervisor.operations.EventKey;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    /** The counts for the meters have pauses that grow with the rows, and one of them may fall into a period. */
    private static final int FOR_COUNTS = 150;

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
        servers.restart("-c shared_preload_libraries=pg_stat_statements -c fsync=off -c autovacuum=off");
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
                        + " WHERE query LIKE '%supervised_message%' ORDER BY pages DESC",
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

    /** A count needs a period, because it is about what does not happen. What the nodes still have to learn can only add to it. */
    private long idle(String what) {
        return pagesOf("a second beside " + what, WATCHED_SECONDS, () -> pass(WATCHED_SECONDS));
    }

    private static void pass(int seconds) {
        soon().pollDelay(Duration.ofSeconds(seconds)).until(() -> true);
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

    /** Copies the failure of the first key, because thousands of attempts would take long. */
    private void holdKeys(int from, int to) {
        messages().pause("webhook");
        pass(2);
        publish(IntStream.range(from, to).mapToObj(i -> new Notice("broken" + i, true)));
        sql.execute(
                "UPDATE supervised_message m SET (due_at, attempts, retry_at, failure) = (f.due_at, f.attempts, f.retry_at, f.failure)"
                        + " FROM (SELECT * FROM supervised_message WHERE failure IS NOT NULL LIMIT 1) f WHERE m.id IN"
                        + " (SELECT min(id) FROM supervised_message WHERE receiver = 'webhook:events' GROUP BY event_key)");
        publish(IntStream.range(from, to).mapToObj(i -> new Notice("broken" + i, false)));
        messages().resume("webhook");
        soon().until(() -> messages().retryingByType().getOrDefault("webhook", 0L) == to);
    }

    @Test
    void aWaitingKeyCostsNothingUntilItIsDue() {
        holdKeys(0, 1);
        long idle = idle("one waiting key");
        long event = ofHealthyEvent("one waiting key");
        int held = 1;
        for (int keys : List.of(200, 2_000)) {
            holdKeys(held, keys);
            held = keys;
            soon().untilAsserted(() -> assertThat(idle(keys + " waiting keys")).isLessThan(idle + FOR_COUNTS));
            assertThat(ofHealthyEvent(keys + " waiting keys")).isLessThan(event + FOR_COUNTS);
        }

        // one of the nodes does not have the listener, and a round of all keys would come only after many minutes
        for (ConfigurableApplicationContext node : nodes) {
            MessageOperations own =
                    node.getBean(DistributedSupervisor.class).operations().messages();
            awaitHandled(() -> own.discardAll(EventKey.of("webhook", "broken" + (2 + nodes.indexOf(node)))));
        }
        awaitHandled(() -> supervisor().events().after(Duration.ofSeconds(5)).publish(new Notice("later", false)));
        awaitHandled(() -> nodes.get(0).getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            nodes.get(0).publishEvent(new Notice("late", false));
            for (int i = 0; i < 5; i++) {
                nodes.get(1).publishEvent(new Notice("broken0", false));
                pass(1);
            }
        }));
    }

    private void awaitHandled(Runnable cause) {
        int before = HANDLED.get();
        cause.run();
        soon().until(() -> HANDLED.get() > before);
    }

    /** The server has planned each statement for an almost empty table, and does not analyze it again in time. */
    @ParameterizedTest
    @ValueSource(ints = {5_000, 50_000})
    void anEventCostsTheSameWhateverTheBacklogOfItsKey(int backlog) {
        sql.execute("VACUUM ANALYZE supervised_message");
        IntStream.range(0, 30).forEach(i -> awaitHandled(() -> nodes.get(0).publishEvent(new Booking("account"))));
        messages().pause("booking");
        pass(3);
        publish(IntStream.range(0, 20).mapToObj(i -> new Booking("account" + i % 5)));
        multiply(backlog);
        pass(5);

        int before = HANDLED.get();
        messages().resume("booking");
        soon().until(() -> HANDLED.get() > before + 25);
        pass(3);
        int from = HANDLED.get();
        long pages = pagesOf(
                "of events in a backlog of " + backlog, 1, () -> soon().until(() -> HANDLED.get() > from + 100));

        assertThat(pages / (HANDLED.get() - from)).isLessThan(100);
    }

    @Test
    void delayedEventsCostNothingUntilTheyAreDue() {
        supervisor().events().after(Duration.ofDays(1)).publish(new Notice("later", false));
        for (int delayed : List.of(5_000, 45_000)) {
            multiply(delayed);
            sql.execute("ANALYZE supervised_message");
            pass(5);
            soon().untilAsserted(() ->
                    assertThat(idle(delayed + " more delayed events")).isLessThan(FOR_COUNTS));
            assertThat(pagesOf("of a purge", 1, () -> supervisor().operations().purge("nobody")))
                    .isLessThan(FOR_COUNTS);
        }
    }
}
