package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.SocketTimeoutException;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransientConnectionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SqlFailureTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # state | code | message                               | answer | passing | own limit | refuses a commit
            53400   |    0 | temporary file size exceeds its limit | true   | false   | true      | true
            54000   |    0 | index row size exceeds maximum        | true   | false   | true      | true
            HY001   | 1038 | Out of sort memory                    | true   | false   | true      | true
            42000   | 1104 | more than MAX_JOIN_SIZE rows          | true   | false   | true      | true
            57014   |    0 | statement timeout                     | true   | false   | true      | false
            70100   | 1969 | max_statement_time exceeded           | true   | false   | true      | false
            25P03   |    0 | idle-in-transaction timeout           | false  | true    | true      | false
            08S01   |    0 | disconnected because of inactivity    | false  | true    | true      | false
            08S01   | 1153 | Got a packet bigger than allowed      | false  | true    | true      | false
            53100   |    0 | No space left on device               | true   | true    | true      | false
            53200   |    0 | out of shared memory                  | true   | true    | true      | false
            53300   |    0 | too many clients                      | true   | true    | false     | false
            58030   |    0 | could not read block                  | true   | true    | false     | false
            57P01   |    0 | terminating connection                | false  | true    | false     | false
            08006   |    0 | An I/O error occurred                 | false  | true    | false     | false
            40003   |    0 | statement completion unknown          | false  | true    | false     | false
            40P01   |    0 | deadlock detected                     | true   | true    | false     | true
            40001   | 1205 | Lock wait timeout exceeded            | true   | false   | false     | true
            23514   |    0 | row contains (too many connections)   | true   | false   | false     | true
            01000   |    0 | the commit is not confirmed           | true   | false   | false     | false
            55000   |    0 | object not in prerequisite state      | true   | false   | false     | false
            XX001   |    0 | invalid page                          | true   | false   | false     | false
            42000   |   -1 | an error of the driver                | true   | false   | false     | false
            """)
    void limitOfTheWorkIsToldFromAnOutageAndAConflict(
            String state, int code, String message, boolean answer, boolean passing, boolean limit, boolean refuses) {
        SQLException failure = new SQLException(message, state, code);
        SqlFailure kind = SqlFailure.of(failure);

        assertThat(kind.isAnswer()).isEqualTo(answer);
        assertThat(kind.isPassing()).isEqualTo(passing);
        assertThat(kind.isOwnLimit()).isEqualTo(limit);
        assertThat(SqlFailure.refusesCommit(failure)).isEqualTo(refuses);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            53100 |    0 | No space left on device             | true
            25006 |    0 | Transaktion darf nicht schreiben    | true
            HY000 | 1290 | running with the --read-only option | true
            HY000 | 1036 | Table 't' is read only              | true
            HY000 | 1290 | running with --secure-file-priv     | false
            23514 |    0 | Failing row contains (read-only)    | false
            53400 |    0 | temporary file size exceeds a limit | false
            """)
    void onlyAFullOrReadOnlyServerRefusesAllWrites(String state, int code, String message, boolean refuses) {
        assertThat(SqlFailure.of(new SQLException(message, state, code)).refusesAllWrites())
                .isEqualTo(refuses);
    }

    @Test
    void errorsWithoutAStateGoByTheirClasses() {
        assertThat(SqlFailure.of(new SQLTimeoutException("cancelled"))).isEqualTo(SqlFailure.TIMED_OUT);
        assertThat(SqlFailure.of(new SQLTimeoutException(new SocketTimeoutException())))
                .isEqualTo(SqlFailure.SILENT);
        assertThat(SqlFailure.of(new SQLTransientConnectionException("no connection in 30 s")))
                .isEqualTo(SqlFailure.LOST);
        assertThat(SqlFailure.of(new SQLException("something"))).isEqualTo(SqlFailure.UNKNOWN);
        assertThat(SqlFailure.of(new IllegalStateException("read-only"))).isEqualTo(SqlFailure.UNKNOWN);
    }
}
