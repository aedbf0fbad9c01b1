package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.connections.Link;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Sql;
import java.sql.SQLException;
import javax.sql.DataSource;

/** Runs a statement that creates or changes a table or an index. It commits by itself, and may take any time. */
final class Ddl {

    private Ddl() {}

    /** Waits only briefly for locks, because the saves of all nodes would queue behind the statement. */
    static void run(DataSource dataSource, Dialect dialect, String statement) throws SQLException {
        Link link = new Link(dataSource.getConnection(), true, dialect);
        try {
            link.limitAnswers(0);
            if (dialect == Dialect.POSTGRESQL) {
                runOnPostgres(link, statement);
            } else {
                link.execute(statement);
            }
        } finally {
            link.close();
        }
    }

    private static void runOnPostgres(Link link, String statement) throws SQLException {
        try {
            link.execute("BEGIN; SET LOCAL lock_timeout = '" + Sql.LOCK_SECONDS + "s'; " + statement + "; COMMIT");
        } catch (SQLException e) {
            link.execute("ROLLBACK");
            throw e;
        }
    }
}
