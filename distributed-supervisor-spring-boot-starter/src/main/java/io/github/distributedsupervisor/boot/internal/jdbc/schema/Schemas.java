package io.github.distributedsupervisor.boot.internal.jdbc.schema;

import io.github.distributedsupervisor.boot.internal.jdbc.sql.Dialect;
import io.github.distributedsupervisor.boot.internal.jdbc.sql.Tables;
import java.util.List;
import org.springframework.jdbc.core.JdbcTemplate;

/** Asks the catalog about schemas. On MySQL, these are the databases of the server. */
record Schemas(JdbcTemplate jdbc, Dialect dialect) {

    /** Leaves out what belongs to an extension, as Flyway does. */
    private static final String ANY_OF_POSTGRES =
            "SELECT 1 FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace WHERE relkind IN ('r', 'p', 'v')"
                    + " AND NOT EXISTS (SELECT 1 FROM pg_depend WHERE objid = c.oid AND deptype = 'e')"
                    + " AND UPPER(nspname) = UPPER(?)";

    private static final String ANY = "SELECT 1 FROM INFORMATION_SCHEMA.TABLES WHERE UPPER(TABLE_SCHEMA) = UPPER(?)";

    /** Whether the table is named with a schema that has no table or view. */
    boolean isEmptyAround(String table) {
        String schema = Tables.schemaOf(table);
        String sql = (dialect == Dialect.POSTGRESQL ? ANY_OF_POSTGRES : ANY) + dialect.limit(1);
        return schema != null && jdbc.queryForList(sql, schema).isEmpty();
    }

    /** Returns some schemas that have a table of this name. */
    List<String> having(String table) {
        String sql = "SELECT TABLE_SCHEMA FROM INFORMATION_SCHEMA.TABLES WHERE UPPER(TABLE_NAME) = UPPER(?) ORDER BY 1";
        return jdbc.query(sql + dialect.limit(5), (row, number) -> row.getString(1), table);
    }
}
