package io.github.distributedsupervisor.boot.autoconfigure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/** Needs a throw-away MariaDB in {@code -Dmariadb.url}. {@code .ci/mariadb} starts one. */
@EnabledIfSystemProperty(named = "mariadb.url", matches = ".+")
@ExtendWith(OutputCaptureExtension.class)
class MariaDbFaultsIT extends DatabaseServerContract {

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void warnsAboutCommitsThatAreNotFlushed(int setting, CapturedOutput output) {
        JdbcTemplate sql = new JdbcTemplate(unpooled());
        sql.execute("SET GLOBAL innodb_flush_log_at_trx_commit = " + setting);
        try {
            StoreContexts.runner()
                    .withPropertyValues(properties())
                    .run(context -> assertThat(output).contains("can be lost", "innodb_flush_log_at_trx_commit=1"));
        } finally {
            sql.execute("SET GLOBAL innodb_flush_log_at_trx_commit = 1");
        }
    }

    @Test
    void warnsAboutReplicationThatBecomesAsynchronous(CapturedOutput output) {
        JdbcTemplate sql = new JdbcTemplate(unpooled());
        String setting =
                "SET GLOBAL rpl_semi_sync_" + (url().startsWith("jdbc:mysql:") ? "source" : "master") + "_enabled = ";
        sql.execute(setting + "ON");
        try {
            StoreContexts.runner()
                    .withPropertyValues(properties())
                    .run(context -> assertThat(output).contains("can be lost", "semisynchronous"));
        } finally {
            sql.execute(setting + "OFF");
        }
    }

    @Test
    void warnsAboutEngineWithoutTransactions(CapturedOutput output) {
        StoreContexts.runner()
                .withPropertyValues(properties())
                .run(context -> assertThat(output).doesNotContain("can be lost"));
        JdbcTemplate sql = new JdbcTemplate(unpooled());
        sql.execute("CREATE TABLE myisam_child ENGINE = MyISAM SELECT * FROM supervised_child WHERE 1 = 0");
        try {
            StoreContexts.runner()
                    .withPropertyValues(properties())
                    .withPropertyValues("distributed-supervisor.store.table=myisam_child")
                    .run(context -> assertThat(output).contains("can be lost", "ENGINE=InnoDB"));
        } finally {
            sql.execute("DROP TABLE myisam_child");
        }
    }

    @Override
    String readOnlyIf(String query) {
        return "SET SESSION " + (url().startsWith("jdbc:mysql:") ? "transaction" : "tx") + "_read_only = (" + query
                + ")";
    }

    @Override
    String url() {
        return System.getProperty("mariadb.url");
    }

    @Override
    String user() {
        return System.getProperty("mariadb.user", "root");
    }

    @Override
    String password() {
        return System.getProperty("mariadb.password", "");
    }
}
