package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The servers that no test starts. */
class MysqlRequirementsTest {

    @ParameterizedTest
    @CsvSource({
        "wsrep_on, ON",
        "group_replication_single_primary_mode, OFF",
        "binlog_format, STATEMENT",
        "version, 8.0.11-TiDB-v7.5.1",
        "version, 5.7.44-log",
        "version, 10.5.2-MariaDB"
    })
    void refuses(String name, String value) {
        assertThatThrownBy(() -> check(name, value)).hasMessageContainingAll("Cart is transactional, but", value);
    }

    @ParameterizedTest
    @CsvSource({"group_replication_single_primary_mode, ON", "version, 8.4.5", "version, 11.4.5-MariaDB-log"})
    void accepts(String name, String value) {
        assertThatCode(() -> check(name, value)).doesNotThrowAnyException();
    }

    private static void check(String name, String value) {
        new MysqlRequirements(
                        "Cart is transactional",
                        (sql, mapper, values) -> sql.startsWith("SHOW") && sql.contains(name)
                                ? List.of(Map.entry("log_bin", "ON"), Map.entry(name, value))
                                : List.of())
                .check(new Tables("supervised_child"));
    }
}
