package io.github.distributedsupervisor.boot.once;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.github.distributedsupervisor.boot.applications.Applications;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.transaction.annotation.Transactional;

class OnceEverTest {

    private static final List<Instant> PLAIN = new CopyOnWriteArrayList<>();
    private static final List<Instant> WITH_SQL = new CopyOnWriteArrayList<>();

    @RegisterExtension
    final Applications applications = new Applications();

    static class Migrations {
        private final JdbcTemplate sql;

        Migrations(JdbcTemplate sql) {
            this.sql = sql;
            sql.execute("create table if not exists migration (attempt int)");
        }

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "plain", onceEver = true)
        public void plain() throws IOException {
            attempt(PLAIN);
        }

        @Scheduled(initialDelay = 0)
        @OncePerCluster(value = "with-sql", onceEver = true)
        @Transactional
        public void withSql() throws IOException {
            sql.update("insert into migration values (?)", WITH_SQL.size() + 1);
            attempt(WITH_SQL);
        }

        private static void attempt(List<Instant> attempts) throws IOException {
            attempts.add(ScheduledRun.current().orElseThrow().scheduledFor());
            switch (attempts.size()) {
                case 1 -> throw new IllegalStateException("not yet");
                case 2 -> throw new IOException("not yet");
                case 3 -> throw new AssertionError("not yet");
                default -> {}
            }
        }
    }

    @Test
    void isRetriedUntilItSucceedsAndThenNeverRunsAgain() {
        ConfigurableApplicationContext first = applications.start(Migrations.class);
        await().until(() -> PLAIN.size() == 4 && WITH_SQL.size() == 4);
        first.close();

        JdbcTemplate sql = applications.start(Migrations.class).getBean(JdbcTemplate.class);

        await().during(Duration.ofSeconds(1)).until(() -> PLAIN.size() == 4 && WITH_SQL.size() == 4);
        assertThat(PLAIN).containsOnly(PLAIN.get(0));
        assertThat(sql.queryForList("select attempt from migration", Integer.class))
                .containsExactly(4);
    }
}
