package io.github.distributedsupervisor.boot.internal.jdbc.sql;

import io.github.distributedsupervisor.boot.internal.setup.InvalidSupervisorSetupException;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;

/**
 * Chooses the schemas of the tables, once at the start. All statements then name them, because a pooled connection may
 * have the schema of a tenant.
 *
 * @param jdbc runs on one connection
 * @param unused whether no code of the application can have left its schema on that connection
 */
public record TableSearch(JdbcTemplate jdbc, Dialect dialect, boolean unused) {

    /** A table that is missing belongs beside that of the children, and that one into the current schema. */
    public Tables locate(Tables named) {
        if (!named.prefix().isEmpty()) {
            return named;
        }
        Optional<String> home = schemaOf(named.child()).or(this::schemaForNewTables);
        return named.map(table -> schemaOf(table)
                .or(() -> home)
                .map(schema -> dialect.transactions().quoted(schema) + "." + table)
                .orElse(table));
    }

    /**
     * Returns the schema for the application's own SQL, if it comes before that of the tables in the search path, and
     * otherwise an empty text. That of the user does not count, because users rotate. Null where no search path has
     * chosen the tables.
     */
    public @Nullable String schemaBefore(Tables named) {
        if (dialect != Dialect.POSTGRESQL || !named.prefix().isEmpty()) {
            return null;
        }
        return schemaOf(named.child())
                .flatMap(home -> ask("SELECT NULLIF(NULLIF(current_schema(), current_user)::text, ?)", home))
                .orElse("");
    }

    private Optional<String> schemaOf(String table) {
        Sql sql = dialect.transactions().schemaOf(table);
        return ask(sql.text(), sql.values().toArray());
    }

    private Optional<String> schemaForNewTables() {
        if (dialect != Dialect.POSTGRESQL) {
            return Optional.empty(); // the others always answer with the current schema
        }
        Optional<String> changed =
                ask("SELECT setting FROM pg_settings WHERE name = 'search_path' AND setting <> reset_val");
        if (!unused && changed.isPresent()) {
            throw new InvalidSupervisorSetupException(
                    "The supervisor cannot tell which schema is meant for its tables. A connection of the pool has the"
                            + " search path '" + changed.get() + "', which lacks them, and which its last user may"
                            + " have left behind.",
                    "Name the schema, as in distributed-supervisor.store.table=public.supervised_child.");
        }
        return ask("SELECT current_schema()");
    }

    private Optional<String> ask(String sql, Object... values) {
        List<Optional<String>> rows = jdbc.query(sql, (row, number) -> Optional.ofNullable(row.getString(1)), values);
        return rows.isEmpty() ? Optional.empty() : rows.get(0);
    }
}
