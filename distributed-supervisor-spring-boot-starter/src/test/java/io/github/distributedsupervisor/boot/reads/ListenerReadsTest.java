package io.github.distributedsupervisor.boot.reads;

import static org.assertj.core.api.Assertions.assertThat;

import io.github.distributedsupervisor.boot.Clusters;
import io.github.distributedsupervisor.boot.DurableEventListener;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.h2.api.Trigger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionTemplate;

/** Counts the rows that listeners read, with the statistics of H2. */
@Tag("slow")
class ListenerReadsTest {

    record Limited() {}

    record Rare() {}

    record Slow() {}

    record Retried() {}

    @EnableAutoConfiguration
    static class Application {
        private final AtomicInteger begun = new AtomicInteger();

        @DurableEventListener(value = "limited", rate = "2/s")
        void on(Limited event) {
            begun.incrementAndGet();
        }

        @DurableEventListener(value = "rare", rate = "40/m")
        void on(Rare event) {
            begun.incrementAndGet();
        }

        @DurableEventListener("slow")
        void on(Slow event) throws InterruptedException {
            begun.incrementAndGet();
            Thread.sleep(1_200); // a provider that takes longer than an event stays fresh
        }

        @DurableEventListener("retried")
        void on(Retried event) {
            begun.incrementAndGet();
        }
    }

    private ConfigurableApplicationContext context;
    private JdbcTemplate sql;
    private AtomicInteger begun;

    @BeforeEach
    void start() {
        context = new SpringApplicationBuilder(Application.class)
                .web(WebApplicationType.NONE)
                .properties(Clusters.h2().get(0), "distributed-supervisor.cluster.name=reads-" + UUID.randomUUID())
                .run();
        sql = new JdbcTemplate(context.getBean(DataSource.class));
        begun = context.getBean(Application.class).begun;
        sql.execute("SET QUERY_STATISTICS TRUE; SET QUERY_STATISTICS_MAX_ENTRIES 10000");
    }

    @AfterEach
    void stop() {
        context.close();
    }

    private void publish(Object event, int count, Runnable beforeCommit) {
        context.getBean(TransactionTemplate.class).executeWithoutResult(status -> {
            Collections.nCopies(count, event).forEach(context::publishEvent);
            beforeCommit.run();
        });
    }

    private int ofReads(String column, String condition) {
        return sql.queryForObject(
                "SELECT COALESCE(SUM(" + column
                        + "), 0) FROM INFORMATION_SCHEMA.QUERY_STATISTICS WHERE SQL_STATEMENT LIKE ?",
                Integer.class,
                "SELECT id, receiver%" + condition + "%");
    }

    static Stream<Arguments> backlogs() {
        return Stream.of(
                Arguments.of(new Limited(), 30, 4),
                Arguments.of(new Limited(), 300, 4),
                Arguments.of(new Rare(), 300, 2),
                Arguments.of(new Slow(), 300, 8));
    }

    @ParameterizedTest
    @MethodSource("backlogs")
    void anEventIsReadAtMostThreeTimes(Object event, int backlog, int awaited) {
        publish(event, backlog, () -> {});

        Clusters.await().until(() -> begun.get() >= awaited);

        assertThat(ofReads("CUMULATIVE_ROW_COUNT", "")).isBetween(awaited, 3 * begun.get());
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 4_000})
    void onlyAHintSearchesForNewEventsBehindRetries(int retries) {
        publish(
                new Retried(),
                1,
                () -> sql.update(
                        "INSERT INTO supervised_message (cluster_name, supervisor_name, receiver, due_at, due_since,"
                                + " attempts, retry_at, failure, content) SELECT cluster_name, supervisor_name,"
                                + " receiver, 0, due_since, 1, 1, 'down', content"
                                + " FROM supervised_message, SYSTEM_RANGE(1, ?)",
                        retries));
        long began = System.nanoTime();

        Clusters.await().until(() -> begun.get() == retries + 1);

        long searches = ofReads("EXECUTION_COUNT", "failure IS NULL");
        long sweeps = 1 + Duration.ofNanos(System.nanoTime() - began).toSeconds() / 2;
        assertThat(searches).isLessThanOrEqualTo(4 + sweeps);
        assertThat(ofReads("CUMULATIVE_ROW_COUNT", "")).isLessThan(3 * retries);
    }

    /** Fails the first two deletions like a locked row. */
    public static class LockedTwice implements Trigger {
        private static final List<Long> NANOS = new CopyOnWriteArrayList<>();

        @Override
        public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
            NANOS.add(System.nanoTime());
            if (NANOS.size() <= 2) {
                throw new SQLException("locked", "HYT00", 50200);
            }
        }
    }

    @Test
    void thePauseDoublesAfterEachFailedDeletion() {
        sql.execute("CREATE TRIGGER locked_twice BEFORE DELETE ON supervised_message FOR EACH ROW CALL '"
                + LockedTwice.class.getName() + "'");
        publish(new Retried(), 1, () -> {});

        Clusters.await()
                .until(() ->
                        sql.queryForList("SELECT id FROM supervised_message").isEmpty());

        assertThat(Duration.ofNanos(LockedTwice.NANOS.get(2) - LockedTwice.NANOS.get(1)))
                .isGreaterThanOrEqualTo(Duration.ofSeconds(4));
        assertThat(begun).hasValue(1);
    }
}
