package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Needs a throw-away PostgreSQL in {@code -Dpostgresql.url}. {@code .ci/postgresql} starts one. */
@EnabledIfSystemProperty(named = "postgresql.url", matches = ".+")
@ExtendWith(OutputCaptureExtension.class)
class PostgresFaultsIT extends DatabaseServerContract {

    @Test
    void saveIsOnDiskDespiteAsynchronousCommits() {
        StoreContexts.runner()
                .withPropertyValues(properties())
                .withPropertyValues("spring.datasource.hikari.connection-init-sql=SET synchronous_commit = off")
                .run(context -> {
                    ChildRows store = StoreContexts.rowsOf(context);
                    JdbcTemplate sql = new JdbcTemplate(context.getBean(DataSource.class));
                    for (int revision = 0; revision < 20; revision++) {
                        String before = sql.queryForObject("SELECT pg_current_wal_insert_lsn()", String.class);
                        store.save(StoreContexts.ann(revision));
                        assertThat(sql.queryForObject(
                                        "SELECT pg_current_wal_flush_lsn() > ?::pg_lsn", Boolean.class, before))
                                .as("revision %d is on the disk", revision)
                                .isTrue();
                    }
                    assertThat(sql.queryForObject("SHOW synchronous_commit", String.class))
                            .as("the setting of the application")
                            .isEqualTo("off");
                });
    }

    @Test
    void warnsAboutTableThatCrashEmpties(CapturedOutput output) {
        StoreContexts.runner()
                .withPropertyValues(properties())
                .run(context -> assertThat(output).doesNotContain("can be lost"));
        JdbcTemplate sql = new JdbcTemplate(unpooled());
        sql.execute("CREATE UNLOGGED TABLE unlogged_child (LIKE supervised_child INCLUDING ALL)");
        try {
            StoreContexts.runner()
                    .withPropertyValues(properties())
                    .withPropertyValues("distributed-supervisor.store.table=unlogged_child")
                    .run(context -> assertThat(output).contains("can be lost", "SET LOGGED"));
        } finally {
            sql.execute("DROP TABLE unlogged_child");
        }
    }

    @Override
    String readOnlyIf(String query) {
        return "SELECT set_config('default_transaction_read_only', (" + query + ")::text, false)";
    }

    @Override
    String url() {
        return System.getProperty("postgresql.url");
    }

    @Override
    String user() {
        return "postgres";
    }

    @Override
    String password() {
        return "";
    }
}
