package io.github.distributedsupervisor.boot.mistakes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.github.distributedsupervisor.Child;
import io.github.distributedsupervisor.DistributedSupervisor;
import io.github.distributedsupervisor.SupervisedEntity;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.JdbcTemplateAutoConfiguration;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.core.namedparam.NamedParameterJdbcTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.core.simple.SimpleJdbcInsert;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Shows which writes without a transaction are refused, as docs/reference/transactions.md lists them. */
class OwnTemplatesTest {

    private static final String INSERT = "insert into line values (1)";

    interface Writer {
        void writeAndFail(String way);

        void writeAndFailInTransaction(String way);
    }

    @EnableTransactionManagement
    static class Templates {
        @Bean
        NamedParameterJdbcTemplate named(DataSource source) {
            return new NamedParameterJdbcTemplate(source);
        }
    }

    @SupervisedEntity("writer")
    record WriterChild(DataSource source, JdbcTemplate jdbc, NamedParameterJdbcTemplate named)
            implements Child, Writer {

        @Override
        public void writeAndFail(String way) {
            switch (way) {
                case "named bean" -> named.update(INSERT, Map.of());
                case "named on bean" -> new NamedParameterJdbcTemplate(jdbc).update(INSERT, Map.of());
                case "client on bean" -> JdbcClient.create(jdbc).sql(INSERT).update();
                case "insert on bean" ->
                    new SimpleJdbcInsert(jdbc).withTableName("line").execute(Map.of("n", 1));
                case "template" -> new JdbcTemplate(source).update(INSERT);
                case "client" -> JdbcClient.create(source).sql(INSERT).update();
                default -> new SimpleJdbcInsert(source).withTableName("line").execute(Map.of("n", 1));
            }
            throw new IllegalStateException("has written");
        }

        @Override
        @Transactional
        public void writeAndFailInTransaction(String way) {
            writeAndFail(way);
        }
    }

    @Test
    void templatesOnBeansAreRefusedAndOthersNeedATransaction() {
        EntityChecksTest.with(WriterChild.class)
                .withUserConfiguration(Templates.class)
                .withConfiguration(AutoConfigurations.of(
                        DataSourceAutoConfiguration.class,
                        DataSourceTransactionManagerAutoConfiguration.class,
                        JdbcTemplateAutoConfiguration.class))
                .run(context -> {
                    DistributedSupervisor supervisor = context.getBean(DistributedSupervisor.class);
                    JdbcTemplate jdbc = context.getBean(JdbcTemplate.class);
                    jdbc.execute("create table line (n int)");
                    for (String way : List.of("named on bean", "client on bean", "insert on bean", "named bean")) {
                        assertThatThrownBy(() ->
                                        supervisor.entity(Writer.class, way).writeAndFail(way))
                                .as(way)
                                .hasMessageContaining("Put @Transactional");
                    }
                    for (String way : List.of("template", "client", "insert")) {
                        assertThatThrownBy(() ->
                                        supervisor.entity(Writer.class, way).writeAndFailInTransaction(way))
                                .hasMessageContaining("has written");
                    }
                    assertThat(jdbc.queryForList("select n from line")).isEmpty();
                });
    }
}
